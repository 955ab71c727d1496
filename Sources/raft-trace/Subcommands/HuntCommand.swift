import ArgumentParser
import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Searches for a violation with random walks, for models that are too large to explore exhaustively.
struct HuntCommand: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "hunt",
    abstract: "Search a model cluster for a violation with random walks.",
    usage: "raft-trace hunt [<options>]",
    discussion: """
      Examples:
        raft-trace hunt --servers 5 --features pre-vote,snapshots
        raft-trace hunt --mutation vote-twice -o counterexample.ndjson

      Random walks reach deeper states than explore, but they are not exhaustive: finding nothing does not prove that \
      the model is correct. The first walk that violates an invariant is reduced to the steps that the violation needs. \
      The same seed gives the same result.

      Exit status: 1 if a violation was found, 2 if none was.
      """)

  static let commonOptions = [
    "--output", "--servers", "--features", "--mutation", "--max-walks", "--max-steps", "--seed",
  ]

  @OptionGroup(title: "Model") var arguments: ModelArguments

  @Option(
    name: .customLong("max-walks"), help: ArgumentHelp("Maximum number of random walks.", valueName: "count"))
  var walks = 20_000

  @Option(
    name: .customLong("max-steps"),
    help: ArgumentHelp("Maximum number of steps per walk.", valueName: "count"))
  var steps = 80

  @Option(help: "Seed of the random number generator.")
  var seed: UInt64 = 1

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "Write the counterexample to this file. Use - for standard output.", valueName: "file"),
    completion: .file())
  var counterexample: String?

  @Option(help: ArgumentHelp("Number of threads. (default: one per processor)", valueName: "count"))
  var jobs: Int?

  @OptionGroup var colour: ColourOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    if walks < 1 { throw ValidationError("--max-walks must be at least 1.") }
    try require("--max-steps", steps, in: 1...10_000)
    try require("--jobs", jobs, in: 1...256)
  }

  func run() throws {
    if let counterexample { try overwrite.protected.requireUnprotected(counterexample) }
    let model = try arguments.model()
    var hunt = Hunt(model)
    hunt.walkMaximum = walks
    hunt.stepMaximum = steps
    hunt.seed = seed
    hunt.workerCount = jobs ?? Platform.processorCount
    let line = ProgressLine(isWanted: false)
    let result = hunt.run { done in
      line.show(ProgressBar(done: done, of: walks, .items("walks")))
      return true
    }
    line.end()
    var output: CounterexampleOutput?
    if let find = result.find, let counterexample {
      output = CounterexampleOutput(
        path: counterexample, trace: CounterexampleTrace(find.behavior, of: model))
    }
    try output?.write(producer: "raft-trace hunt", protecting: overwrite.protected)
    let stream = CounterexampleOutput.reportStream(beside: counterexample)
    var text = HuntText(
      result, model: try arguments.words(model), seed: seed, next: output?.nextCommands ?? [],
      options: colour.textOptions(on: stream))
    text.note = output.flatMap { CounterexampleNote($0.trace) }
    try Console.write(text.text, to: stream)
    throw result.find == nil ? ExitStatus.undecided.code : ExitStatus.violates.code
  }
}
