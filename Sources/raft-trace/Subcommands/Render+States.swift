import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The state graphs of `render`.
extension Render {
  /// Whether the states are folded by a projection, instead of being drawn one after the other.
  var isFolded: Bool { each || layout.fold != nil || layout.maxNodes != nil }

  /// Draws the states of one trace, as a graph or side by side; those of its story unless the user has chosen the events.
  func stateGraph(_ selection: EventSelection, _ symbols: TraceSymbols, as format: PictureFile) throws
    -> DrawnFile
  {
    let isGraph = view.map { $0 == .state && format.canHoldGraph } ?? (format == .dot)
    if isGraph, let graph = StoryGraph(selection, symbols: symbols) {
      return try format.graph(layout) { _ in graph.drawing }
    }
    if let board = Storyboard(selection, symbols: symbols) {
      return DrawnFile(bytes: try format.bytes(of: board.drawing), summary: board.summary)
    }
    let fitsPage = !selection.isExhaustive && max == nil && !filter.isNarrowing
    return try format.graph(layout) { budget in
      let graph =
        fitsPage
        ? StateGraph(selection, symbols: symbols) : StateGraph(selection, symbols: symbols, budget: budget)
      // A longer path would be too high for a bitmap, so its states are wrapped into rows.
      let isPath = isGraph && (format == .dot || graph.nodes.count <= LayoutBudget.safeNodeCount)
      return isPath ? graph.path : graph.drawing
    }
  }

  /// Checks each trace on its own, and draws all of them as one folded graph.
  func drawFolded(_ input: CommandInput, as format: PictureFile) throws {
    let extent: StorySelector.Extent = all ? .all : .upTo(max ?? TraceSetGraph.eventMaximum)
    var graph = TraceSetGraph()
    var wasReadToEnd = true
    var title: String?
    for paths in each ? self.input.files.map({ [$0] }) : [self.input.files] {
      let trace = each ? try CommandInput(paths, options: input.options, mappings: []) : input
      let files = try RereadableFiles(trace.files.paths)
      let result = try trace.check(files, statistics: filter.window.statistics, allowed: allowance.names)
      let selector = StorySelector(
        for: .stateGraph, of: result, filter: try filter.resolved(result), extent: extent)
      let selection = try trace.select(selector, files, result.symbols)
      let name = paths.count == 1 ? paths[0] : ""
      guard selection.omission.total > 0 else {
        throw Console.fail(
          "\(name.isEmpty ? "the trace" : ReadingError.escape(name)) has no events to draw", .undecided)
      }
      graph.add(selection, symbols: result.symbols, name: Redaction.path(name))
      title = try picture.notes(in: result).title
      wasReadToEnd = wasReadToEnd && result.wasReadToEnd
    }
    let fold = try layout.fold(ofServers: graph.serverNames)
    let drawn = try format.graph(layout) {
      graph.drawing(fold: fold, nodeMaximum: layout.maxNodes, title: title, budget: $0)
    }
    try drawn.write(to: output, protecting: input.protected)
    if !wasReadToEnd { throw ExitStatus.malformedInput.code }
  }
}
