/// What a key or a column of a program's own records means, judged by its name.
package enum FieldName: String, CaseIterable, Sendable {
  case server, term, role, event, sender, receiver, candidate, leader, vote, index, command, answer, group,
    time
  case commitIndex = "commit index"
  case appliedIndex = "applied index"
  case messageTerm = "message's term"
  /// The server of the record in some programs, and something else in others.
  case possibleServer
  /// The other end of a message, or else the server of the record.
  case peer

  /// The names in lowercase letters, the most telling first.
  private var names: [String] {
    switch self {
    case .server:
      [
        "nodeid", "node", "serverid", "server", "selfid", "self", "me", "myid", "localid", "replicaid",
        "replica",
        "memberid", "member", "raftid", "nodename", "servername", "actor", "nid", "sid", "voter", "voterid",
        "who",
      ]
    case .term: ["newterm", "currentterm", "curterm", "currterm", "myterm", "term", "raftterm", "epoch"]
    case .role:
      [
        "newrole", "newstate", "torole", "tostate", "role", "state", "currentrole", "currentstate",
        "raftstate",
        "nodestate", "mode", "status",
      ]
    case .event:
      [
        "direction", "dir", "event", "eventtype", "eventname", "evt", "ev", "action", "kind", "type", "rpc",
        "rpctype", "msgtype", "messagetype", "method", "msg", "message", "m", "shortmessage", "text",
        "description", "detail", "details", "what", "body",
      ]
    case .sender: ["from", "fromid", "fromnode", "src", "srcid", "source", "sourceid", "sender", "senderid"]
    case .receiver:
      [
        "to", "toid", "tonode", "dst", "dstid", "dest", "destination", "target", "targetid", "receiver",
        "receiverid", "recipient",
      ]
    case .candidate: ["candidate", "candidateid", "for"]
    case .leader: ["newleader", "leader", "leaderid"]
    case .vote: ["votedfor", "votefor"]
    case .index: ["index", "idx", "logindex", "entryindex"]
    case .command: ["command", "cmd", "payload", "op", "value", "entry", "data"]
    case .answer: ["votegranted", "granted", "success", "ok", "result"]
    case .group:
      ["group", "groupid", "shard", "shardid", "regionid", "rangeid", "run", "runid", "trial", "seed"]
    case .time: ["ts", "time", "timestamp", "datetime", "date", "asctime", "timemillis", "created", "t"]
    case .commitIndex: ["commitindex", "commitidx", "commit"]
    case .appliedIndex: ["lastapplied", "appliedindex"]
    case .messageTerm: ["msgterm", "messageterm", "candidateterm", "leaderterm", "requestterm", "reqterm"]
    case .possibleServer: ["id", "name", "process", "host", "port", "addr", "address"]
    case .peer: ["peer", "peerid"]
    }
  }

  private static let table: [String: (name: FieldName, rank: Int)] = allCases.reduce(into: [:]) {
    table, field in
    for (rank, name) in field.names.enumerated() { table[name] = (field, rank) }
  }

  /// The objects whose fields describe something other than the server's present state.
  private static let otherSubjects: Set<String> = [
    "old", "prev", "previous", "before", "last", "remote", "error",
  ]

  /// The meaning of a key or of a path such as `raft.term`; among keys of one meaning, the lowest rank wins.
  package static func of(key: String) -> (name: FieldName, rank: Int)? {
    let path = key.lowercased().split(separator: ".").map { $0.filter { $0.isLetter || $0.isNumber } }
    guard let last = path.last, otherSubjects.isDisjoint(with: path) else { return nil }
    let found = table[path.suffix(2).joined()] ?? table[String(last)]
    return found.map { ($0.name, $0.rank + table.count * path.count) }
  }
}
