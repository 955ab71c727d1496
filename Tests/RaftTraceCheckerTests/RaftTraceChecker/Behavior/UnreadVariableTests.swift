import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Nothing is proven from what was not read")
struct UnreadVariableTests {
  enum Disguise: CaseIterable {
    case renamed, wrapped, wrappedForEachServer, otherWords, hidden

    func apply(to name: String, in state: inout SpecState) {
      guard let value = state.variables.removeValue(forKey: name) else { return }
      func wrap(_ value: SpecValue) -> SpecValue { .function([.init(.text("inner"), value)]) }
      func eachServer(_ change: (SpecValue) -> SpecValue) -> SpecValue {
        if case .function(let pairs) = value {
          .function(pairs.map { .init($0.key, change($0.value)) })
        } else {
          value
        }
      }
      switch self {
      case .renamed: state.variables["zork"] = value
      case .wrapped: state.variables[name] = wrap(value)
      case .wrappedForEachServer: state.variables[name] = eachServer(wrap)
      case .otherWords:
        state.variables[name] = eachServer {
          if case .text(let word) = $0 { .text(String(word.reversed())) } else { $0 }
        }
      case .hidden: break
      }
    }
  }

  /// A correct behavior with an election; odd seeds have raft.tla's steps, and even ones those of our model.
  private func states(seed: UInt64) throws -> [SpecState] {
    for attempt in 0..<50 as Range<UInt64> {
      var states: [SpecState]
      if seed % 2 == 1 {
        var walk = RaftTLAWalk(serverCount: 3, seed: seed + 100 * attempt, namesActions: true)
        states = walk.states(steps: 70)
      } else {
        var random = SeededRandom(seed: seed + 100 * attempt)
        let model = RaftModel.random(using: &random)
        var walk = WeightedWalk(model, seed: seed)
        var behavior = Behavior(initialState: model.initialState)
        while behavior.steps.count < 50, let step = walk.next() { behavior.append(step.action, step.after) }
        states = ModelStates(serverCount: model.initialState.serverCount).states(behavior)
      }
      let report = try check(StateSyntax.tlc.text(states))
      if report.verdict == .conforms,
        report.properties.contains(where: { $0.kind == .logMatching && $0.status == .held })
      {
        return states
      }
    }
    Issue.record("no walk has an entry")
    return []
  }

  private func check(_ text: String) throws -> CheckReport {
    try TraceChecker.check(sources: [ByteSource(bytes: Array(text.utf8), name: "behavior")]).report
  }

  @Test(.long, arguments: 1...2 as ClosedRange<UInt64>, Disguise.allCases)
  func aDisguisedVariableRaisesNoAlarm(seed: UInt64, disguise: Disguise) throws {
    let states = try states(seed: seed)
    for name in try #require(states.first).variables.keys.sorted() {
      // A specification without any variable for membership is taken to have all servers as members.
      if disguise == .hidden, name == "config" { continue }
      var disguised = states
      for i in disguised.indices { disguise.apply(to: name, in: &disguised[i]) }
      #expect(try check(StateSyntax.tlc.text(disguised)).verdict != .violates, "\(name)")
    }
  }

  @Test(.long, arguments: TestScale.sample(1...4 as ClosedRange<UInt64>))
  func statesThatAreLeftOutRaiseNoAlarm(seed: UInt64) throws {
    let states = try states(seed: seed)
    let tlc = StateSyntax.tlc.text(states).split(separator: "\nState ").map(String.init)
    let itf = StateSyntax.itf.text(states).split(separator: ##"{"#meta":{"index""##).map(String.init)
    var random = SeededRandom(seed: seed)
    for _ in 0..<6 {
      // The first piece is the file's head, and the last has its end.
      let first = Int.random(in: 1..<states.count, using: &random)
      let gap = first..<min(first + Int.random(in: 1...20, using: &random), states.count)
      for (pieces, separator) in [(tlc, "\nState "), (itf, ##"{"#meta":{"index""##)] {
        let text = (pieces[..<gap.lowerBound] + pieces[gap.upperBound...]).joined(separator: separator)
        let result = try TraceChecker.check(sources: [ByteSource(bytes: Array(text.utf8), name: "behavior")])
        #expect(result.verdict != .violates, "without \(gap)")
        #expect(result.report.recording.behaviors.values.first?.states.count(where: \.followsGap) == 1)
      }
    }
  }
}
