import MappingSyntax
import TraceEvents

/// One row of the table of causes: the words by which an error is recognized, what it means, and what to do about it.
///
/// Documentation/Mappings.md describes the keys of a row.
package final class Cause: Sendable {
  /// What an error does to a cluster.
  package enum Effect: String, CaseIterable, Sendable {
    /// The server cannot start or cannot go on.
    case stops
    /// The cluster has a leader but refuses writes.
    case blocksWrites
    /// The server runs but takes no part in the cluster.
    case excludes
    /// The server has no stored state, which is normal at its first start.
    case empty
    /// A connection fails for a reason that does not pass by itself.
    case cuts
    /// The peer's host is up, and nothing listens at the address.
    case refused
    /// Nothing came back, which does not distinguish a dead host from a partition or a pause.
    case silent
    /// The peer's side closed the connection, as an operating system does when a process ends.
    case closed
    case slows
    /// The server reports that it has no leader, which is a consequence and not a cause.
    case noLeader
    /// Any other consequence of a problem.
    case symptom
    /// The line is routine in a healthy cluster.
    case harmless
    /// The line shows that a connection to a peer works.
    case connected
    /// The line shows that the server has a leader.
    case led
    /// The line is among the first of a process, which starts Raft only later.
    case started
    /// The line shows that a process has finished starting.
    case ready
    /// The line states the version of the program.
    case version
    /// The line ends a defragmentation, during which the server answers slowly.
    case defragmented
    /// The line shows that the program removes a failed server although no operator asked for it.
    case evicts

    /// Whether the error is about a connection, so that its subject is the peer.
    package var isAboutLink: Bool { self == .cuts || isNetworkFailure }

    /// Whether the error says only that a connection failed, which also happens whenever a peer restarts.
    package var isNetworkFailure: Bool { self == .refused || self == .silent || self == .closed }

    fileprivate var usualRole: Role {
      switch self {
      case .harmless, .connected, .led, .started, .ready, .version, .defragmented, .evicts: .routine
      case .noLeader, .symptom, .closed: .consequence
      default: .reason
      }
    }
  }

  /// The part of an error that a row's phrases are.
  package enum Role: String, CaseIterable, Sendable {
    /// Why something failed; the innermost reason of a line is its cause.
    case reason
    /// What failed; it is the cause only if the line gives no reason.
    case operation
    /// What follows from a fault; it only supports a cause.
    case consequence
    /// What healthy servers log too.
    case routine
  }

  /// The kind of operation whose duration an error states.
  package enum Measure: String, CaseIterable, Sendable {
    case disk
    case request
  }

  /// The stable name in reports and in `raft-trace explain`.
  package let name: String
  package let effect: Effect
  package let role: Role
  /// A few words for a headline, such as "expired certificate".
  package let summary: String
  /// The report's sentence about the problem, with the placeholders `{subject}`, `{reporter}` and `{at}`.
  package let says: String
  /// What to do in any system.
  package let advice: Advice
  /// Whether a mapping or a variant has replaced that advice, so that it precedes the advice of a program.
  package let hasOwnAdvice: Bool
  package let measure: Measure?
  /// The warnings that say the same in general terms.
  package let warnings: [String]
  /// Whether only a line at level warning or above counts, because healthy servers log the words too.
  package let needsWarning: Bool
  /// Whether the error cannot pass by itself, so that one line is enough.
  package let isPermanent: Bool
  /// Whether the fields of an error have narrowed the row to a variant with its own summary.
  let isNarrowed: Bool
  /// A further sentence about one error, in pieces of which some are values from its line; empty if there is none.
  package let detail: [(text: String, isValue: Bool)]
  /// The phrases that chose a variant; nil for the row itself.
  package let variantName: String?
  /// What those phrases have read from the error.
  package let values: [String: String]
  private let variants: [CauseVariant]

  let words: [ErrorPhrase]
  /// Those of `words` that a program prints only as it exits.
  let fatalWords: [ErrorPhrase]
  /// Those of `words` that a monitor logs at the moment at which it loses a peer.
  private let monitorWords: [ErrorPhrase]
  /// The words in the log of the other party: the rejected end of a link, or a peer of the failing server.
  let mirroredWords: [ErrorPhrase]
  /// The words that prevent a match (`unless` in the table).
  let exceptions: [ErrorPhrase]
  /// The words that end the problem.
  let endings: [ErrorPhrase]

  /// Whether the problem lasts until a line ends it, even if it is logged only once.
  package var isLatched: Bool { !endings.isEmpty }

  /// Whether an error is a monitor's notice, which is never late, as the report of a failed request may be.
  package func isNoticeOfMonitor(_ error: String) -> Bool {
    monitorWords.contains { $0.range(in: error.utf8.map(\.lowercased)) != nil }
  }

  private static let keys = [
    "name", "effect", "role", "summary", "says", "first", "confirm", "repair", "usual", "action", "words",
    "fatal", "monitor", "mirrored", "unless", "ends", "level", "measures", "warnings", "permanent",
    "variants",
  ]

  private enum Level: String, CaseIterable {
    case any
    case warning
  }

  /// Reads a row; if `table` has a cause of the same name, the row adds to its words and replaces its texts.
  init(_ node: MappingNode, extending table: CauseTable?) throws(MappingError) {
    let fields = try node.fields(Self.keys)
    guard let name = try fields["name"]?.text(), !name.isEmpty,
      name.allSatisfy({ $0.isLetter || $0.isNumber })
    else {
      throw node.error(found: "a cause without a valid name", expected: "a name of letters and digits")
    }
    let base = table?[name]
    guard let effect: Effect = try fields["effect"]?.choice() ?? base?.effect else {
      throw node.error(found: "no effect for \(name)", expected: "an effect, or the name of a built-in cause")
    }
    self.name = name
    self.effect = effect
    summary = try fields["summary"]?.text() ?? base?.summary ?? ""
    says = try fields["says"]?.sentence() ?? base?.says ?? ""
    role = try fields["role"]?.choice() ?? (fields["effect"] == nil ? base?.role : nil) ?? effect.usualRole
    var own = try Advice(fields)
    if let action = try fields["action"]?.sentence() { own.repair.append(Advice.Step(text: action)) }
    hasOwnAdvice = table != nil && (own.confirmation != nil || !own.repair.isEmpty)
    own.precaution = own.precaution ?? base?.advice.precaution
    own.confirmation = own.confirmation ?? base?.advice.confirmation
    if own.repair.isEmpty { own.repair = base?.advice.repair ?? [] }
    if own.usualCauses.isEmpty, !hasOwnAdvice { own.usualCauses = base?.advice.usualCauses ?? [] }
    advice = own
    measure = try fields["measures"]?.choice() ?? base?.measure
    let level: Level? = try fields["level"]?.choice()
    needsWarning = level.map { $0 == .warning } ?? base?.needsWarning ?? false
    warnings = (base?.warnings ?? []) + (try fields["warnings"]?.texts() ?? [])
    isPermanent = try fields["permanent"]?.boolean() ?? base?.isPermanent ?? false
    isNarrowed = false
    detail = []
    variantName = nil
    values = [:]
    var added: [CauseVariant] = []
    for variant in try fields["variants"]?.list() ?? [] { added.append(try CauseVariant(variant)) }
    // Built-in variants would undo what a mapping has changed.
    let addingKeys = ["name", "words", "fatal", "monitor", "mirrored", "unless", "variants"]
    let onlyAdds = Set(fields.keys).isSubset(of: addingKeys)
    variants = added + (onlyAdds ? base?.variants ?? [] : [])
    let isStem = table != nil
    let fatal = try Self.phrases(fields["fatal"], isStem: isStem)
    fatalWords = (base?.fatalWords ?? []) + fatal
    let monitor = try Self.phrases(fields["monitor"], isStem: isStem)
    monitorWords = (base?.monitorWords ?? []) + monitor
    words = (base?.words ?? []) + (try Self.phrases(fields["words"], isStem: isStem)) + fatal + monitor
    mirroredWords = (base?.mirroredWords ?? []) + (try Self.phrases(fields["mirrored"], isStem: isStem))
    exceptions = (base?.exceptions ?? []) + (try Self.phrases(fields["unless"], isStem: isStem))
    endings = (base?.endings ?? []) + (try Self.phrases(fields["ends"], isStem: isStem))
    if isProblem, summary.isEmpty || says.isEmpty || advice.confirmation == nil && advice.repair.isEmpty {
      throw node.error(found: "an incomplete cause \(name)", expected: "the keys summary, says and confirm")
    }
  }

  private init(_ row: Cause, _ variant: CauseVariant, values: [String: String]) {
    name = row.name
    effect = row.effect
    role = row.role
    measure = row.measure
    warnings = row.warnings
    words = row.words
    mirroredWords = row.mirroredWords
    exceptions = row.exceptions
    endings = row.endings
    needsWarning = row.needsWarning
    isPermanent = row.isPermanent
    variants = []
    summary = variant.summary ?? row.summary
    says = variant.says ?? row.says
    advice = variant.advice ?? row.advice
    hasOwnAdvice = variant.advice != nil || row.hasOwnAdvice
    fatalWords = row.fatalWords
    monitorWords = row.monitorWords
    isNarrowed = variant.summary != nil
    variantName = variant.name
    self.values = values
    let pieces = variant.detail.map { FieldPattern.pieces(of: $0[...]) } ?? []
    detail = pieces.map { ($0.isName ? values[$0.text] ?? "" : $0.text, $0.isName) }
  }

  /// The first variant that the fields of an error choose, or else the row itself.
  func variant(for error: () -> [UInt8]) -> Cause {
    guard !variants.isEmpty else { return self }
    let text = error()
    for variant in variants {
      if let values = variant.values(in: text) { return Cause(self, variant, values: values) }
    }
    return self
  }

  /// The variant that was chosen when a log was converted, or the row itself if it no longer has that one.
  package func variant(named name: String?, values: [String: String]) -> Cause {
    variants.first { $0.name == name }.map { Cause(self, $0, values: values) } ?? self
  }

  /// Reads a list of phrases, or a map from the programs that log them to such lists.
  private static func phrases(_ node: MappingNode?, of sources: [String] = [], isStem: Bool)
    throws(MappingError) -> [ErrorPhrase]
  {
    var result: [ErrorPhrase] = []
    if let node, node.isMap, sources.isEmpty {
      for (key, list) in try node.pairs() {
        let names = try key.text().split(separator: " ").map(String.init).filter { $0 != "any" }
        result += try phrases(list, of: names, isStem: isStem)
      }
      return result
    }
    for item in try node?.list() ?? [] {
      let text = try item.text()
      let phrase = ErrorPhrase(text, sources: sources, isStem: isStem)
      guard phrase.keyword.count >= ErrorPhrase.lengthMinimum else {
        throw item.error(
          found: "\"\(text)\"", expected: "at least \(ErrorPhrase.lengthMinimum) characters without a *")
      }
      result.append(phrase)
    }
    return result
  }

  /// Whether a report can name it; the other rows only mark lines as harmless or as signs of recovery.
  package var isProblem: Bool { effect.usualRole != .routine }

  /// One of the row's texts with generic words, such as "the server", in place of its placeholders.
  package func general(_ template: String) -> String {
    let text = Self.fill(
      template, subject: effect.isAboutLink ? "the peer" : "the server", reporter: "a server", address: nil)
    return text.prefix(1).uppercased() + text.dropFirst()
  }

  /// The row's advice as one text with generic words.
  package var generalAdvice: String {
    let usual = advice.usualCauses.map { "If \($0.sign): \($0.fix)" }
    let opening = [advice.precaution, advice.confirmation].compactMap { $0 }
    var repair = advice.repair.map(\.text)
    if let first = advice.repair.firstIndex(where: \.needsBackup) {
      repair.insert(advice.precaution == nil ? Backup().text : Backup().repetition, at: first)
    }
    return (opening + repair + usual).map(general).joined(separator: " ")
  }

  static let placeholders = ["{subject}", "{reporter}", "{at}"]

  /// One of the row's texts with its placeholders filled in; the values are never searched for placeholders.
  package static func fill(_ template: String, subject: String, reporter: String, address: String?) -> String
  {
    let values = [subject, reporter, address.map { " at \($0)" } ?? ""]
    var result = ""
    var rest = template.utf8[...]
    while let brace = rest.firstIndex(of: UInt8(ascii: "{")) {
      result += Substring(rest[..<brace])
      let number = placeholders.firstIndex { rest[brace...].starts(with: $0.utf8) }
      result += number.map { values[$0] } ?? "{"
      rest = rest[brace...].dropFirst(number.map { placeholders[$0].utf8.count } ?? 1)
    }
    return result + Substring(rest)
  }
}

extension Cause: Hashable {
  package static func == (a: Cause, b: Cause) -> Bool {
    a.name == b.name && (!a.isNarrowed && !b.isNarrowed || a.summary == b.summary)
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
