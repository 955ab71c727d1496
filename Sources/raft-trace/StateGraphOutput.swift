import TraceFormat
import TraceRendering

#if Graphviz
  import GraphvizLayout
#endif

/// Draws graphs with Graphviz.
extension PictureFile {
  /// A build without Graphviz can write a graph only as its source.
  var canHoldGraph: Bool {
    #if Graphviz
      true
    #else
      self == .dot
    #endif
  }

  /// Draws a graph, and folds it further until its layout succeeds.
  ///
  /// - Parameter draw: makes a graph that has no more nodes than the budget allows.
  func graph(_ options: LayoutOptions, draw: (LayoutBudget) -> GraphDrawing) throws -> DrawnFile {
    let first = draw(.full)
    if self == .dot { return DrawnFile(bytes: Array(first.dot.utf8), summary: first.summary) }
    #if Graphviz
      var drawing = first
      guard let format = PictureFormat(rawValue: rawValue) else {
        return DrawnFile(bytes: [], summary: drawing.summary)
      }
      while drawing.nodeCount > LayoutBudget.safeNodeCount {
        let child = ChildLayout(
          command: LayOut.command(format), timeLimit: .seconds(options.maxLayoutSeconds))
        do throws(ChildLayout.Failure) {
          return DrawnFile(bytes: try child.render(dot: drawing.dot), summary: drawing.summary)
        } catch {
          let failure = "the layout of \(drawing.nodeCount) nodes \(Self.words(error, options))"
          drawing = draw(LayoutBudget(after: drawing, failure: failure))
        }
      }
      do throws(GraphvizError) {
        let picture = try GraphvizLayout.render(dot: drawing.dot, as: format)
        return DrawnFile(bytes: picture.bytes, summary: drawing.summary)
      } catch {
        throw Console.fail("\(error)", .internalError)
      }
    #else
      throw Console.fail(
        "this build of raft-trace has no Graphviz; write a .dot, .mmd or .html file, or use --view space-time or --view timeline",
        .usage)
    #endif
  }

  /// Writes a diagram whose layout is done as SVG or DOT, or has Graphviz paint it.
  func bytes(of drawing: Drawing) throws -> [UInt8] {
    guard self == .png || self == .pdf else { return Array((self == .dot ? drawing.dot : drawing.svg).utf8) }
    #if Graphviz
      guard let dot = self == .png ? drawing.bitmapDOT : drawing.dot else {
        throw Console.fail(
          "the diagram is too large for a .png file; write an .svg file, or draw less", .usage)
      }
      do throws(GraphvizError) {
        return try GraphvizLayout.render(dot: dot, as: self == .png ? .png : .pdf, engine: .neato).bytes
      } catch {
        throw Console.fail("\(error)", .internalError)
      }
    #else
      throw Console.fail("this build of raft-trace has no Graphviz; write an .svg file instead", .usage)
    #endif
  }

  #if Graphviz
    private static func words(_ failure: ChildLayout.Failure, _ options: LayoutOptions) -> String {
      switch failure {
      case .timedOut: "exceeded --max-layout-seconds \(options.maxLayoutSeconds)"
      case .aborted: "failed"
      case .notStarted: "could not be started in a child process"
      }
    }
  #endif
}
