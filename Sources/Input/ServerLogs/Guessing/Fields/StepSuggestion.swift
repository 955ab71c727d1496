import TraceEvents
import TraceIO
import TraceReading

/// Suggests the options that would read a kind of record, from its name and its fields.
///
/// It decides no event: a user who agrees passes them to `--line` and `--field`.
enum StepSuggestion {
  /// The first kind with a stem of the name counts.
  private static let stems: KeyValuePairs<LinePattern.Kind, [String]> = [
    .truncate: ["trunc", "conflict", "overwrit", "discard", "rollback", "cut", "delet", "remov"],
    .apply: ["appl", "exec"], .commit: ["commit", "decid"],
    .append: ["append", "add", "stor", "writ", "submit", "propos", "insert", "push"],
    .follower: ["follow", "demot", "depos"], .leader: ["won", "win", "crown", "promot", "lead"],
    .vote: ["vot", "ballot", "grant"], .candidate: ["elect", "campaign", "candida"],
    .crash: ["crash", "kill"], .start: ["start", "boot", "restart", "recover", "reviv"],
  ]
  private static let otherTopics = [
    "snapshot", "compact", "member", "config", "peer", "time", "heartbeat", "request", "repl", "resp", "recv",
    "receiv", "sen",
    "fail", "reject", "den", "refus", "drop", "lost", "pre", "entries", "chang",
  ]
  private static let indexWords = ["ind", "idx", "pos", "slot", "seq", "upto", "lsn", "offset"]

  static func namesIndex(_ key: String) -> Bool { indexWords.contains(where: key.lowercased().contains) }

  static func complete(
    _ unread: inout UnreadRecords.Kind, _ record: PrintedRecord, besides known: [Lexicon.Statement]
  ) {
    let words = Phrase(text: unread.name).words
    func mentions(_ stems: [String]) -> Bool {
      words.contains { word in stems.contains(where: word.hasPrefix) }
    }
    guard !mentions(otherTopics), let kind = stems.first(where: { mentions($0.value) })?.key else { return }
    let unknown = record.fields.filter { field in
      field.key.sense == nil && !Lexicon.isOfLogger(field.key.name)
        && !known.contains { $0.name == field.key.path }
    }
    if [.truncate, .apply, .commit, .append].contains(kind),
      ![.index, .commitIndex, .appliedIndex].contains(where: { record[$0] != nil })
    {
      let numbers = unknown.filter { $0.value.number != nil }
      let named = numbers.first { namesIndex($0.key.name) }
      guard let index = named ?? numbers.first else { return }
      unread.fields.append(Lexicon.Statement(.index, index.key.path))
    }
    if kind == .vote, ![.candidate, .vote, .receiver, .peer].contains(where: { record[$0] != nil }) {
      guard let candidate = unknown.filter({ $0.value.serverName != nil }).sole else { return }
      unread.fields.append(Lexicon.Statement(.candidate, candidate.key.path))
    }
    unread.step = kind.rawValue
    unread.pattern = "\(kind.rawValue)=\(unread.name)"
  }

  /// An unknown field of applied entries that differs between indices, and mostly not between the servers.
  static func command(in applies: [(index: String, record: PrintedRecord)]) -> Lexicon.Statement? {
    let keys =
      applies.first?.record.fields.filter { $0.key.sense == nil && !Lexicon.isOfLogger($0.key.name) }.map(
        \.key.path) ?? []
    let ranked = keys.compactMap { key -> (key: String, variety: Int)? in
      let values = applies.prefix(1000).map { apply in
        (index: apply.index, text: apply.record.fields.first { $0.key.path == key }?.value.canonicalText)
      }
      let copies = Dictionary(grouping: values, by: \.index).values.filter { $0.count > 1 }
      let agreeing = copies.count { Set($0.map(\.text)).count < $0.count }
      let variety = Set(values.compactMap(\.text)).count
      return agreeing > 0 && agreeing * 2 >= copies.count && variety > 1 ? (key, variety) : nil
    }
    return ranked.max { $0.variety < $1.variety }.map { Lexicon.Statement(.command, $0.key) }
  }

  /// An unknown field of all records, whose few values each have terms that do not fall.
  static func server(in sample: [PrintedRecord]) -> Lexicon.Statement? {
    let records = sample.filter { $0[.term]?.value.number != nil }.prefix(1000)
    func falls(_ names: [String?]) -> Int {
      var terms: [String?: Int] = [:]
      return zip(names, records).count { name, record in
        let term = record[.term]?.value.number ?? 0
        return terms.updateValue(term, forKey: name) ?? 0 > term
      }
    }
    let keys =
      records.first?.fields.filter { $0.key.sense == nil && !Lexicon.isOfLogger($0.key.name) }.map(\.key.path)
      ?? []
    let ranked = keys.compactMap { key -> (key: String, falls: Int)? in
      let names = records.map { $0.fields.first { $0.key.path == key }?.value.serverName }
      let count = Set(names).count
      let takeTurns = zip(names, names.dropFirst()).count { $0 != $1 } >= count
      return !names.contains(nil) && 2...LogStyle.serverCountMaximum ~= count && takeTurns
        ? (key, falls(names)) : nil
    }
    return ranked.min { $0.falls < $1.falls }.map { Lexicon.Statement(.server, $0.key) }
  }
}

extension UnreadRecords {
  private static let nameLengthMaximum = 60

  /// Counts a record that gave no step, if it looks like Raft's.
  ///
  /// - Parameter isObserved: whether its state was read, so that it matters only if it seems to be a step too.
  mutating func note(
    _ record: PrintedRecord, of line: GuessedLine, isObserved: Bool, at number: Int,
    besides known: [Lexicon.Statement]
  ) {
    guard let name = record[.event]?.value.text, name.utf8.count <= Self.nameLengthMaximum, !name.isEmpty,
      !name.contains(where: { $0.isNumber || $0 == "{" })
    else { return }
    if let place = kinds.firstIndex(where: { $0.name == name }) { return kinds[place].count += 1 }
    guard kinds.count < Self.kindMaximum, record.fields.contains(where: { $0.meaning?.isNumeric == true })
    else { return }
    var kind = Kind(name: name, line, at: number)
    StepSuggestion.complete(&kind, record, besides: known)
    if kind.step != nil || !isObserved { kinds.append(kind) }
  }

  /// Counts a sentence that a pattern would read as a step; one that seems to be a vote is counted only as a second one.
  mutating func note(_ line: GuessedLine, at number: Int, like step: LinePattern.Kind, _ pattern: String) {
    if let place = kinds.firstIndex(where: { $0.name == pattern }) { return kinds[place].count += 1 }
    guard kinds.count < Self.kindMaximum else { return }
    var kind = Kind(name: pattern, line, at: number)
    kind.step = step.rawValue
    kind.pattern = "\(step.rawValue)=\(pattern)"
    kind.showSecondVote = step == .vote
    kinds.append(kind)
  }
}

extension UnreadRecords.Kind {
  fileprivate init(name: String, _ line: GuessedLine, at number: Int) {
    let text = String(decoding: SecretMask.masked(line.text).prefix(400), as: UTF8.self)
    self.init(name: name, firstLine: number, firstText: text)
  }

  /// The change of a log that they likely show; nil also if only a number of any name could be their index.
  var changeOfLog: EventName? {
    guard fields.allSatisfy({ StepSuggestion.namesIndex($0.name) }) else { return nil }
    switch step.flatMap(LinePattern.Kind.init(rawValue:)) {
    case .append?, .appendRequest?: return .entriesAppended
    case .truncate?: return .logTruncated
    case .commit?: return .committed
    default: return nil
    }
  }
}
