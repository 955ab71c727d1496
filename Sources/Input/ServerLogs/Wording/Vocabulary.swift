/// The groups of synonyms that several recognizers of a message's wording share.
enum Vocabulary {
  static let becomes: Set = ["become", "becomes", "became", "becoming"]
  static let votes: Set = ["vote", "votes", "voted", "voting"]
  static let grants: Set = ["grant", "grants", "granted", "granting"]
  static let refusals: Set = [
    "reject", "rejected", "rejecting", "deny", "denied", "denying", "refuse", "refused", "false",
  ]
  static let responses: Set = ["response", "resp", "reply"]
  static let messages = responses.union(["message", "msg", "request", "rpc"])
  /// Words that mark the following value as a server.
  static let serverLabels: Set = ["node", "server", "self", "member", "replica", "id"]
}
