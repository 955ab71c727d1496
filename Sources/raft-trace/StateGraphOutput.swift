import TraceFormat
import TraceRendering

#if Graphviz
  import GraphvizLayout
#endif

/// Draws graphs with Graphviz.
extension PictureFile {
  /// Draws a graph that is given in the DOT language.
  func bytes(dot: String) throws -> [UInt8] { self == .dot ? Array(dot.utf8) : try layOut(dot) }

  /// Draws the states that the selected events lead through.
  func stateGraph(_ selection: EventSelection, _ symbols: TraceSymbols) throws -> [UInt8] {
    try bytes(dot: StateGraph(selection, symbols: symbols).dot())
  }

  #if Graphviz
    /// More states than this take `dot` too long, and no reader follows them.
    private static let nodeMaximum = 500

    private func layOut(_ dot: String) throws -> [UInt8] {
      guard let format = PictureFormat(rawValue: rawValue) else { return [] }
      do throws(GraphvizError) {
        return try GraphvizLayout.render(dot: dot, as: format, limit: GraphLimit(nodes: Self.nodeMaximum))
          .bytes
      } catch {
        throw Console.fail("\(error)", .internalError)
      }
    }
  #else
    private func layOut(_ dot: String) throws -> [UInt8] {
      throw Console.fail(
        "this build of raft-trace has no Graphviz; write a .dot or .mmd file instead", .usage)
    }
  #endif
}
