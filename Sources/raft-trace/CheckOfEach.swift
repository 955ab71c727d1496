import ArgumentParser
import Dispatch
import RaftTraceChecker
import Synchronization
import TraceFormat
import TraceRendering

/// `check --each`: checks every path as a cluster of its own, several at a time.
struct CheckOfEach {
  /// The settings with which each cluster is checked and reported.
  private struct Job {
    let options: CheckOptions
    let policy: ExitPolicy
    let withJSON: Bool
    let format: ClusterDocument.Format?
  }

  private typealias Outcome = (row: ClusterRow, part: ClusterDocument.Part?, period: Period?)

  let command: Check

  func run() throws {
    var options = try command.checkOptions()
    let files = FizzBeeRun.oneFilePerRun(among: command.input.files.uniqued)
    let runs = TestedRun.all(among: files, options: options.reading)
    let paths = runs.map(\.path)
    // Pseudonyms are numbered in order of appearance, so parallel checks would number them unpredictably.
    let jobs = Redaction.isActive ? 1 : command.mode.jobs ?? Platform.processorCount
    // Further threads help only if the clusters leave processors idle.
    if paths.count >= jobs { options.usesThreads = false }
    let job = Job(
      options: options, policy: command.policy, withJSON: command.output == .json, format: documentFormat)
    let outcomes = Self.check(runs, job, jobs: jobs)
    for (path, outcome) in zip(paths, outcomes) {
      try command.window.requireApplied(outcome.period, to: ReadingError.escape(Redaction.path(path)))
    }
    let clusters = outcomes.sorted { Self.rank($0.row) < Self.rank($1.row) }
    let rows = clusters.map(\.row)
    if let format = job.format {
      let parts = clusters.compactMap { cluster in cluster.part.map { (row: cluster.row, part: $0) } }
      try Console.write(ClusterDocument(parts, as: format).text)
    } else if command.output == .json {
      for row in rows { try Console.write(row.json) }
    } else {
      let options =
        command.input.readingOptions + command.judgement.arguments + command.failure.allowance.arguments
      try Console.write(ClusterTable(rows, checkOptions: options, options: command.textOptions).text)
    }
    if command.input.files.count == 1, Folder.names(in: paths[0]).count > 3, Platform.isFolder(paths[0]) {
      Console.say(
        "raft-trace: each argument is one cluster; to check each entry of a directory, pass DIRECTORY/*")
    }
    throw ExitCode(Int32(rows[0].exitStatus))
  }

  private var documentFormat: ClusterDocument.Format? {
    switch command.output {
    case .text, .json: nil
    case .junit: .junit
    case .sarif: .sarif(version: RaftTrace.configuration.version)
    case .markdown: .markdown
    }
  }

  /// The results in the order of the runs, whichever worker checked them.
  private static func check(_ runs: [TestedRun], _ job: Job, jobs: Int) -> [Outcome] {
    let rows = Locked([Outcome?](repeating: nil, count: runs.count))
    let next = Atomic(0)
    let done = Atomic(0)
    ProgressMeter.showing { bytes in
      ProgressBar(done: done.load(ordering: .relaxed), of: runs.count, .items("clusters"), bytesRead: bytes)
    } during: {
      DispatchQueue.concurrentPerform(iterations: min(jobs, runs.count)) { _ in
        while case let i = next.add(1, ordering: .relaxed).oldValue, i < runs.count {
          let row = outcome(of: runs[i], job)
          rows.withLock { $0[i] = row }
          done.add(1, ordering: .relaxed)
        }
      }
    }
    return rows.withLock { $0.compactMap(\.self) }
  }

  private static func outcome(of run: TestedRun, _ job: Job) -> Outcome {
    let path = run.path
    do throws(ReadingError) {
      let result = try TraceChecker.check(paths: run.paths, options: job.options)
      Redaction.apply(to: result.symbols)
      result.quoteGuessedLines()
      let name = Redaction.path(path)
      let status = Int(job.policy.status(of: result).rawValue)
      var context = ReportContext(result)
      context.failingWarnings = job.policy.failingWarnings
      context.failingState = job.policy.failingState
      var row = ClusterRow(name, result, exitStatus: status, withJSON: job.withJSON)
      row.testerOutput = run.testerOutput.map { Redaction.path($0) }
      return (
        row,
        job.format.map { ClusterDocument.Part(name, result, context: context, as: $0) },
        result.diagnosis.statistics?.period
      )
    } catch {
      let name = Redaction.path(path)
      return (
        ClusterRow(name, error: error, exitStatus: Int(ExitStatus(error).rawValue)),
        ClusterDocument.Part(name, unread: error.description), nil
      )
    }
  }

  /// Violations come first, then errors, then whatever else makes the command fail; ties keep the order of the arguments.
  private static func rank(_ row: ClusterRow) -> (Int, ClusterRow.Standing, Phase.State, WarningKind) {
    let severity =
      switch ExitStatus(rawValue: Int32(row.exitStatus)) {
      case _ where row.standing <= .error: 0
      case .violates: 1
      case .undecided: 2
      default: 3
      }
    let leastSerious = WarningKind.all[WarningKind.all.count - 1]
    let state = row.state ?? .noFault
    return (
      severity, row.standing, state, row.standing <= .error ? leastSerious : row.warning ?? leastSerious
    )
  }
}
