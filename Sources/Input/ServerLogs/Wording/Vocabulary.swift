/// The groups of synonyms that several recognizers of a message's wording share.
package enum Vocabulary {
  static let becomes: Set = ["become", "becomes", "became", "becoming"]
  static let votes: Set = ["vote", "votes", "voted", "voting"]
  static let grants: Set = ["grant", "grants", "granted", "granting"]
  static let refusals: Set = [
    "reject", "rejects", "rejected", "rejecting", "deny", "denies", "denied", "denying", "refuse", "refuses",
    "refused", "refusing", "decline", "declines", "declined", "declining", "false",
  ]
  static let responses: Set = ["response", "resp", "reply", "res", "rsp", "ack", "result"]
  static let messages: Set = ["response", "resp", "reply", "message", "msg", "request", "rpc"]
  static let answers: Set = [
    "replies", "replied", "replying", "respond", "responds", "responded", "responding",
  ]
  static let sends: Set = [
    "send", "sends", "sending", "sent", "broadcast", "broadcasts", "broadcasting", "broadcasted", "tx",
    "outgoing",
    "outbound",
  ]
  static let receives: Set = [
    "receive", "receives", "received", "receiving", "recieve", "recieves", "recieved", "recv", "rcv", "rcvd",
    "recvd", "got", "get", "gets", "handle", "handles", "handled", "handling", "processing", "deliver",
    "delivered", "rx", "incoming", "inbound",
  ]
  /// Words that mark the following value as a server.
  package static let serverLabels: Set = ["node", "server", "self", "member", "replica", "id"]
  /// Words that may stand between a preposition and a server.
  static let serverNouns = serverLabels.union([
    "peer", "leader", "candidate", "follower", "raft", "instance", "port", "the", "s", "n",
  ])
  /// Verbs whose subject is a server.
  static let deeds = becomes.union([
    "sends", "sent", "sending", "receives", "received", "voted", "grants", "granted", "starts", "starting",
    "started", "begins", "won", "wins", "elected", "steps", "converts",
  ])
}
