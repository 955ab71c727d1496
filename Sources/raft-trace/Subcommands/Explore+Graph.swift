import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

extension Explore {
  /// Writes the graph of `--graph`, and says what it shows.
  func write<System>(
    _ space: StateSpaceGraph<System>, fold: StateFold?, as file: PictureFile, to path: String
  )
    throws
  {
    let (bytes, summary) = try file.graph(layout) {
      space.drawing(fold: fold, nodeMaximum: layout.graphStates, budget: $0)
    }
    try OutputFile.write([(path, bytes)], protecting: overwrite.protected)
    Console.say("\(ReadingError.escape(path)): \(summary)")
  }
}
