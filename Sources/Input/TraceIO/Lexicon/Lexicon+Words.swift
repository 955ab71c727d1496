package import TraceEvents

/// The words for roles, answers and kinds of message.
extension Lexicon {
  /// The words that mean a role even in a sentence.
  private static let plainRoles: [(word: String, role: Role)] = [
    ("Follower", .follower), ("F", .follower), ("Candidate", .candidate), ("C", .candidate),
    ("Leader", .leader), ("L", .leader),
  ]

  /// The words that mean a role in a field of roles.
  package static let roles: [(word: String, role: Role)] =
    plainRoles + [
      ("Secondary", .follower), ("Unattached", .follower), ("Voted", .follower), ("Followed", .follower),
      ("Resigned", .follower), ("Prospective", .preCandidate), ("PreCandidate", .preCandidate),
      ("PreVote", .preCandidate), ("PreVoteCandidate", .preCandidate), ("Primary", .leader),
      ("Learner", .learner), ("Observer", .learner), ("NonVoter", .learner),
    ]

  /// What a constant may have before or after its role, as in `StateLeader`.
  package static let roleAffixes = ["State", "Role", "Status", "Raft", "Node", "Mode", "Server"]

  private static let rolesByWord = Dictionary(uniqueKeysWithValues: roles.map { (reduced($0.word), $0.role) })
  private static let plainRolesByWord = Dictionary(
    uniqueKeysWithValues: plainRoles.map { ($0.word.lowercased(), $0.role) })
  private static let lowercaseAffixes = roleAffixes.map { $0.lowercased() }

  /// The role that a word of a sentence, or its initial, stands for.
  package static func role(word: String) -> Role? { plainRolesByWord[word.lowercased()] }

  /// The role in `leader`, `StateLeader`, `Role.LEADER` or `State::Leader`.
  package static func role(constant: String) -> Role? {
    guard constant.utf8.count <= 100 else { return nil }
    let name = constant.split { $0 == "." || $0 == ":" }.last ?? ""
    let isPhrase = constant.contains(" ") && name.count < constant.count
    guard !isPhrase else { return nil }
    var word = reduced(name)[...]
    while true {
      // A role may itself end like an affix, as `Observer` does.
      if let role = rolesByWord[String(word)] { return role }
      guard let affix = lowercaseAffixes.first(where: { word.hasPrefix($0) || word.hasSuffix($0) }) else {
        return nil
      }
      word = word.hasPrefix(affix) ? word.dropFirst(affix.count) : word.dropLast(affix.count)
    }
  }

  /// Whether a word in place of a role says that the server does not run.
  package static func meansDown(_ word: String) -> Bool {
    let name = (word.split { $0 == "." || $0 == ":" }.last ?? "").lowercased().filter { $0 != "_" }
    let affix = lowercaseAffixes.first(where: name.hasPrefix) ?? ""
    return ["down", "dead", "crashed", "killed", "stopped", "offline", "shutdown"].contains(
      name.dropFirst(affix.count))
  }

  private static let answers = [
    "true": true, "yes": true, "ok": true, "granted": true, "success": true, "1": true,
    "false": false, "no": false, "denied": false, "rejected": false, "0": false,
  ]

  /// Whether a word grants or accepts; nil if it does neither.
  package static func answer(word: String) -> Bool? { answers[word.lowercased()] }

  /// The names of messages in models, and the abbreviations that `messageType(in:)` cannot derive.
  package static let messageTypes: KeyValuePairs<MessageType, [String]> = [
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

  private static let messageTypesByName = Dictionary(
    uniqueKeysWithValues: messageTypes.flatMap { type, names in names.map { (reduced($0), type) } })

  /// The kind of message that a name such as `request_vote_res` stands for.
  ///
  /// - Parameter isReply: whether the message is known to answer another.
  package static func messageType(in text: String, isReply: Bool = false) -> MessageType? {
    let name = reduced(text)
    if !isReply, let type = messageTypesByName[name] { return type }
    let answers =
      isReply || ["res", "resp", "response", "reply", "result", "ok", "ack"].contains(where: name.hasSuffix)
    if name.contains("prevote") { return answers ? .preVoteResponse : .preVoteRequest }
    if name.contains("vote") || name.contains("campaign") {
      return answers ? .requestVoteResponse : .requestVoteRequest
    }
    if name.contains("append") { return answers ? .appendEntriesResponse : .appendEntriesRequest }
    if name.contains("snapshot") { return answers ? .installSnapshotResponse : .installSnapshotRequest }
    return nil
  }
}

extension MessageType {
  /// The pre-vote counterpart of a vote's request or response; any other type is its own.
  package var asPreVote: MessageType {
    switch self {
    case .requestVoteRequest: .preVoteRequest
    case .requestVoteResponse: .preVoteResponse
    default: self
    }
  }
}
