import Foundation
import RaftTraceChecker
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

/// The events of a trace together with the result of checking them.
struct CheckedRun {
  let result: CheckResult
  private(set) var events: [TraceEvent] = []
  private(set) var dialect = SourceDialect()

  init(paths: [String]) throws {
    let options = CheckOptions()
    result = try TraceChecker.check(paths: paths, options: options)
    let files = try InputFiles(paths, options: options.reading)
    var input = try TraceInput(sources: files.open(), options: options.reading, symbols: result.symbols)
    var read: [TraceEvent] = []
    var dialects: [SourceDialect] = []
    input.forEachBatch { events, batch in
      read += events
      if !dialects.contains(batch.dialect) { dialects.append(batch.dialect) }
    }
    dialect = SourceDialect(common: dialects)
    events = read
  }

  static func sample(_ folder: String, _ files: [String] = ["n1.log", "n2.log", "n3.log"]) throws
    -> CheckedRun
  {
    try CheckedRun(paths: files.map { packageRoot.appendingPathComponent("samples/\(folder)/\($0)").path })
  }

  /// A native trace of these lines.
  static func native(_ lines: [String]) throws -> CheckedRun {
    let header = #"{"format":"raft-trace","version":1}"#
    return try withTemporaryFile(([header] + lines).joined(separator: "\n") + "\n") {
      try CheckedRun(paths: [$0])
    }
  }

  static func role(_ server: String, _ role: String, _ term: Int) -> String {
    #"{"event":"roleChanged","server":"\#(server)","role":"\#(role)","after":{"currentTerm":\#(term)}}"#
  }

  /// An empty AppendEntries from n1 to n2; `commit` tells such messages apart.
  static func heartbeat(_ event: String, commit: Int) -> String {
    let server = event == "messageSent" ? "n1" : "n2"
    let message =
      #""type":"AppendEntriesRequest","from":"n1","to":"n2","term":1,"entries":[],"leaderCommit":\#(commit)"#
    return #"{"event":"\#(event)","server":"\#(server)","message":{\#(message)}}"#
  }

  func selection(_ extent: StorySelector.Extent = .story, filter: EventFilter = EventFilter())
    -> EventSelection
  {
    EventSelection(of: events, dialect: dialect, checkedAs: result, filter: filter, extent: extent)
  }

  func diagram(_ extent: StorySelector.Extent = .story, filter: EventFilter = EventFilter())
    -> SpaceTimeDiagram
  {
    SpaceTimeDiagram(selection(extent, filter: filter), symbols: result.symbols)
  }
}
