import RaftModel
package import RaftTraceChecker
import TraceFormat
import TraceRendering

/// What the page shows when its URL names nothing.
package struct Opening: Sendable {
  package var address: BoardAddress
  /// Where the run came from and how it was interpreted.
  package private(set) var notice: String?

  package init(_ address: BoardAddress) { self.address = address }

  /// Finds the model and the steps that produce a trace.
  ///
  /// - Parameters:
  ///   - name: the name of the trace's file.
  ///   - mutation: the only mutant to try; nil tries Raft and then every mutant.
  /// - Throws: why no model re-executes the trace.
  package init(from trace: RecordedTrace, symbols: TraceSymbols, name: String, mutation: String? = nil)
    throws(WhiteboardError)
  {
    guard !trace.lines.isEmpty else { throw WhiteboardError("the trace has no events") }
    let tutorialNames = (0..<TutorialState.serverCount).map(SteppableTutorial.name)
    let isTutorial = trace.lines.allSatisfy { tutorialNames.contains(symbols[$0.event.server]) }
    let imported: ImportedRun
    if isTutorial, mutation == nil {
      imported = try TutorialImport(trace, symbols: symbols).run()
    } else {
      imported = try RaftImport(trace, symbols: symbols).run(mutation: mutation)
    }
    address = BoardAddress(setup: imported.setup, steps: imported.steps)
    let opened = "Opened \(name) as \(Numerals.count(imported.steps.count, "step")) of the model."
    notice = ([opened] + imported.remarks).joined(separator: " ")
  }
}

/// The steps of a model that produce a trace.
struct ImportedRun {
  var setup: ModelSetup
  var steps: [String]
  /// Sentences on how the run differs from the trace, or could be another.
  var remarks: [String] = []
}
