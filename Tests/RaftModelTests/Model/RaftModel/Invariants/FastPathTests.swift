import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftModel

/// The explorer skips invariants, actions and unchanged parts of states.
///
/// These tests compare it with code that skips nothing, for every invariant and mutant in the catalogues.
@Suite("The explorer's shortcuts change no result")
struct FastPathTests {
  @Test(arguments: TestScale.sample(1...24 as ClosedRange<UInt64>, quick: 2))
  func raft(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var model = RaftModel.random(using: &random)
    model.bounds.termMaximum = 1 + Int(seed % 4)
    model.bounds.logLengthMaximum = Int(seed % 5)
    model.bounds.messageMaximum = 6
    model.usesSymmetry = seed % 2 == 0
    #expect(compareAlongWalk(model, seed: seed, steps: 80).isEmpty)
  }

  /// Follows the recorded counterexamples, so that every mutant reaches its faults, and then a random walk.
  @Test(arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 2))
  func mutant(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    var model = mutation.model
    model.usesSymmetry = false
    _ = compareAlongWalk(model, seed: 1, steps: 15)

    let file = CounterexampleFile(try PackageFile.text("Tests/Goldens/Counterexamples/\(name).txt"))
    let lines = try #require(file.counterexamples.map(\.lines).max { $0.count < $1.count })
    let states = try Scenario(lines, in: model).steps.map(\.before)
    model.bounds.messageMaximum = Network.capacity
    model.bounds.termMaximum = 100
    model.bounds.logLengthMaximum = ServerLog.capacity
    model.bounds.restartMaximum = 100
    model.bounds.readMaximum = 100
    #expect(!compare(model, along: states).isEmpty)
  }

  /// A server that times out also changes the next server.
  private struct Meddling: RaftRules {
    var options = ModelOptions()

    func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
      Raft(options: options).startElection(i, isTransfer: isTransfer, in: &state)
      state[ServerID((i.rawValue + 1) % 3)].currentTerm = state[i].currentTerm
    }
  }

  @Test func aChangeToAnotherServerIsSeen() {
    var model = RaftModel(rules: Meddling(), serverCount: 3)
    model.usesSymmetry = false
    #expect(compare(model, along: [model.initialState]) == ["StepsAreLocal"])
  }

  /// An election breaks this invariant, but its `concerns` name only the log.
  private enum Misdeclared: Invariant {
    static let sentence = "no server votes"
    static let reference = ""
    static let layer = InvariantLayer.accounting
    static let concerns: StepAspects = [.log]

    static func judge(before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext)
      -> Judgement
    {
      Judgement(after.allServers.allSatisfy { after[$0].votedFor == nil }, otherwise: "a server votes")
    }
  }

  @Test func theComparisonFailsIfConcernsHideAViolation() {
    var model = RaftModel(serverCount: 3)
    model.invariants.append(Misdeclared.self)
    var differences = 0
    _ = compare(model, along: [model.initialState]) { _ in differences += 1 }
    #expect(differences > 0)
  }

  @Test func aTallyChecksOnlyTheChosenProperties() throws {
    let model = RaftModel(serverCount: 3)
    let names = model.properties.map(\.name)
    let chosen = try ["VoterKnown", "TransferSafe", "TermMonotonic"].map {
      try #require(names.firstIndex(of: $0))
    }
    var after = model.initialState
    try model.take(.electionTimeout(n1), in: &after)
    var tally = PropertyTally(of: chosen)
    model.judge(before: model.initialState, .electionTimeout(n1), after: after, into: &tally)
    let decided = tally.decidedCounts.indices.filter { tally.decidedCounts[$0] > 0 }
    #expect(decided.map { names[$0] } == ["TermMonotonic", "TransferSafe"])
  }

  // MARK: The comparison

  private func compareAlongWalk(_ model: RaftModel, seed: UInt64, steps: Int) -> Set<String> {
    var walk = RandomWalk(model, seed: seed)
    return compare(model, along: [model.initialState] + walk.behavior(steps: steps).steps.map(\.after))
  }

  /// Compares all steps from the states of a run, and returns the names of the violated invariants.
  ///
  /// An invariant over states stays violated after the step that broke it, although later steps do not concern it. It is
  /// therefore compared with its unconditional judgement only until the first state from which a step violates it.
  private func compare(
    _ model: RaftModel, along states: [ClusterState], report: (Comment) -> Void = { Issue.record($0) }
  ) -> Set<String> {
    let invariants = model.invariants
    var broken: Set<Int> = []
    var bytes = StateBytes()
    var scratch = EncodingScratch()
    func encoding(_ state: ClusterState) -> [UInt8] {
      bytes.removeAll()
      model.encode(state, into: &bytes, &scratch)
      return bytes.withBytes { Array($0) }
    }

    // As in the explorer, both states are reused.
    var decoded = model.initialState
    var room = model.initialState
    for state in states {
      let written = encoding(state)
      written.withUnsafeBufferPointer {
        var reader = StateReader($0)
        model.decode(&reader, into: &decoded)
      }
      let plain = withoutCachedEncodings(decoded)
      #expect(encoding(plain) == written)

      var fast: [Outcome] = []
      model.forEachSuccessor(of: decoded, using: &room) { action, after in
        var tally = PropertyTally(of: Array(invariants.indices))
        model.judge(before: decoded, action, after: after, into: &tally)
        fast.append(
          Outcome(
            action: action, encoding: encoding(after), counts: tally.decidedCounts, violated: tally.violated))
      }

      var full: [Outcome] = []
      let brokenEarlier = broken
      model.forEachCandidate(in: plain) { action in
        var after = plain
        guard (try? model.take(action, in: &after)) != nil, model.bounds.contain(after) else { return }
        var outcome = Outcome(action: action, encoding: encoding(after))
        let context = StepContext(before: plain, action, after: after, options: model.rules.options)
        for (k, invariant) in invariants.enumerated() {
          let judgement = invariant.judge(before: plain, action, after: after, context)
          let isConcerned = !invariant.concerns.isDisjoint(with: context.aspects)
          outcome.counts.append(isConcerned && judgement != .notConcerned ? 1 : 0)
          guard case .violated = judgement, isConcerned || !brokenEarlier.contains(k) else { continue }
          outcome.violated.append(k)
          broken.insert(k)
        }
        full.append(outcome)
      }
      #expect(fast.count == full.count)
      for (fast, full) in zip(fast, full) where fast != full {
        let names = [fast, full].map { $0.violated.map { invariants[$0].name } }
        report("the shortcuts change the outcome of \(full.action); violated: \(names)")
      }
    }
    return Set(broken.map { invariants[$0].name })
  }

  private struct Outcome: Equatable {
    var action: Action
    var encoding: [UInt8]
    var counts: [Int] = []
    var violated: [Int] = []
  }

  private func withoutCachedEncodings(_ state: ClusterState) -> ClusterState {
    var copy = ClusterState(serverCount: state.serverCount, membership: .none)
    for i in state.allServers { copy[i] = state[i] }
    copy.network = state.network
    copy.history = state.history
    return copy
  }
}
