import RaftModel
import TraceFormat

/// Derives a schedule from a trace: the model's actions, and what the lines show of each outcome.
///
/// The inverse of `BehaviorTrace`, for traces of any producer. Missing inputs are filled in by Raft's rules; outcomes never are.
package struct ScheduleReader {
  private let trace: RecordedTrace
  private let symbols: TraceSymbols

  package init(_ trace: RecordedTrace, symbols: TraceSymbols) {
    self.trace = trace
    self.symbols = symbols
  }

  /// - Throws: the reason why no schedule can be derived from the trace.
  package func read() throws(UnreadableSchedule) -> Schedule {
    let survey = TraceSurvey(trace, symbols: symbols)
    let numbers = ServerNumbers(survey.servers, symbols: symbols)
    try check(survey, numbers)
    let beginning = try ScheduleBeginning(trace, numbers)
    var builder = ScheduleBuilder(trace, survey, numbers, beginning)
    for place in order { builder.read(place) }
    return builder.finish()
  }

  private func check(_ survey: TraceSurvey, _ numbers: ServerNumbers) throws(UnreadableSchedule) {
    if trace.lines.isEmpty { throw .noServer }
    if survey.groups.count > 1 { throw .severalGroups(survey.groups.count) }
    if numbers.count > ServerSet.capacity { throw .tooManyServers(numbers.count) }
    if let large = survey.numberTooLarge { throw .numberTooLarge(large.number, line: large.line) }
    if !isOrdered, !survey.isComplete, survey.received.isEmpty { throw .neitherOrderedNorComplete }
  }

  private var isOrdered: Bool { trace.dialects.count == 1 && trace.dialects[0].isOrdered }

  /// The places of the lines in an order in which causes come first, as far as messages show them.
  private var order: [Int] {
    isOrdered ? Array(trace.lines.indices) : CausalLineOrder(trace).places
  }
}
