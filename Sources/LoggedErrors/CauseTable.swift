import BuiltInMappings
package import MappingSyntax

/// The causes that errors are classified by, the most specific first.
package final class CauseTable: Sendable {
  /// The row that an error matches.
  package struct Match: Hashable, Sendable {
    package enum Side: Sendable {
      case direct
      /// The line has the words of the other party.
      case mirrored
      /// The line ends the problem.
      case ending
    }

    package let cause: Cause
    package let side: Side
    /// The bytes of the error that matched.
    package let range: Range<Int>
  }

  /// The table that all formats share.
  ///
  /// An invalid file is a programming error; a test loads the file.
  package static let builtIn: CauseTable = {
    let file = rt_cause_file()
    let text = String(decoding: UnsafeBufferPointer(start: file.bytes, count: file.count), as: UTF8.self)
    do throws(MappingError) {
      return try CauseTable(
        rows: MappingNode.root(of: text, file: String(cString: file.name)), extending: nil)
    } catch {
      preconditionFailure("\(error)")
    }
  }()

  package let causes: [Cause]
  private let ranks: [String: Int]

  /// Reads a list of rows.
  ///
  /// A row with the name of one in `base` adds its words to that one and replaces its texts. Other rows come first.
  package init(rows: MappingNode, extending base: CauseTable?) throws(MappingError) {
    var (added, inherited): ([Cause], [Cause]) = ([], base?.causes ?? [])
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
  package static func rank(of cause: Cause) -> Int { builtIn.ranks[cause.name] ?? -1 }

  /// A text in lowercase that every line with one of a row's phrases has.
  package struct Keyword: Sendable {
    package let text: [UInt8]
    /// The row's index in `causes`.
    package let row: Int
    /// Whether it counts below level warning too.
    package let isOfAnyLevel: Bool
  }

  package var keywords: [Keyword] {
    causes.enumerated().flatMap { row, cause in
      (cause.words + cause.mirroredWords).map {
        Keyword(text: $0.keyword, row: row, isOfAnyLevel: !cause.needsWarning)
      }
        + cause.endings.map { Keyword(text: $0.keyword, row: row, isOfAnyLevel: true) }
    }
  }

  /// Finds the first row that matches an error.
  ///
  /// - Parameter rows: the indices of the rows whose keywords occur, in order; nil to try all rows.
  package func match(_ error: some Sequence<UInt8>, isWarning: Bool = true, among rows: [Int]? = nil)
    -> Match?
  {
    let text = error.map(\.lowercased)
    func range(of phrases: [ErrorPhrase]) -> Range<Int>? {
      for phrase in phrases { if let range = phrase.range(in: text) { return range } }
      return nil
    }
    for cause in rows?.map({ causes[$0] }) ?? causes {
      if let range = range(of: cause.endings) { return Match(cause: cause, side: .ending, range: range) }
      guard isWarning || !cause.needsWarning else { continue }
      let mirrored = range(of: cause.mirroredWords)
      if let found = mirrored ?? range(of: cause.words), range(of: cause.exceptions) == nil {
        return Match(cause: cause, side: mirrored == nil ? .direct : .mirrored, range: found)
      }
    }
    return nil
  }
}
