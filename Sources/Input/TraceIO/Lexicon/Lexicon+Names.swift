/// The names of fields, the likeliest first; other spellings of a name, such as `last_log_idx`, need no entry.
///
/// Do not chase rare names here. A report names the fields that it did not read, and `--field` states them.
extension Lexicon {
  private struct Names {
    /// For records, messages and models alike.
    var shared = ""
    /// Only for a program's records, because a model may use them for something else.
    var records = ""
    /// As `records`, but other programs use them for something else.
    var vague = ""
    /// Only for models, which keep the values of all servers in one variable.
    var models = ""
  }

  private static let table: KeyValuePairs<FieldMeaning, Names> = [
    .server: Names(
      records: """
        nodeID node serverID server selfID self me myID localID replicaID replica memberID member raftID \
        nodeName serverName actor nid sid voter voterID who selfAddr selfAddress myAddr myAddress nodeAddr \
        nodeAddress
        """),
    .possibleServer: Names(vague: "id name process host port addr address"),
    .peer: Names(vague: "peer peerID"),
    .term: Names(
      shared: "currentTerm term myTerm raftTerm", records: "newTerm", vague: "epoch currentEpoch",
      models: "currentEpoch terms epoch currentTerms globalCurrentTerm globalTerm"),
    .role: Names(
      shared: """
        role raftState serverState nodeState leadershipState state currentRole currentState nodeRole \
        serverRole status
        """,
      records: "newRole newState toRole toState mode", models: "roles states st"),
    .isLeader: Names(records: "isLeader"),
    .vote: Names(
      shared: "votedFor voteFor vote votedForID votedCandidate lastVote myVote",
      models: "votesFor voted votes"),
    .log: Names(
      shared: "log logs logEntries raftLog", records: "logTerms terms", vague: "entries ents",
      models: "entries"),
    .logLength: Names(records: "logLength logSize lenLog logCount nLogs numLogs numEntries"),
    .commitIndex: Names(
      shared:
        "commitIndex committedIndex commit highWatermark commitLength committedLength committed lastCommitted",
      records: "lastCommittedIndex lastCommitIndex", models: "commitIndices commitPoint"),
    .appliedIndex: Names(
      shared: "lastApplied appliedIndex lastAppliedIndex appliedLength applied", models: "applyIndex"),
    .lastIndex: Names(shared: "lastLogIndex lastLogOffset"),
    .lastTerm: Names(shared: "lastLogTerm lastLogEpoch"),
    .snapshotIndex: Names(
      shared: """
        snapshotIndex snapshotLastIndex lastIncludedIndex lastSnapshotIndex lastIncludeIndex snapIndex
        """),
    .snapshotTerm: Names(
      shared: "snapshotTerm snapshotLastTerm lastIncludedTerm lastSnapshotTerm",
      records: "lastIncludeTerm snapTerm"),
    .logOffset: Names(
      shared: "logOffset logBase logBaseIndex",
      records: """
        firstIndex firstLogIndex baseIndex startIndex logStart offset compacted compactedIndex compactedCount
        """),
    .event: Names(
      shared: "type mtype kind tag msgType messageType",
      records: """
        direction dir event eventType eventName evt ev action rpc rpcType method
        """,
      vague: "msg message m shortMessage text description detail details what body"),
    .sender: Names(shared: "from src source sender fromID fromNode srcID sourceID senderID"),
    .receiver: Names(
      shared: "to dest dst destination receiver recipient toID toNode dstID receiverID",
      records: "target targetID"),
    .candidate: Names(records: "candidate candidateID for"),
    .leader: Names(records: "newLeader leader leaderID"),
    .index: Names(shared: "index logIndex entryIndex", records: "commandIndex"),
    .entryTerm: Names(shared: "entryTerm logTerm", records: "commandTerm", models: "view"),
    .command: Names(records: "command cmd payload op operation value entry data"),
    .messageTerm: Names(records: "msgTerm messageTerm candidateTerm leaderTerm requestTerm reqTerm"),
    .granted: Names(shared: "voteGranted granted grant"),
    .success: Names(shared: "success accepted succeeded succ ok", vague: "result"),
    .rejected: Names(shared: "reject rejected"),
    .isPreVote: Names(shared: "preVote isPreVote preElection"),
    .prevIndex: Names(shared: "prevLogIndex"),
    .prevTerm: Names(shared: "prevLogTerm", records: "baseTerm"),
    .leaderCommit: Names(shared: "leaderCommit leaderCommitIndex"),
    .matchIndex: Names(
      shared: "matchIndex matchedIndex match matched", records: "matchIndices matchIndexes",
      models: "matchIndices matchIndexes progress prs"),
    .nextIndex: Names(
      shared: "nextIndex nextLogIndex nextNodeIndex", records: "nextIndices nextIndexes",
      models: "nextIndices nextIndexes next progress prs"),
    .conflictIndex: Names(shared: "conflictIndex"),
    .conflictTerm: Names(shared: "conflictTerm"),
    .requestID: Names(records: "msgID rpcID"),
    .replyTo: Names(records: "inReplyTo"),
    .voters: Names(
      records: "voters voterIDs votingMembers votingNodes votingServers incomingVoters votersIncoming",
      vague: """
        members memberIDs membership clusterMembers configuration config currentConfig cluster clusterNodes \
        peers peerIDs nodes nodeIDs servers serverIDs
        """),
    .outgoingVoters: Names(
      records: "outgoingVoters votersOutgoing",
      vague: "oldVoters newVoters oldMembers newMembers oldConfig newConfig jointConfig pendingConfig"),
    .learners: Names(records: "learners learnerIDs nonVoters nonVotingMembers observers"),
    .group: Names(records: "group groupID shard shardID regionID rangeID run runID trial seed"),
    .time: Names(records: "ts time timestamp dateTime date ascTime timeMillis created t"),
  ]

  /// The short names that only an entry's fields have.
  private static let namesInEntries: KeyValuePairs<FieldMeaning, String> = [
    .term: "t termID termReceived", .index: "i", .command: "c v val msg message item action request key args",
  ]

  /// Parts of the names of an entry's fields that change while the entry stays the same.
  package static let progressWords = [
    "commit", "applied", "acked", "acknowledged", "replicated", "durable", "persisted", "synced", "flushed",
  ]

  /// The keys that a logger adds to every record.
  private static let loggerKeys = Set(
    words(of: "level lvl severity logger caller thread pid hostname step seq sequence"))

  private static func words(of list: String) -> [String] {
    list.utf8.split(separator: 0x20).map { String(decoding: $0, as: UTF8.self) }
  }

  static let senses: [String: Sense] = table.reduce(into: [:]) { senses, row in
    // The record of a change has its old value under the shared name.
    let shared = words(of: row.value.shared)
    let own = words(of: row.value.records)
    let clear = row.key == .event ? own + shared : own.filter(namesChange) + shared + own
    for (rank, name) in (clear + words(of: row.value.vague)).enumerated().reversed() {
      senses[reduced(name)] = Sense(meaning: row.key, rank: rank, isVague: rank >= clear.count)
    }
  }

  private static func namesChange(_ name: String) -> Bool { name.hasPrefix("new") || name.hasPrefix("to") }

  static let meaningsInEntries: [String: FieldMeaning] = namesInEntries.reduce(into: [:]) { meanings, row in
    for name in words(of: row.value) { meanings[reduced(name)] = row.key }
  }

  /// The names of a model's variable.
  package static func namesInModels(of meaning: FieldMeaning) -> [String] {
    names(of: meaning) + words(of: table.first { $0.key == meaning }?.value.models ?? "")
  }

  /// The names of a field of a model's message, the most specific first.
  package static func namesInMessages(of meaning: FieldMeaning) -> [String] {
    switch meaning {
    case .event: ["msgType", "messageType", "mtype"] + names(of: .event)
    case .term: ["term"] + names(of: .term) + ["epoch"]
    case .log: ["entries", "ents", "logEntries"] + names(of: .log)
    case .leaderCommit: names(of: .leaderCommit) + names(of: .commitIndex)
    case .matchIndex: names(of: .matchIndex) + ["curIdx"]
    default: names(of: meaning)
    }
  }

  /// The names that mean the same in every input.
  private static func names(of meaning: FieldMeaning) -> [String] {
    words(of: table.first { $0.key == meaning }?.value.shared ?? "")
  }

  package static func isOfLogger(_ key: String) -> Bool { loggerKeys.contains(reduced(key)) }
}
