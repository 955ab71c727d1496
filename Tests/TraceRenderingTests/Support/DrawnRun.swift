import Foundation
import RaftTraceChecker
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes

extension CheckedRun {
  /// A file of the project, or the logs or the trace in one of its folders.
  init(at path: String) throws {
    let names = Platform.names(in: packageRoot.appendingPathComponent(path).path).filter {
      $0.contains(/\.(log|ndjson)(\.gz)?$/)
    }.sorted()
    let files = names.isEmpty ? [path] : names.map { "\(path)/\($0)" }
    try self.init(paths: files.map { packageRoot.appendingPathComponent($0).path })
  }

  var storyboard: Storyboard? {
    var selector = StorySelector(for: .stateGraph, of: result, extent: .story)
    for event in events { selector.add(event, dialect: dialect) }
    return Storyboard(selector.finish(), symbols: result.symbols)
  }

  /// The texts of the default timeline, joined by bars; a wrapped label has a bar in it too.
  var timelineTexts: String? {
    var loop = LoopRecorder(result)
    for event in events { loop?.add(event) }
    return TimelinePage(result, filter: EventFilter(), loop: loop).map { page in
      "|" + page.drawing.svg.matches(of: />([^<]*)<\/text>/).map { $0.1 + "|" }.joined()
    }
  }
}
