import RaftTraceChecker
import TraceFormat

/// A fact that no event showed, and the properties that could not be decided without it.
struct LoggingWish {
  var fact: String
  var properties: [PropertyKind]

  /// All missing facts, first those that the most properties need, then in the order of the properties.
  static func all(in results: [PropertyResult]) -> [LoggingWish] {
    let undecided = results.filter { $0.status == .notObservable }
    var properties: [String: [PropertyKind]] = [:]
    for result in undecided {
      for fact in result.missing { properties[fact, default: []].append(result.kind) }
    }
    let facts = undecided.flatMap(\.missing).uniqued
    return facts.map { LoggingWish(fact: $0, properties: properties[$0] ?? []) }
      .sorted { $0.properties.count > $1.properties.count }
  }
}
