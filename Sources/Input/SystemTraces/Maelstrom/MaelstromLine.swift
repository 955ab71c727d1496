/// One message of Maelstrom's protocol: an object with `src`, `dest` and `body`, possibly after a log prefix.
struct MaelstromLine {
  enum Direction {
    case sent
    case received
  }

  /// Nil if the line does not say whether the message is leaving or arriving.
  let direction: Direction?
  let source: String
  let destination: String
  let body: MaelstromValue

  /// Nil unless the line holds such a message.
  init?(_ bytes: Span<UInt8>) {
    guard let start = bytes.offset(of: "{"),
      let value = MaelstromValue(bytes.extracting(start...)), let source = value["src"]?.text,
      let destination = value["dest"]?.text, let body = value["body"], body["type"]?.text != nil
    else { return nil }
    (self.source, self.destination, self.body) = (source, destination, body)
    let prefix = bytes.extracting(first: start).decoded.lowercased().split { !$0.isLetter }
    direction = prefix.reversed().lazy.compactMap { Self.directions[String($0)] }.first
  }

  /// Whether a line has `src` or `dest` and an opening brace (0x7b), but no complete object.
  static func isDamaged(_ bytes: Span<UInt8>) -> Bool {
    let words = Set(bytes.decoded.split { !$0.isLetter && $0 != "_" })
    return (words.contains("src") || words.contains("dest")) && bytes.indices.contains { bytes[$0] == 0x7b }
      && MaelstromValue(bytes.extracting((bytes.indices.first { bytes[$0] == 0x7b } ?? 0)...)) == nil
  }

  private static let directions: [String: Direction] = [
    "send": .sent, "sent": .sent, "sending": .sent, "recv": .received, "receive": .received,
    "received": .received,
  ]

  var isInit: Bool { body["type"]?.text == "init" }

  /// The type of a Raft message; nil for any other message.
  var type: MessageType? {
    let name = MaelstromValue.normalized(body["type"]?.text ?? "")
    let isResponse =
      body["inreplyto"]?.text != nil
      || ["res", "resp", "response", "reply", "result", "ok"].contains(where: name.hasSuffix)
    guard body["term"]?.integer != nil else { return nil }
    if name.contains("prevote") || body["prevote"]?.boolean == true {
      return isResponse ? .preVoteResponse : .preVoteRequest
    }
    if name.contains("vote") { return isResponse ? .requestVoteResponse : .requestVoteRequest }
    if name.contains("append") { return isResponse ? .appendEntriesResponse : .appendEntriesRequest }
    if name.contains("snapshot") { return isResponse ? .installSnapshotResponse : .installSnapshotRequest }
    return nil
  }

  var lastLogIndex: Int64? { body["lastlogindex", "lastlogidx", "lastindex"]?.integer }
  var prevLogIndex: Int64? { body["prevlogindex", "prevlogidx", "previndex", "previouslogindex"]?.integer }
  var leaderCommit: Int64? {
    body["leadercommit", "leadercommitindex", "leadercommitidx", "commitindex", "commit"]?.integer
  }
}
