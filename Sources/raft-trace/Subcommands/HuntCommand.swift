import ArgumentParser
import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Searches for a violation with random walks, for models that are too large to explore exhaustively.
struct HuntCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "hunt",
    abstract: "Search a model cluster for a violation with random walks.",
    discussion: """
      Examples:
        raft-trace hunt --servers 5 --features pre-vote,snapshots
        raft-trace hunt --mutation vote-twice -o counterexample.ndjson

      Random walks reach deeper states than explore, but they are not exhaustive: finding nothing does not prove that \
      the model is correct. The first walk that violates a property is reduced to the steps that the violation needs. \
      The same seed gives the same result.

      Exit status: 1 if a violation was found, 2 if none was.
      """)

  @OptionGroup var arguments: ModelArguments

  @Option(help: "Maximum number of random walks.")
  var walks = 20_000

  @Option(help: "Maximum number of steps per walk.")
  var steps = 80

  @Option(help: "Seed of the random number generator.")
  var seed: UInt64 = 1

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp("Write the counterexample as a trace to this file.", valueName: "file"),
    completion: .file())
  var counterexample: String?

  @Option(help: "Number of worker threads. (default: one per processor)")
  var workers: Int?

  @OptionGroup var colour: ColourOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    if walks < 1 { throw ValidationError("--walks must be at least 1.") }
    try require("--steps", steps, in: 1...10_000)
    try require("--workers", workers, in: 1...256)
  }

  func run() throws {
    if let counterexample { try overwrite.protected.requireUnprotected(counterexample) }
    let model = try arguments.model()
    var hunt = Hunt(model)
    hunt.walkMaximum = walks
    hunt.stepMaximum = steps
    hunt.seed = seed
    hunt.workerCount = workers ?? Platform.processorCount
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
    var text = HuntText(
      result, model: try arguments.words(model), seed: seed, next: output?.nextCommands ?? [],
      options: colour.textOptions())
    text.note = output.flatMap { CounterexampleNote($0.trace) }
    try Console.write(text.text)
    throw result.find == nil ? ExitStatus.undecided.code : ExitStatus.violates.code
  }
}
