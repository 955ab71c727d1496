import RaftTraceChecker
import TraceFormat

/// The fields and the records of a program's own that were not read, and the options that would read them.
extension InputAccount {
  private static let keyMaximum = 5
  private static let kindMaximum = 3
  private static let recordWidth = 110

  static func quoted(_ key: String) -> String { "“\(VisibleText.name(Redaction.quotation(key)))”" }

  /// A text of the input as one word of a shell.
  static func argument(_ text: String) -> String {
    let shown = VisibleText.escaped(Redaction.quotation(text))
    let isPlain = shown.utf8.allSatisfy { $0.isWordByte || $0.isOne(of: ".-=") }
    return isPlain ? shown : "'\(shown.replacing("'", with: "'\\''"))'"
  }

  var unreadRecords: [String] {
    let shift = context.inputs.lazy.compactMap { Self.shifts[$0.tally.indexShift] }.first
    return shift.asList + unreadFields.asList + unreadKinds.map(sentence)
  }

  /// The options that would read the likeliest of what was left out.
  package var suggestedOptions: [String] {
    let kinds = unreadKinds.map(\.kind)
    let lines = kinds.compactMap(\.pattern).flatMap { ["--line", Redaction.quotation($0)] }
    let fields = (suggestedFields + kinds.flatMap(\.fields)).uniqued.flatMap {
      ["--field", Redaction.quotation($0.text)]
    }
    guard !lines.isEmpty || !fields.isEmpty else { return [] }
    // Without it, only the stated lines would be read.
    let needsTrust =
      context.inputs.contains { $0.format == LogGuess.format.name }
      && !context.readingOptions.contains(GuessWords.option)
    return (needsTrust ? [GuessWords.option] : []) + lines + fields
  }

  private var suggestedFields: [Lexicon.Statement] {
    context.inputs.flatMap(\.tally.unreadRecords.suggestions).uniqued
  }

  private var unreadFields: String? {
    let suggested = suggestedFields
    let read = Set(context.inputs.flatMap(\.tally.namedFields).map(\.key))
    let keys = (suggested.map(\.name) + context.inputs.flatMap(\.tally.unreadRecords.keys)).uniqued.filter {
      key in
      !read.contains { $0 == key || $0.hasPrefix("\(key).") }
    }
    guard !keys.isEmpty else { return nil }
    let more = keys.count > Self.keyMaximum ? ["\(keys.count - Self.keyMaximum) more"] : []
    let list =
      "Fields not read: \(Numerals.list(keys.prefix(Self.keyMaximum).map(Self.quoted) + more, "and"))."
    guard !suggested.isEmpty else { return list }
    let guesses = suggested.map { "\(Self.quoted($0.name)) is the \($0.meaning.noun)" }
    let options = suggested.map { "--field \(Self.argument($0.text))" }.joined(separator: " ")
    return "\(list) If \(Numerals.list(guesses, "and")), add \(options)"
  }

  /// The commonest kinds, with those first that seem to be steps.
  private var unreadKinds: [(kind: UnreadRecords.Kind, file: String)] {
    guard !report.findsViolation, !context.hasOnlyErrors(report) else { return [] }
    var all: [(kind: UnreadRecords.Kind, file: String)] = []
    for input in context.inputs {
      for kind in input.tally.unreadRecords.kinds {
        if let place = all.firstIndex(where: { $0.kind.name == kind.name }) {
          all[place].kind.count += kind.count
        } else {
          all.append((kind, input.file))
        }
      }
    }
    let sorted = all.sorted { ($1.kind.count, $0.kind.name) < ($0.kind.count, $1.kind.name) }
    let steps = sorted.filter { $0.kind.step != nil }
    return Array(steps.isEmpty ? sorted.prefix(1) : steps.prefix(Self.kindMaximum))
  }

  private func sentence(_ kind: UnreadRecords.Kind, in file: String) -> String {
    let text = ClippedText.end(
      VisibleText.escaped(Redaction.quotation(kind.firstText)), limit: Self.recordWidth)
    let opening =
      "Not read: \(Numerals.count(kind.count, "record")) like \(name(file)):\(kind.firstLine) “\(text)”."
    guard let pattern = kind.pattern, let deed = kind.step.flatMap({ Self.deeds[$0] }) else { return opening }
    let options =
      ["--line \(Self.argument(pattern))"] + kind.fields.map { "--field \(Self.argument($0.text))" }
    return "\(opening) If such a record \(deed), add \(options.joined(separator: " "))"
  }

  private static let deeds = [
    "truncate": "removes the entries from its index on", "apply": "applies an entry",
    "commit": "commits entries",
    "append-request": "is an AppendEntries request with its fields in this order",
    "append": "appends an entry", "follower": "makes its server a follower",
    "leader": "makes its server leader",
    "vote": "grants a vote", "candidate": "begins an election", "crash": "is a crash", "start": "is a start",
  ]
}
