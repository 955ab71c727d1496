package import RaftModel
package import RaftTraceChecker
import TraceFormat

/// A run as a program prints it: each server's initial state, and then the state of the server that took each step.
package struct StateRecording {
  private static let table = FormatTable()

  private(set) var lines: [String]
  /// The number of the server of each line.
  private(set) var servers: [Int]
  private let voterCount: Int

  /// All servers of the model must be voters throughout the run.
  package init(_ steps: [ModelStep], of model: RaftModel, marksRestarts: Bool = true) {
    let initial = model.initialState
    voterCount = initial.serverCount
    lines = initial.allServers.map { Self.line(of: $0, initial[$0], restarts: false) }
    servers = Array(0..<voterCount)
    for step in steps {
      guard let server = step.action.server else { continue }
      let isMarked = marksRestarts && step.action == .restart(server)
      lines.append(Self.line(of: server, step.after[server], restarts: isMarked))
      servers.append(Int(server.rawValue))
    }
  }

  /// Checks the lines as `raft-trace check --complete --voters N` does.
  package func check() throws -> CheckResult {
    try Self.check(lines) { reading in
      reading.assumesWholeLogs = true
      reading.voters = DeclaredVoters("\(voterCount)")
    }
  }

  static func check(_ lines: [String], declare: (inout ReadingOptions) -> Void) throws -> CheckResult {
    var reading = ReadingOptions(table: table)
    declare(&reading)
    let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "states.jsonl")
    return try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
  }

  private static func line(of server: ServerID, _ state: ServerState, restarts: Bool) -> String {
    var fields = [
      #""node":\#(name(of: server))"#,
      #""term":\#(state.currentTerm.rawValue)"#,
      #""role":"\#(state.role)""#,
      #""vote":\#(state.votedFor.map(name(of:)) ?? "null")"#,
      #""log":[\#(entries(of: state.log).joined(separator: ","))]"#,
      #""commit":\#(state.commitIndex.rawValue)"#,
    ]
    let snapshot = state.log.snapshot.position
    if snapshot.index > .zero {
      fields.append(#""snapshotIndex":\#(snapshot.index.rawValue)"#)
    }
    if restarts { fields.append(#""event":"restart""#) }
    return "{\(fields.joined(separator: ","))}"
  }

  private static func name(of server: ServerID) -> String { #""n\#(server.rawValue + 1)""# }

  private static func entries(of log: ServerLog) -> [String] {
    var entries: [String] = []
    var index = log.firstIndex
    while let entry = log[index] {
      let command = entry.commandOrigin.map { "v\($0.rawValue)" } ?? "noop"
      entries.append(#"{"index":\#(index.rawValue),"term":\#(entry.term.rawValue),"command":"\#(command)"}"#)
      index = index.next
    }
    return entries
  }
}
