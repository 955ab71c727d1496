import TraceEvents
package import TraceIO

extension SpecMapping {
  /// The names used by raft.tla and its descendants, SandTable, KRaft's and others' specifications, Quint and FizzBee.
  public static let standard: SpecMapping = {
    var mapping = SpecMapping()
    mapping.variables = standardVariables
    mapping.logFields = ["entries", "ents", "log", "items"]
    mapping.roles = Lexicon.roles
    mapping.noneWords = [
      "Nil", "NULL", "None", "NoNode", "NoServer", "Nobody", "Unknown", "undefined", "no_vote",
    ]
    mapping.entryFields = [
      .term: ["term", "epoch"] + Lexicon.namesInModels(of: .entryTerm),
      .index: Lexicon.namesInModels(of: .index),
    ]
    mapping.messageFields = standardMessageFields
    mapping.messageTypes = Lexicon.messageTypes.flatMap { type, words in words.map { ($0, type) } }
    mapping.restartActions = ["restart", "crash", "reboot", "recover", "nodeFail"]
    mapping.lossActions = ["drop", "lose", "loss", "discard", "partition", "disconnect"]
    mapping.duplicationActions = ["duplicate", "dup"]
    mapping.dialect.isComplete = true
    mapping.dialect.isOrdered = true
    mapping.dialect.showsMessages = true
    mapping.dialect.durability = .atOnce
    mapping.dialect.configurationUse = .onAppend
    return mapping
  }()

  /// The concepts that a program's records have too.
  private static let meanings: [SpecConcept: FieldMeaning] = [
    .currentTerm: .term, .role: .role, .votedFor: .vote, .log: .log, .commitIndex: .commitIndex,
    .lastApplied: .appliedIndex, .snapshotIndex: .snapshotIndex, .snapshotTerm: .snapshotTerm,
    .logOffset: .logOffset, .nextIndex: .nextIndex, .matchIndex: .matchIndex,
  ]

  private static let messageMeanings: [SpecMessageField: FieldMeaning] = [
    .type: .event, .source: .sender, .destination: .receiver, .term: .term, .lastLogIndex: .lastIndex,
    .lastLogTerm: .lastTerm, .isPreVote: .isPreVote, .voteGranted: .granted, .prevLogIndex: .prevIndex,
    .prevLogTerm: .prevTerm, .entries: .log, .leaderCommit: .leaderCommit, .success: .success,
    .rejected: .rejected, .matchIndex: .matchIndex, .nextIndex: .nextIndex, .conflictIndex: .conflictIndex,
    .conflictTerm: .conflictTerm, .lastIncludedIndex: .snapshotIndex, .lastIncludedTerm: .snapshotTerm,
  ]

  private static let standardVariables = meanings.mapValues(Lexicon.namesInModels).merging(
    [
      .configuration: ["configuration", "config", "membership"],
      .votesGranted: [
        "votesGranted", "votesReceived", "votesCount", "voteGranted", "grantedVotes", "voteCount",
      ],
      .votesResponded: ["votesResponded", "votesRequested"],
      .messages: [
        "messages", "msgs", "network", "net", "messagesInFlight", "inflight", "channels", "queues",
        "messageBag", "channel", "mailbox", "inbox", "packets", "rpcs", "msg",
      ],
      .action: ["actionTaken", "lastAction"],
    ], uniquingKeysWith: +)

  private static let standardMessageFields = messageMeanings.mapValues(Lexicon.namesInMessages)

  /// The mapping with the names that `--field` states.
  package func stating(_ statements: [Lexicon.Statement]) -> SpecMapping {
    var mapping = self
    for statement in statements {
      let word = SpecWord(statement.name)
      mapping.variables = mapping.variables.mapValues { $0.filter { SpecWord($0) != word } }
      mapping.messageFields = mapping.messageFields.mapValues { $0.filter { SpecWord($0) != word } }
      for (concept, meaning) in Self.meanings where meaning == statement.meaning {
        mapping.variables[concept, default: []].insert(statement.name, at: 0)
      }
      for (field, meaning) in Self.messageMeanings where meaning == statement.meaning {
        mapping.messageFields[field, default: []].insert(statement.name, at: 0)
      }
      let entryField: SpecEntryField? =
        statement.meaning == .index ? .index : [.term, .entryTerm].contains(statement.meaning) ? .term : nil
      if let entryField { mapping.entryFields[entryField, default: []].insert(statement.name, at: 0) }
    }
    return mapping
  }
}
