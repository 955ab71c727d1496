import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A failing case passes on correct Raft, and fails on the faulty one")
struct FailingCaseTests {
  /// What the cases of some runs achieve.
  private struct Tally {
    var detected: Set<String> = []
    var withCase: Set<String> = []
    var caseCount = 0
    var failingCount = 0
  }

  @Test("The shortest run of each bug", .long, arguments: TestScale.sample(RecordedRun.Form.allCases))
  func shortestRuns(form: RecordedRun.Form) throws {
    var tally = Tally()
    for mutation in MutationCatalogue.all {
      for known in TestScale.sample(try mutation.counterexamples().counterexamples) {
        try examine(Scenario(known.lines, in: mutation.model).steps, of: mutation, as: form, &tally)
      }
    }
    expectMostBugsFail(tally, form)
  }

  @Test("Random runs of each bug", .long, arguments: RecordedRun.Form.allCases, TestScale.seeds(full: 6))
  func randomRuns(form: RecordedRun.Form, seed: UInt64) {
    var tally = Tally()
    for mutation in TestScale.sample(MutationCatalogue.all, quick: 12) {
      examine(simulate(mutation, seed: seed), of: mutation, as: form, &tally)
    }
    expectMostBugsFail(tally, form)
  }

  private func expectMostBugsFail(_ tally: Tally, _ form: RecordedRun.Form) {
    #expect(
      2 * tally.withCase.count > tally.detected.count,
      "\(tally.detected.subtracting(tally.withCase).sorted())")
    #expect(2 * tally.failingCount > tally.caseCount)
  }

  /// A run up to the first step that correct Raft does not take, and some steps more; none if it has no such step.
  private func simulate(_ mutation: any Mutation.Type, seed: UInt64) -> [ModelStep] {
    var model = mutation.model
    model.invariants = []
    var options = SimulationOptions()
    options.seed = seed
    options.timeout = 0.02
    options.restart = 0.01
    options.stepMaximum = 600
    var simulator = Simulator(model, options)
    var steps: [ModelStep] = []
    while let step = simulator.next() { steps.append(step) }
    let raft = Conformance(options: model.rules.options)
    let wrong = steps.firstIndex { raft.deviation(before: $0.before, $0.action, after: $0.after) != nil }
    return wrong.map { Array(steps.prefix($0 + 150)) } ?? []
  }

  private func examine(
    _ steps: [ModelStep], of mutation: any Mutation.Type, as form: RecordedRun.Form, _ tally: inout Tally
  ) {
    let run = RecordedRun(steps, of: mutation.model, as: form)
    guard let found = run.failingCase else { return }
    tally.detected.insert(mutation.name)
    guard let failing = found else { return }
    tally.withCase.insert(mutation.name)
    tally.caseCount += 1
    let fails = failing.expected.contains { self.fails($0, on: mutation) }
    if fails { tally.failingCount += 1 }
    let comment: Comment = "\(mutation.name), \(form), line \(failing.step.position.line)"
    // A probable case rests on an assumed value, which may be the one that the bug has changed earlier.
    guard failing.isCertain else { return }
    #expect(fails, comment)
    #expect(passesOnRealState(failing, run, of: mutation) != false, comment)
  }

  /// Whether the mutant's handlers have the wrong step's effect on the same "Given" and "When".
  private func fails(_ expected: ExpectedResult, on mutation: any Mutation.Type) -> Bool {
    let outcomes = expected.outcomes { options in
      var rules = mutation.init()
      let appendsNoOperation = rules.options.appendsNoOperation
      rules.options = options
      rules.options.appendsNoOperation = appendsNoOperation
      return rules
    }
    return expected.differences.flatMap(\.effects).contains { outcomes.contains(where: $0.occurs(in:)) }
  }

  /// Whether correct Raft avoids the effects from the server's real state, of which "Given" shows only a part.
  ///
  /// Nil if an input has no line. This uses neither the renumbering nor the completions of the case.
  private func passesOnRealState(_ failing: FailingCase, _ run: RecordedRun, of mutation: any Mutation.Type)
    -> Bool?
  {
    let places = failing.setting.inputs.compactMap(\.line).map(run.place(of:))
    guard places.count == failing.setting.inputs.count, let first = places.first else { return nil }
    let server = run.number(of: failing.step.server)
    var state = run.steps[first].before
    for place in places.uniqued {
      let action = run.steps[place].action
      state.network = Network()
      if let packet = action.received { state.network.send(packet) }
      try? mutation.unmutatedModel.take(action.received.map { .receive($0) } ?? action, in: &state)
    }
    let effects = failing.expected.flatMap(\.differences).flatMap(\.effects)
    return !effects.contains { occurs($0, in: state[server], reply: state.network.packets.first, run) }
  }

  private func occurs(_ effect: ActualEffect, in state: ServerState, reply: Packet?, _ run: RecordedRun)
    -> Bool
  {
    func holds(_ entry: LogEntry) -> Bool {
      entry.index <= state.log.lastIndex && entry.term.agrees(with: Observed(state.log.term(at: entry.index)))
    }
    switch effect {
    case .termAtMost(let term): return state.currentTerm <= term
    case .termAtLeast(let term): return state.currentTerm >= term
    case .role(let role): return state.role == role
    case .vote(let candidate): return state.votedFor == candidate.map(run.number(of:))
    case .grantsVote: return reply?.voteGranted == true
    case .countsVote(let voter): return state.votesGranted.contains(run.number(of: voter))
    case .accepts: return reply?.success == true
    case .rejects: return reply?.kind == .appendEntriesResponse && reply?.success == false
    case .acknowledges(let index):
      let isPositive = reply?.kind == .installSnapshotResponse || reply?.success == true
      return isPositive && reply?.matchIndex ?? .zero >= index
    case .holds(let entry): return holds(entry)
    case .lacks(let entry): return !holds(entry)
    case .commits(let entry):
      return state.commitIndex >= entry.index && (holds(entry) || entry.index > state.log.lastIndex)
    case .commitAtMost(let index): return state.commitIndex <= index
    case .appliesAgain(let index): return state.lastApplied < index
    case .matchAtLeast(let follower, let index): return state.matchIndex[run.number(of: follower)] >= index
    case .matchAtMost(let follower, let index): return state.matchIndex[run.number(of: follower)] <= index
    case .uses(let next):
      return state.membership.voters == ServerSet(next.voters.map(run.number(of:)))
        && state.membership.outgoingVoters == ServerSet(next.outgoingVoters.map(run.number(of:)))
        && state.membership.learners == ServerSet(next.learners.map(run.number(of:)))
    case .compacts(let entry): return state.log.snapshot.position.index >= entry.index && holds(entry)
    case .answersRead: return state.role == .leader && state.heartbeatRound > 0 && !state.read.isPending
    }
  }
}
