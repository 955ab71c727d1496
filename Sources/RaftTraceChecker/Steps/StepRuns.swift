/// The events of some steps, in order, for the rules that take them on another thread.
struct StepRuns {
  /// Consecutive events of one source.
  struct Run {
    let input: Int
    let dialect: SourceDialect
    var events: [TraceEvent]
  }

  private(set) var all: [Run] = []

  mutating func add(_ line: SourceLine) {
    if all.last?.input != line.input { all.append(Run(input: line.input, dialect: line.dialect, events: [])) }
    all[all.count - 1].events.append(line.event)
  }
}
