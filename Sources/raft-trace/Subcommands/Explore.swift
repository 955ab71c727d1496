import ArgumentParser
import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Visits every state of a model within bounds and checks every step.
struct Explore: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "explore",
    abstract: "Check every state of a small model cluster, within bounds.",
    discussion: """
      Examples:
        raft-trace explore --servers 2 --terms 1
        raft-trace explore --mutation vote-twice -o counterexample.ndjson
        raft-trace explore --serve
        raft-trace explore --model tutorial-replication --concurrent 2 \\
          --heartbeat-rounds 0 --no-crashes

      The search is breadth-first, so it finds a shortest counterexample. The last example finds a violation in \
      FizzBee's Raft tutorial, whose invariants hold with one action at a time but not with two. With --mutation, the \
      default bounds are those that expose the mutation.

      With -o -, the counterexample goes to standard output and the report to standard error. With --serve, the address \
      may name a run after its #, as in #mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver.n1.n2,deliver-all.

      Exit status: 0 if no invariant is violated within the bounds, 1 if one is.
      """)

  static let commonOptions = [
    "--serve", "--output", "--servers", "--terms", "--log-length", "--mutation", "--max-states", "--only",
    "--graph",
  ]

  enum Model: String, CaseIterable, ExpressibleByArgument {
    case raft
    case tutorialFirstElection = "tutorial-first-election"
    case tutorialElection = "tutorial-election"
    case tutorialReplication = "tutorial-replication"

    /// The tutorial's specification, nil for Raft.
    var specification: TutorialSpecification? {
      switch self {
      case .raft: nil
      case .tutorialFirstElection: .firstElection
      case .tutorialElection: .election
      case .tutorialReplication: .replication
      }
    }
  }

  @Option(
    help: "The model to explore: Raft, or a specification from FizzBee's tutorial with the tutorial's bounds."
  )
  var model = Model.raft

  @OptionGroup(title: "Model") var arguments: ModelArguments
  @OptionGroup(title: "Bounds") var bounds: BoundArguments
  @OptionGroup(title: "Bounds of the tutorial models") var tutorial: TutorialArguments
  @OptionGroup(title: "Stepping by hand") var whiteboard: ServeArguments

  @Option(
    help: ArgumentHelp("Check only this invariant. May be repeated.", valueName: "invariant"),
    completion: .names(propertyNames))
  var only: [String] = []

  @Flag(help: "Continue after the first violation, to find other violated invariants.")
  var keepGoing = false

  @Flag(help: "List every invariant and every \"sometimes\" condition with its result.")
  var details = false

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "Write the shortest counterexample to this file. Use - for standard output.", valueName: "file"),
    completion: .file())
  var counterexample: String?

  @Option(
    help: ArgumentHelp(
      "Draw the states and the path to a violation. The extension selects the format: .svg, .png, .pdf or .dot.",
      valueName: "file"), completion: .file())
  var graph: String?

  @OptionGroup(title: "State graph") var layout: LayoutOptions

  @Flag(help: "Disable symmetry reduction, which merges states that differ only in server names.")
  var noSymmetry = false

  @Option(help: ArgumentHelp("Number of threads. (default: one per processor)", valueName: "count"))
  var jobs: Int?

  @Flag(help: "Print progress to standard error even if it is not a terminal.")
  var progress = false

  @OptionGroup var colour: ColourOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    try require("--jobs", jobs, in: 1...256)
    if graph == nil, layout.fold != nil { throw ValidationError("--fold needs --graph.") }
    _ = try graphFile
    try validateTutorial()
    try validateServe()
  }

  func run() throws {
    if whiteboard.serve { return try serve() }
    for path in [counterexample, graph].compactMap(\.self) {
      try overwrite.protected.requireUnprotected(path)
    }
    guard let specification = model.specification else { return try exploreRaft() }
    let tutorial = TutorialModel(
      specification, bounds: self.tutorial.bounds(of: specification),
      keepsHistory: !self.tutorial.countAsFizzbee)
    if self.tutorial.countAsFizzbee { try count(tutorial) } else { try explore(tutorial) }
  }

  private func exploreRaft() throws {
    var raft = try arguments.model(bounds: bounds.bounds(try arguments.bounds))
    raft.usesSymmetry = !noSymmetry
    let options = raft.rules.options
    try explore(
      raft, named: arguments.words(raft), bounds.words(raft.bounds, options), words: ActionWords.words,
      sketch: StateSketch.init(raft:)
    ) {
      [raft] steps in
      var behavior = Behavior(initialState: raft.initialState)
      for step in steps { behavior.append(step.action, step.after) }
      return CounterexampleTrace(behavior, of: raft)
    }
  }

  /// A function that converts the steps of a counterexample to a trace.
  typealias Tracing<System: TransitionSystem> = (
    [(action: System.Action, after: System.State)]
  ) -> CounterexampleTrace

  func explore<System: TransitionSystem>(
    _ system: System, named name: String, _ bounds: [String], words: @escaping (System.Action) -> String,
    effect: ((System.Action, _ before: System.State) -> String)? = nil,
    sketch: @escaping (System.State) -> StateSketch, makeTrace: Tracing<System>
  ) throws {
    let names = try only.map { try Self.property($0, of: system) }
    let fold = try layout.fold(ofServers: sketch(system.initialState).serverNames)
    let restricted = RestrictedSystem(system) { names.isEmpty || names.contains($0.name) }
    let exploration = explore(restricted)
    var report = ExplorationReport(exploration, of: restricted, model: name, bounds: bounds, words: words)
    for (i, property) in exploration.properties.enumerated() {
      guard let effect, let path = property.counterexample else { continue }
      let states = [path.initialState] + path.steps.map(\.after)
      report.properties[i].counterexample?.steps = zip(path.steps, states).map { effect($0.action, $1) }
    }
    let shortest = exploration.broken.compactMap(\.counterexample).min { $0.steps.count < $1.steps.count }
    var output: CounterexampleOutput?
    if let shortest, let counterexample {
      output = CounterexampleOutput(path: counterexample, trace: makeTrace(shortest.steps))
    }
    try output?.write(producer: "raft-trace explore", protecting: overwrite.protected)
    if let graph, let file = try graphFile {
      let space = StateSpaceGraph(
        restricted, report: report, counterexample: shortest, depthMaximum: self.bounds.depth, sketch: sketch,
        words: words)
      let drawn = try file.graph(layout) {
        space.drawing(fold: fold, nodeMaximum: layout.maxNodes, budget: $0)
      }
      try drawn.write(to: graph, protecting: overwrite.protected)
    }
    let stream = CounterexampleOutput.reportStream(beside: counterexample)
    let options = colour.textOptions(isDetailed: details, on: stream)
    var text = ExplorationText(report, next: output?.nextCommands ?? [], options: options)
    text.note = output.flatMap { CounterexampleNote($0.trace) }
    try Console.write(text.text, to: stream)
    if let counterexample, counterexample != "-", shortest == nil {
      Console.say(
        "raft-trace: \(ReadingError.escape(counterexample)) was not written, because no violation was found")
    }
    if shortest != nil { throw ExitStatus.violates.code }
  }

  private func explore<System: TransitionSystem>(_ system: System) -> Exploration<System> {
    var explorer = Explorer(system)
    explorer.workerCount = jobs ?? Platform.processorCount
    explorer.depthMaximum = bounds.depth
    explorer.distinctMaximum = bounds.states
    explorer.findsAllBreaks = keepGoing
    let line = ProgressLine(isWanted: progress)
    defer { line.end() }
    return explorer.run { progress in
      line.show(progress)
      return true
    }
  }

  private var graphFile: PictureFile? {
    get throws {
      guard let graph else { return nil }
      if let file = PictureFile(path: graph), !file.isMermaid, file != .html { return file }
      throw ValidationError("'\(graph)' must end in .svg, .png, .pdf or .dot.")
    }
  }

  /// The properties of all models.
  private static var propertyNames: [String] {
    let raft = RaftModel(rules: Raft(options: ModelOptions(ModelFeature.allCases)), serverCount: 3)
    let tutorials = Model.allCases.compactMap(\.specification).flatMap { TutorialModel($0).properties }
    return (raft.properties + tutorials).map(\.name)
  }

  private static func property(_ name: String, of system: some TransitionSystem) throws -> String {
    let known = system.properties.map(\.name)
    if let match = known.first(where: { $0.lowercased() == name.lowercased() }) { return match }
    throw ValidationError("Unknown invariant '\(name)'. Valid names: \(known.joined(separator: ", ")).")
  }
}
