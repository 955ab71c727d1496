/// What a field of a printed state means; the raw value is its name in a report.
enum StateField: String, CaseIterable {
  case server, term, role, vote, log, group, event, time
  case commit = "commit index"
  case applied = "applied index"
  case lastIndex = "last index"
  case lastTerm = "last term"
  /// About where a compacted log begins; programs differ in which index they keep.
  case offset = "start of the log"

  /// The names that `FieldName` lacks, because no event has them.
  private static let names: [String: StateField] = [
    StateField.log: ["log", "logs", "logentries", "raftlog", "logterms", "entries", "terms"],
    .lastIndex: ["lastlogindex", "lastindex", "lastlogidx", "lastidx"],
    .lastTerm: ["lastlogterm", "lastterm"],
    .commit: ["committed", "committedindex", "commitlength", "commitlen", "lastcommitted"],
    .applied: ["applied"],
    .vote: ["vote"],
    .server: ["selfaddr", "selfaddress", "myaddr", "myaddress", "nodeaddr", "nodeaddress"],
    .offset: [
      "snapshotindex", "lastincludedindex", "lastincludeindex", "lastsnapshotindex", "snapshotlastindex",
      "snapindex",
      "firstindex", "firstlogindex", "baseindex", "startindex", "logstart", "logbase", "logoffset", "offset",
      "compacted", "compactedindex", "compactedcount",
    ],
  ].reduce(into: [:]) { names, field in
    for name in field.value { names[name] = field.key }
  }

  private static let shared: [FieldName: StateField] = [
    .server: .server, .possibleServer: .server, .peer: .server, .term: .term, .role: .role, .vote: .vote,
    .commitIndex: .commit, .appliedIndex: .applied, .group: .group, .event: .event, .time: .time,
  ]

  /// A field with what its key says about its reliability.
  struct Meaning {
    let field: StateField
    /// Among the keys of one field, the lowest counts; an object within the record may describe a message.
    let distance: Int
    /// Whether other programs use the key for something else, as they do `id` and `epoch`.
    let isVague: Bool
  }

  static func meaning(of key: String) -> Meaning? {
    let path = key.lowercased().split(separator: ".").map { $0.filter(\.isLetter) }
    let foreign: Set = [
      "msg", "message", "args", "request", "reply", "rpc", "peers", "old", "prev", "before",
    ]
    guard let last = path.last, foreign.isDisjoint(with: path.dropLast()) else { return nil }
    let name = FieldName.of(key: key)?.name
    guard let field = names[path.suffix(2).joined()] ?? names[String(last)] ?? name.flatMap({ shared[$0] })
    else {
      return nil
    }
    let isVague = name == .possibleServer || name == .peer || last == "epoch" || path == ["entries"]
    return Meaning(field: field, distance: path.count + (isVague ? 100 : 0), isVague: isVague)
  }
}
