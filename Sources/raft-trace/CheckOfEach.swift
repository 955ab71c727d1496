import Dispatch
import RaftTraceChecker
import Synchronization
import TraceFormat
import TraceRendering

/// Checks every run by itself, several at a time: the arguments of `--each`, or the traces of a recorder.
struct CheckOfEach {
  struct Outcome {
    /// The run's place in the list.
    let number: Int
    let run: TestedRun
    let row: ClusterRow
    var part: ClusterDocument.Part?
    var period: Period?

    /// Whether its report has a story.
    var isReadable: Bool { row.standing != .error && row.events.isKnownAbove(0) }
  }

  /// The settings with which each run is checked and reported.
  struct Job {
    var options: CheckOptions
    var policy = ExitPolicy(isStrict: false, failingWarnings: [])
    var withJSON = false
    var format: ClusterDocument.Format?
    /// Writes the report of the worst run; nil if none is wanted.
    var report: (@Sendable (CheckResult, TestedRun) -> String)?
  }

  private struct Results {
    var outcomes: [Outcome] = []
    var reported: (outcome: Outcome, text: String)?
  }

  /// Worst first.
  let outcomes: [Outcome]
  /// The report of the worst run that has a story and needs attention, with its place in `outcomes`.
  let report: (place: Int, text: String)?

  init(_ list: RunList, _ job: Job, jobs: Int? = nil) {
    let runs = list.runs
    let order = RunOrder(isSuite: list.isSuite)
    // Pseudonyms are numbered in order of appearance, so parallel checks would number them unpredictably.
    let jobs = Redaction.isActive ? 1 : jobs ?? Platform.processorCount
    var job = job
    // Further threads help only if the clusters leave processors idle.
    if runs.count >= jobs { job.options.usesThreads = false }
    let results = withExtendedLifetime(list) { Self.check(runs, job, order, jobs: jobs) }
    let outcomes = results.outcomes.sorted(by: order.isWorse)
    self.outcomes = outcomes
    report = results.reported.flatMap { reported in
      outcomes.firstIndex { $0.number == reported.outcome.number }.map { ($0, reported.text) }
    }
  }

  /// The status of the worst run.
  var exitStatus: Int { outcomes.min(by: RunOrder(isSuite: false).isWorse)?.row.exitStatus ?? 0 }

  private static func check(_ runs: [TestedRun], _ job: Job, _ order: RunOrder, jobs: Int) -> Results {
    let results = Locked(Results())
    let next = Atomic(0)
    let done = Atomic(0)
    ProgressMeter.showing { bytes in
      let unit = order.isSuite ? "runs" : "clusters"
      return ProgressBar(done: done.load(ordering: .relaxed), of: runs.count, .items(unit), bytesRead: bytes)
    } during: {
      DispatchQueue.concurrentPerform(iterations: min(jobs, runs.count)) { _ in
        while case let i = next.add(1, ordering: .relaxed).oldValue, i < runs.count {
          let (outcome, result) = check(runs[i], number: i, job)
          func isWorst(in results: Results) -> Bool {
            results.reported.map { order.isWorse(outcome, $0.outcome) } ?? true
          }
          // Only the worst run so far is worded, and no result is kept.
          let isWanted =
            outcome.isReadable && outcome.row.needsAttention && results.withLock { isWorst(in: $0) }
          let text = isWanted ? result.flatMap { job.report?($0, runs[i]) } : nil
          results.withLock { results in
            results.outcomes.append(outcome)
            if let text, isWorst(in: results) { results.reported = (outcome, text) }
          }
          done.add(1, ordering: .relaxed)
        }
      }
    }
    return results.withLock { $0 }
  }

  private static func check(_ run: TestedRun, number: Int, _ job: Job) -> (Outcome, CheckResult?) {
    do throws(ReadingError) {
      if let refusal = run.refusal { throw refusal }
      var options = job.options
      options.reading = run.reading(options.reading)
      var result = try TraceChecker.check(paths: run.paths, options: options)
      Redaction.apply(to: result.symbols)
      result.quoteGuessedLines()
      let status = Int(job.policy.status(of: result).rawValue)
      var context = ReportContext(result)
      context.failingWarnings = job.policy.failingWarnings
      context.failingState = job.policy.failingState
      let row = ClusterRow(run, result, exitStatus: status, withJSON: job.withJSON)
      var outcome = Outcome(number: number, run: run, row: row)
      outcome.part = job.format.map { ClusterDocument.Part(row.name, result, context: context, as: $0) }
      outcome.period = run.hasTrace ? result.diagnosis.statistics?.period : nil
      return (outcome, result)
    } catch {
      let row = ClusterRow(run, error: error, exitStatus: Int(ExitStatus(error).rawValue))
      let part = ClusterDocument.Part(row.name, unread: error.description)
      return (Outcome(number: number, run: run, row: row, part: part), nil)
    }
  }
}
