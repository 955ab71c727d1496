// LoggedErrors holds what raft-trace knows about error messages, loaded from the YAML files of
// BuiltInMappings. `CauseTable` takes the text of an error and finds its `Cause`; start here. The readers of
// server logs collect similar lines in an `ErrorGroup`, and the diagnosis reads those groups and the `Advice`
// for each cause.

import BuiltInMappings
package import MappingSyntax
import TraceEvents

/// The causes that errors are classified by, the most specific first.
///
/// Phrases match whole words, and not a part of a name or a path. A line about a client or a workload, such as a Nomad task,
/// never shows a failure of the server. If a cause and a mapping's `trouble` mean the same, either one makes a warning count
/// for incidents, `stats` and warnings.
package final class CauseTable: Sendable {
  /// The row that an error matches.
  package struct Match: Hashable, Sendable {
    package enum Side: String, CaseIterable, Sendable {
      case direct
      /// The line has the words of the other party.
      case mirrored
      /// The line ends the problem.
      case ending
    }

    package fileprivate(set) var cause: Cause
    package let side: Side
    /// The bytes of the error that matched.
    package let range: Range<Int>
    /// Whether the error says that the process ends, as "Error starting agent" does.
    package fileprivate(set) var endsProcess = false
    /// Whether the program prints it only as it exits, so that it is fatal even if it states no level.
    package fileprivate(set) var isAlwaysFatal = false

    /// Lets the fields of the error, which has no secrets left, choose a variant of the cause.
    package mutating func narrow(by error: @autoclosure () -> [UInt8]) {
      if side == .direct, !cause.isLatched { cause = cause.variant(for: error) }
    }
  }

  /// The table that all formats share.
  package static let builtIn: CauseTable = MappingNode.builtIn(rt_cause_file()) { root throws(MappingError) in
    try CauseTable(rows: root, extending: nil)
  }

  package let causes: [Cause]
  private let ranks: [String: Int]

  /// Reads a list of rows.
  ///
  /// A row with the name of one in `base` adds its words to that one and replaces its texts. Other rows come first.
  package init(rows: MappingNode, extending base: CauseTable?) throws(MappingError) {
    var added: [Cause] = []
    var inherited: [Cause] = base?.causes ?? []
    var names: Set<String> = []
    for node in try rows.list() {
      let cause = try Cause(node, extending: base)
      guard names.insert(cause.name).inserted else {
        throw node.error(found: "a second cause named \(cause.name)", expected: "each name once")
      }
      if let place = base?.ranks[cause.name] { inherited[place] = cause } else { added.append(cause) }
    }
    causes = added + inherited
    ranks = Dictionary(uniqueKeysWithValues: zip(causes.map(\.name), 0...))
  }

  package subscript(name: String) -> Cause? { ranks[name].map { causes[$0] } }

  /// The priority of a cause for an incident; lower is first, and a mapping's own causes have -1.
  ///
  /// A variant precedes its row.
  package static func rank(of cause: Cause) -> Int {
    builtIn.ranks[cause.name].map { 2 * $0 + (cause.isNarrowed ? 0 : 1) } ?? -1
  }

  /// A text in lowercase that every line with one of a row's phrases has.
  package struct Keyword: Sendable {
    package let text: [UInt8]
    /// The row's index in `causes`.
    package let row: Int
    /// Whether it counts below level warning too.
    package let countsAtAnyLevel: Bool
  }

  package var keywords: [Keyword] {
    causes.enumerated().flatMap { row, cause in
      (cause.words + cause.mirroredWords).map {
        Keyword(text: $0.keyword, row: row, countsAtAnyLevel: !cause.needsWarning)
      }
        + (cause.endings + cause.fatalWords).map {
          Keyword(text: $0.keyword, row: row, countsAtAnyLevel: true)
        }
    }
  }

  /// Finds the row for an error: that of its innermost reason, or else of what failed, or else of a consequence.
  ///
  /// - Parameters:
  ///   - program: the program that logged it, if that is known.
  ///   - rows: the indices of the rows whose keywords occur, in order; nil to try all rows.
  package func match(
    _ error: some Sequence<UInt8>, isWarning: Bool = true, of program: Program? = nil,
    among rows: [Int]? = nil
  ) -> Match? {
    let text = error.map(\.lowercased)
    var matches: [Match] = []
    for cause in rows?.map({ causes[$0] }) ?? causes {
      func find(_ phrases: [ErrorPhrase], _ side: Match.Side) -> [Match] {
        phrases.filter { $0.isLogged(by: program) }.compactMap { $0.range(in: text) }.map {
          Match(cause: cause, side: side, range: $0)
        }
      }
      if let ending = find(cause.endings, .ending).first { return ending }
      guard isWarning || !cause.needsWarning else { continue }
      let mirrored = find(cause.mirroredWords, .mirrored)
      let found = mirrored.isEmpty ? find(cause.words, .direct) : mirrored
      if !found.isEmpty, find(cause.exceptions, .direct).isEmpty { matches += found }
    }
    let own = matches.filter { Self.rank(of: $0.cause) < 0 }
    var best = Self.best(of: own.isEmpty ? matches : own)
    best?.endsProcess = matches.contains { $0.cause.name == "FatalError" }
    best?.isAlwaysFatal = matches.contains { match in
      match.cause.fatalWords.contains { $0.isLogged(by: program) && $0.range(in: text) != nil }
    }
    return best
  }

  private static func best(of matches: [Match]) -> Match? {
    func innermost(_ role: Cause.Role) -> Match? {
      matches.filter { $0.cause.role == role }.max {
        ($0.range.upperBound, $0.range.count) < ($1.range.upperBound, $1.range.count)
      }
    }
    let best = innermost(.reason) ?? innermost(.operation) ?? matches.first { $0.cause.role == .consequence }
    // Routine words, such as those of a shutdown, account for a failed connection and not for a failed disk.
    let isSerious =
      best.map {
        $0.cause.effect == .stops
          || $0.cause.role == .reason && !$0.cause.effect.isNetworkFailure && $0.cause.effect != .slows
      } == true
    let harmless = isSerious ? nil : matches.first { $0.cause.effect == .harmless }
    return harmless ?? best ?? matches.first
  }
}

extension CauseTable.Match {
  /// The match that a converted trace records.
  package init(_ cause: Cause, side: Side, endsProcess: Bool) {
    self.init(cause: cause, side: side, range: 0..<0, endsProcess: endsProcess)
  }
}
