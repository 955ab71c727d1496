import RaftModel
import RaftTraceChecker
import TraceFormat

extension KillMatrix {
  /// What `check` and `minimize` make of a recording of messages with state.
  package struct Recorded: Sendable {
    /// The steps from the first wrong one to the blamed one; nil if no step is blamed.
    package var distance: Int?
    package var name: String
    /// The events of the minimized trace, and whether that has the same finding at the same line.
    package var minimizedCount: Int
    package var keepsFinding: Bool

    var text: String { "\(distance.map { $0 > 0 ? "+\($0)" : "\($0)" } ?? "?") \(name), \(minimizedCount)" }
  }

  private static let continuationCount: UInt64 = 60
  private static let continuationLength = 40

  /// The cell of the column "messages only": the violation that `check` finds in the messages of a run or of a continuation.
  ///
  /// A fault inside a server shows only in its later messages, so a star marks a mutant that needs a continuation.
  ///
  /// - Returns: the cell and the run that shows the violation; nil if no run does.
  static func cellOfMessages(_ runs: [[ModelStep]], of model: RaftModel) -> (text: String, run: [ModelStep])?
  {
    func violation(_ steps: [ModelStep]) -> (text: String, run: [ModelStep])? {
      finding(in: MessageRecording(steps, of: model, followsGuide: true).check()).map { ($0.name, steps) }
    }
    return runs.lazy.compactMap(violation).first
      ?? continuations(of: runs, model).compactMap(violation).first.map { ($0.text + " \\*", $0.run) }
  }

  /// The result for the longest run in which `check` finds a violation, or else for the first such continuation.
  static func recorded(_ runs: [[ModelStep]], of model: RaftModel) -> Recorded? {
    func recorded(_ steps: [ModelStep]) -> Recorded? {
      let recording = MessageRecording(steps, of: model, showsState: true, followsGuide: true)
      let report = recording.check()
      guard let found = finding(in: report), let target = ViolationTarget.all(of: report).first else {
        return nil
      }
      var trace = RecordedTrace(dialects: [recording.dialect])
      trace.lines = recording.events.map { RecordedTrace.Line($0) }
      let small = Minimizer(trace, symbols: recording.symbols, target: target, report: report).run()
      let blamed = found.line.flatMap { line in recording.ends.firstIndex { Int(line.line) <= $0 } }
      return Recorded(
        distance: blamed.flatMap { step in Blame(steps, of: model).firstWrongStep.map { step - $0 } },
        name: found.name,
        minimizedCount: small?.result.lines.count ?? trace.lines.count,
        keepsFinding: small.map { target.isShown(by: $0.report) } ?? false)
    }
    return runs.sorted { $0.count > $1.count }.lazy.compactMap(recorded).first
      ?? continuations(of: runs, model).compactMap(recorded).first
  }

  /// The cell for a mutant that cannot break safety: the deviation that `check` finds in its messages and state.
  static func cellOfDeviation(_ runs: [[ModelStep]], of model: RaftModel) -> String? {
    func deviation(_ steps: [ModelStep]) -> String? {
      let report = MessageRecording(steps, of: model, showsState: true, followsGuide: true).check()
      return report.deviations.first.map { "\($0.rule.name) (deviation)" }
    }
    return runs.lazy.compactMap(deviation).first ?? continuations(of: runs, model).compactMap(deviation).first
  }

  /// The rule or property with which a report leads, and the line that it blames.
  private static func finding(in report: CheckReport) -> (name: String, line: SourcePosition?)? {
    if let refutation = report.leadingRefutation, let rule = refutation.rule {
      return (rule.name, refutation.position)
    }
    return report.violations.first.map { ($0.name, $0.firstUnexplained) }
  }

  /// The two longest runs in turn, each followed by random steps.
  private static func continuations(of runs: [[ModelStep]], _ model: RaftModel) -> LazyMapSequence<
    Range<UInt64>, [ModelStep]
  > {
    var free = model
    free.bounds = Bounds()
    free.bounds.termMaximum = 1_000
    free.bounds.restartMaximum = 100
    free.bounds.logLengthMaximum = ServerLog.capacity
    free.bounds.messageMaximum = Network.capacity
    let longestFirst = runs.sorted { $0.count > $1.count }
    return (0..<(runs.isEmpty ? 0 : continuationCount)).lazy.map { [free] seed in
      var steps = longestFirst[Int(seed) % min(runs.count, 2)]
      var walk = WeightedWalk(free, seed: seed, from: steps.last?.after)
      for _ in 0..<continuationLength { steps += walk.next().map { [$0] } ?? [] }
      return steps
    }
  }
}
