import TraceEvents
import TraceIO

/// A mapping's names and words, ready to be looked up.
struct SpecVocabulary {
  let mapping: SpecMapping
  let variables: [SpecConcept: [SpecWord]]
  let logFields: [SpecWord]
  let entryFields: [SpecEntryField: [SpecWord]]
  private let roles: [SpecWord: Role]
  private let messageTypes: [SpecWord: MessageType]
  private let messageFields: [SpecWord: MessageFieldChoice.Sense]
  private let none: Set<SpecWord>
  private let restartActions: [SpecWord]
  private let lossActions: [SpecWord]
  private let duplicationActions: [SpecWord]
  private let declaredActions: [SpecWord]

  init(_ mapping: SpecMapping) {
    self.mapping = mapping
    variables = mapping.variables.mapValues { $0.map { SpecWord($0) } }
    logFields = mapping.logFields.map { SpecWord($0) }
    entryFields = mapping.entryFields.mapValues { $0.map { SpecWord($0) } }
    let decorated = mapping.roles.filter { $0.word.count > 1 }.flatMap { word, role in
      (Lexicon.roleAffixes + ["S"]).flatMap { [($0 + word, role), (word + $0, role)] }
    }
    roles = Self.table(mapping.roles.map { ($0.word, $0.role) } + decorated)
    messageTypes = Self.table(mapping.messageTypes.map { ($0.word, $0.type) })
    messageFields = Self.table(SpecMessageField.allCases.flatMap { Self.senses(of: $0, in: mapping) })
    none = Set(mapping.noneWords.map { SpecWord($0) })
    restartActions = mapping.restartActions.map { SpecWord($0) }
    lossActions = mapping.lossActions.map { SpecWord($0) }
    duplicationActions = mapping.duplicationActions.map { SpecWord($0) }
    declaredActions = [\SpecMapping.restartActions, \.lossActions, \.duplicationActions].flatMap {
      mapping[keyPath: $0].trimmingPrefix(SpecMapping.standard[keyPath: $0]).map { SpecWord($0) }
    }
  }

  private static let namesOfWholeLog: Set = ["log", "logs", "raftLog"]

  private static func senses(of field: SpecMessageField, in mapping: SpecMapping)
    -> [(String, MessageFieldChoice.Sense)]
  {
    (mapping.messageFields[field] ?? []).enumerated().map { rank, name in
      // A name that the user states comes first.
      let mayBeWholeLog = field == .entries && rank > 0 && namesOfWholeLog.contains(name)
      return (name, MessageFieldChoice.Sense(field: field, rank: rank, mayBeWholeLog: mayBeWholeLog))
    }
  }

  /// If a word occurs twice, its first entry wins.
  private static func table<Value>(_ pairs: [(String, Value)]) -> [SpecWord: Value] {
    Dictionary(pairs.map { (SpecWord($0.0), $0.1) }, uniquingKeysWith: { first, _ in first })
  }

  func role(of value: SpecValue) -> Role? { value.caseName.flatMap { roles[SpecWord($0)] } }

  func messageType(_ word: SpecWord) -> MessageType? {
    messageTypes[word] ?? word.withoutMessageLetter.flatMap { messageTypes[$0] }
  }

  func messageField(_ word: SpecWord) -> MessageFieldChoice.Sense? {
    if let sense = messageFields[word] { return sense }
    var sense = word.withoutMessageLetter.flatMap { messageFields[$0] }
    sense?.hasMessageLetter = true
    return sense
  }

  func isNone(_ name: String) -> Bool { name.isEmpty || none.contains(SpecWord(name)) }

  /// The action's name, if the user's mapping or FizzBee itself says what it means.
  func declared(_ action: String?) -> String? {
    Self.hasPart(of: declaredActions, action) || action?.hasPrefix("crash-role") == true ? action : nil
  }

  func restarts(_ action: String?) -> Bool { Self.hasPart(of: restartActions, action) }
  func loses(_ action: String?) -> Bool {
    // It is the receiver that drops a stale message.
    Self.hasPart(of: lossActions, action) && !Self.hasPart(of: [SpecWord("stale")], action)
  }
  func duplicates(_ action: String?) -> Bool { Self.hasPart(of: duplicationActions, action) }

  /// Whether the action's name describes a Raft step.
  ///
  /// If TLC cannot split the next-state relation, it gives every step that relation's name, which is arbitrary.
  func describesRaftStep(_ action: String?) -> Bool { Self.hasPart(of: Self.stepWords, action) }

  /// Words that occur in the names of Raft steps.
  private static let stepWords = [
    "receive", "recv", "handle", "process", "deliver", "update", "timeout", "request", "reply", "respond",
    "response", "vote", "append", "become", "elect", "advance", "commit", "client", "propos", "apply",
    "conflict", "accept", "reject", "return", "ack", "heartbeat", "snapshot", "compact", "stepDown", "leader",
    "follower", "candidate", "replicat", "send", "stale",
  ].map { SpecWord($0) }

  /// Whether a field of an entry records its progress, and so changes while the entry stays the same.
  static func recordsProgress(_ field: SpecWord) -> Bool { progressWords.contains { field.contains($0) } }

  private static let progressWords = Lexicon.progressWords.map { SpecWord($0) }

  private static func hasPart(of parts: [SpecWord], _ action: String?) -> Bool {
    guard let action else { return false }
    let word = SpecWord(action)
    return parts.contains { word.contains($0) }
  }
}
