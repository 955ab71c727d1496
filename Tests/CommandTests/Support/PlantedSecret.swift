import Foundation
import RaftTraceTestSupport

/// Inputs in every format that hold one made-up value under a name.
///
/// Under the name `password` the value is a secret. Under a harmless name it shows which outputs it reaches.
struct PlantedSecret {
  static let value = "Quokka7x9"
  static let secret = PlantedSecret(name: "password")
  static let control = PlantedSecret(name: "nickname")

  /// The formats of which no output quotes any text.
  static let binaryFormats = ["etcd-wal", "etcd-snap"]

  let name: String

  /// Fills in `NAME` and `VALUE`.
  func filled(_ template: String) -> String {
    template.replacing("NAME", with: name).replacing("VALUE", with: Self.value)
  }

  /// Writes an input of a format, and returns its path; a format without a case needs a fixture in MappedLogs.
  func write(_ format: String, in sandbox: Sandbox) throws -> String {
    guard !Self.binaryFormats.contains(format) else { return try writeDataDirectory(format, in: sandbox) }
    try sandbox.write(format == "ovsdb-file" ? ovsdbFile() : filled(Self.template(format)), to: "input")
    return "input"
  }

  private func writeDataDirectory(_ format: String, in sandbox: Sandbox) throws -> String {
    var log = WALWriter()
    log.metadata(node: 1)
    log.entry(1, term: 1, filled(Self.command))
    log.state(term: 1, vote: 1, commit: 1)
    try Data(log.bytes).write(to: URL(filePath: sandbox.path("0.wal")))
    let snapshot = log.snapshotFile(1, term: 1, stateMachine: filled(Self.command))
    try Data(snapshot).write(to: URL(filePath: sandbox.path("1.snap")))
    return format == "etcd-wal" ? "0.wal" : "1.snap"
  }

  /// Nothing but the key, which follows at a distance, shows that the value is secret.
  private static let command = #"{"value":"VALUE","op":"put","key":"db/NAME"}"#

  private static func template(_ format: String) throws -> String {
    func seed(_ name: String, _ old: String, _ new: String) throws -> String {
      try PackageFile.text("Tests/Fuzzing/Seeds/\(name)").replacing(old, with: new)
    }
    let record = #"[value |-> "VALUE", op |-> "put", key |-> "db/NAME"]"#
    let log = #""n1":[{"term":1,"value":\#(command)}]"#
    switch format {
    case "raft-trace": return native
    case "etcd-raft": return try seed("etcd-raft.ndjson", #""tag""#, #""request":\#(command),"tag""#)
    case "ccf": return try seed("ccf.ndjson", #""tag""#, #""request":\#(command),"tag""#)
    case "specula-raft": return try seed("specula.ndjson", #""tag""#, #""request":\#(command),"tag""#)
    case "shiviz": return shiViz
    case "tlc": return try seed("tlc.out", "{1..3}", record)
    case "tlc-module": return try seed("tlc-module.tla", "{1..3}", record)
    case "tlc-json": return try seed("tlc-json.json", #""n1":[]"#, log)
    case "itf": return try seed("itf.json", #""n1":[]"#, log)
    case "fizzbee": return try seed("fizzbee.json", #""x""#, command)
    case "etcd-wal-dump": return try seed("etcd-wal-dump.ndjson", #""rec""#, #""request":\#(command),"rec""#)
    case "maelstrom":
      return try PackageFile.text("Tests/Fixtures/Verdict/ImplementationTraces/maelstrom.log")
        .replacing(#""key":0,"value":4"#, with: #""value":"VALUE","key":"db/NAME""#)
    case "clients":
      return history(#"{"process":0,"type":"TYPE","value":"VALUE#","f":"ACTION","key":"db/NAME"}"#)
    case "jepsen": return history(#"{:process 0, :type :TYPE, :value "VALUE#", :f :ACTION, :key "db/NAME"}"#)
    case "states":
      return states(entry: #"{"term":1,"command":{"value":"VALUE#","op":"put","key":"db/NAME"}}"#)
    case "guess": return guessedLog
    default:
      return try PackageFile.text("Tests/Fixtures/Input/MappedLogs/\(format).log")
        + "request \(command)\nrejected VALUE\n"
    }
  }

  /// A stale read.
  private static func history(_ line: String) -> String {
    [("write", "A"), ("write", "B"), ("read", "A")].flatMap { action, suffix in
      ["invoke", "ok"].map {
        line.replacing("TYPE", with: $0).replacing("ACTION", with: action).replacing("#", with: suffix) + "\n"
      }
    }.joined()
  }

  /// A run in which a follower stores another command than its leader; `#` marks where the two differ.
  ///
  /// - Parameter line: makes a line from a server, its role and its log.
  static func states(
    entry: String,
    line: (String, String, String) -> String = { #"{"node":"\#($0)","term":1,"role":"\#($1)","log":\#($2)}"# }
  ) -> String {
    let agreed = entry.replacing("#", with: "A")
    func log(_ suffix: String) -> String { "[\(agreed), \(entry.replacing("#", with: suffix))]" }
    let lines = [
      line("alder", "candidate", "[]"), line("birch", "follower", "[]"), line("cedar", "follower", "[]"),
      line("alder", "leader", "[]"), line("alder", "leader", "[\(agreed)]"),
      line("birch", "follower", "[\(agreed)]"), line("cedar", "follower", "[\(agreed)]"),
      line("alder", "leader", log("B")), line("birch", "follower", log("B")),
      line("cedar", "follower", log("C")),
    ]
    return lines.map { $0 + "\n" }.joined()
  }

  /// Two servers append different commands, of which only the second shows that the value is secret.
  private static let native = #"""
    {"format":"raft-trace","version":1}
    {"event":"entriesAppended","server":"n1","entries":[{"index":1,"term":1,"payload":"login VALUE"}]}
    {"event":"entriesAppended","server":"n2","entries":[{"index":1,"term":1,"payload":"NAME=VALUE"}]}

    """#

  private static let shiViz = #"""
    (?<host>\S*) (?<clock>{.*})\n(?<event>.*)

    {"format":"raft-trace","version":1}
    n1 {"n1":1}
    {"event":"entriesAppended","server":"n1","entries":[{"index":1,"term":1,"payload":"login VALUE"}]}
    n2 {"n2":1}
    {"event":"entriesAppended","server":"n2","entries":[{"index":1,"term":1,"payload":"NAME=VALUE"}]}

    """#

  /// The digest of a record covers the name and the value.
  private func ovsdbFile() throws -> String {
    let record = filled(#"{"term":3,"index":4,"eid":"b","data":[null,\#(Self.command)]}"#)
    return try PackageFile.text("Tests/Fuzzing/Seeds/ovsdb.db") + OVSDBWriter.record(record)
  }

  /// Two leaders in one term.
  private static let guessedLog = """
    2031-03-04T05:06:01Z INFO node 1 started with NAME=VALUE
    2031-03-04T05:06:02Z INFO node 1 became leader for term 2 as VALUE
    2031-03-04T05:06:03Z INFO node 2 became leader for term 2 as VALUE
    2031-03-04T05:06:04Z ERROR node 2 cannot log in as VALUE: permission denied

    """
}
