import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The files in which a run can be saved, by their extensions.
///
/// The diagrams are those that `render --all` and `view` make of the saved trace.
enum ExportFormat: String, CaseIterable {
  case trace = "ndjson"
  case mermaid = "mmd"
  case spaceTime = "svg"
  case viewer = "html"

  func bytes(of trace: RunTrace) throws -> [UInt8] {
    let native = trace.native
    func source() -> ByteSource { ByteSource(bytes: native, name: RunTrace.fileName) }
    func check() throws -> CheckResult { try TraceChecker.check(sources: [source()], symbols: trace.symbols) }
    func selection() throws -> EventSelection {
      EventSelection(of: trace.events, dialect: trace.dialect, checkedAs: try check())
    }
    switch self {
    case .trace: return native
    case .mermaid: return Array(SequenceDiagram(try selection(), symbols: trace.symbols).mermaid().utf8)
    case .spaceTime: return Array(SpaceTimeDiagram(try selection(), symbols: trace.symbols).svg().utf8)
    case .viewer:
      var viewer = ViewerTrace(
        events: trace.events, result: try check(), title: RunTrace.fileName, dialect: trace.dialect)
      viewer.readLines { _ in source() }
      return ViewerPage(viewer).bytes
    }
  }
}
