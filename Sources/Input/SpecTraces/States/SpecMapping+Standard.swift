extension SpecMapping {
  /// The names used by raft.tla and its descendants, SandTable, KRaft's and others' specifications, Quint and FizzBee.
  public static let standard: SpecMapping = {
    var mapping = SpecMapping()
    mapping.variables = standardVariables
    mapping.logFields = ["entries", "ents", "log", "items"]
    mapping.roles = standardRoles
    mapping.noneWords = [
      "Nil", "NULL", "None", "NoNode", "NoServer", "Nobody", "Unknown", "undefined", "no_vote",
    ]
    mapping.entryFields = [
      .term: ["term", "epoch", "entryTerm", "view"],
      .index: ["idx", "index", "logIndex", "entryIndex"],
    ]
    mapping.messageFields = standardMessageFields
    mapping.messageTypes = standardMessageTypes.flatMap { type, words in words.map { ($0, type) } }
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

  private static let standardVariables: [SpecConcept: [String]] = [
    .currentTerm: [
      "currentTerm", "currTerm", "curTerm", "currentEpoch", "term", "terms", "epoch", "currentTerms",
      "globalCurrentTerm", "globalTerm",
    ],
    .role: [
      "role", "roles", "raftState", "serverState", "nodeState", "leadershipState", "state", "states",
      "status", "st",
    ],
    .votedFor: [
      "votedFor", "voteFor", "votesFor", "vote", "voted", "votes", "votedForID", "votedCandidate", "lastVote",
      "myVote",
    ],
    .log: ["log", "logs", "entries"],
    .commitIndex: [
      "commitIndex", "commitIdx", "commitIndices", "committedIndex", "commit", "highWatermark", "commitLen",
      "commitLength", "committed", "commitPoint",
    ],
    .lastApplied: ["lastApplied", "appliedIndex", "lastAppliedIndex", "applied", "appliedIdx", "applyIndex"],
    .snapshotIndex: [
      "snapshotIndex", "snapshotLastIndex", "snapshotLastIdx", "lastIncludedIndex", "snapshotIdx",
      "lastSnapshotIndex",
    ],
    .snapshotTerm: ["snapshotTerm", "snapshotLastTerm", "lastIncludedTerm", "lastSnapshotTerm"],
    .logOffset: ["logOffset", "logBase", "logBaseIndex"],
    .configuration: ["configuration", "config", "membership"],
    .votesGranted: [
      "votesGranted", "votesReceived", "votesCount", "voteGranted", "grantedVotes", "voteCount",
    ],
    .votesResponded: ["votesResponded", "votesRequested"],
    .nextIndex: [
      "nextIndex", "nextIdx", "nextIndices", "nextIndexes", "nextLogIndex", "next", "progress", "prs",
    ],
    .matchIndex: [
      "matchIndex", "matchIdx", "matchIndices", "matchIndexes", "matchedIndex", "match", "matched",
      "progress", "prs",
    ],
    .messages: [
      "messages", "msgs", "network", "net", "messagesInFlight", "inflight", "channels", "queues",
      "messageBag", "channel", "mailbox", "inbox", "packets", "rpcs", "msg",
    ],
    .action: ["actionTaken", "lastAction"],
  ]

  private static let standardRoles: [(word: String, role: Role)] = [
    ("Follower", .follower), ("StateFollower", .follower), ("RoleFollower", .follower), ("F", .follower),
    ("Secondary", .follower), ("Unattached", .follower), ("Voted", .follower), ("Followed", .follower),
    ("Prospective", .preCandidate),
    ("Resigned", .follower),
    ("PreCandidate", .preCandidate), ("StatePreCandidate", .preCandidate), ("PreVote", .preCandidate),
    ("PreVoteCandidate", .preCandidate),
    ("Candidate", .candidate), ("StateCandidate", .candidate), ("RoleCandidate", .candidate),
    ("C", .candidate),
    ("Leader", .leader), ("StateLeader", .leader), ("RoleLeader", .leader), ("L", .leader),
    ("Primary", .leader),
    ("Learner", .learner), ("Observer", .learner), ("NonVoter", .learner),
  ]

  private static let standardMessageFields: [SpecMessageField: [String]] = [
    .type: ["type", "mtype", "kind", "tag", "msgType", "messageType"],
    .source: ["source", "src", "from", "sender"],
    .destination: ["dest", "dst", "to", "destination", "receiver", "recipient"],
    .term: ["term", "epoch", "currentTerm"],
    .lastLogIndex: ["lastLogIndex", "lastLogIdx", "lastLogOffset"],
    .lastLogTerm: ["lastLogTerm", "lastLogEpoch"],
    .isPreVote: ["preVote", "isPreVote", "preElection", "prevote"],
    .voteGranted: ["voteGranted", "granted", "grant"],
    .prevLogIndex: ["prevLogIndex", "prevLogIdx", "prevIndex", "prevIdx"],
    .prevLogTerm: ["prevLogTerm", "prevTerm"],
    .entries: ["entries", "ents"],
    .leaderCommit: [
      "leaderCommit", "commitIndex", "commitIdx", "leaderCommitIndex", "leaderCommitIdx", "commit",
    ],
    .success: ["success", "accepted", "succeeded", "succ", "ok"],
    .rejected: ["reject", "rejected"],
    .matchIndex: ["matchIndex", "matchIdx", "match", "curIdx"],
    .nextIndex: ["nextIndex", "nextIdx", "nextNodeIdx"],
    .conflictIndex: ["conflictIndex"],
    .conflictTerm: ["conflictTerm"],
    .lastIncludedIndex: [
      "lastIncludedIndex", "lastIncludedIdx", "snapshotIndex", "lastIdx", "snapshotLastIdx",
    ],
    .lastIncludedTerm: ["lastIncludedTerm", "snapshotTerm", "lastTerm", "snapshotLastTerm"],
  ]

  private static let standardMessageTypes: KeyValuePairs<MessageType, [String]> = [
    .requestVoteRequest: [
      "RequestVoteRequest", "RequestVote", "RequestVoteReq", "VoteRequest", "VoteReq", "RV", "RVReq",
      "MsgVote",
    ],
    .requestVoteResponse: [
      "RequestVoteResponse", "RequestVoteResp", "RequestVoteReply", "VoteResponse", "VoteResp", "VoteReply",
      "RVR", "RVResp", "MsgVoteResp",
    ],
    .preVoteRequest: [
      "PreVoteRequest", "RequestPreVoteRequest", "PreVote", "RequestPreVote", "PreVoteReq", "MsgPreVote",
      "PV",
    ],
    .preVoteResponse: [
      "PreVoteResponse", "RequestPreVoteResponse", "PreVoteResp", "PreVoteReply", "MsgPreVoteResp", "PVR",
    ],
    .appendEntriesRequest: [
      "AppendEntriesRequest", "AppendEntries", "AppendEntriesReq", "AppendRequest", "AppendReq", "AE",
      "AEReq", "MsgApp", "Heartbeat", "MsgHeartbeat", "HeartbeatRequest",
    ],
    .appendEntriesResponse: [
      "AppendEntriesResponse", "AppendEntriesResp", "AppendEntriesReply", "AppendResponse", "AppendResp",
      "AER", "AEResp", "MsgAppResp", "NNI", "HeartbeatResponse", "MsgHeartbeatResp",
    ],
    .installSnapshotRequest: [
      "InstallSnapshotRequest", "InstallSnapshot", "InstallSnapshotReq", "SnapshotRequest", "MsgSnap",
    ],
    .installSnapshotResponse: [
      "InstallSnapshotResponse", "InstallSnapshotResp", "InstallSnapshotReply", "SnapshotResponse",
    ],
    .timeoutNow: ["TimeoutNow", "TimeoutNowRequest", "MsgTimeoutNow", "ProposeVoteRequest"],
  ]
}
