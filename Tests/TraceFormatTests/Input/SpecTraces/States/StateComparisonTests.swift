import RaftTraceTestSupport
import Testing

@testable import SpecTraces
@testable import TraceFormat

@Suite("The differences of a step lead from one state to the next")
struct StateComparisonTests {
  /// A value that is known only from the texts in differences; a sequence is a function from its positions.
  private indirect enum Shown: Equatable {
    case word(String)
    case set([Shown])
    case function([(key: Shown, value: Shown)])

    var text: String {
      switch self {
      case .word(let word): word
      case .set(let elements): "{\(elements.map(\.text).sorted())}"
      case .function(let pairs): "[\(pairs.map { "\($0.key.text):\($0.value.text)" }.sorted())]"
      }
    }

    static func == (a: Self, b: Self) -> Bool { a.text == b.text }

    init(_ text: String) {
      var tokens = text.matches(of: #/<<|>>|[-\w]+|[^\s,]/#).map { String($0.output) }[...]
      self.init(&tokens)
    }

    private init(_ tokens: inout ArraySlice<String>) {
      let first = tokens.removeFirst()
      guard let end = ["{": "}", "<<": ">>", "[": "]"][first] else {
        self = .word(first)
        return
      }
      var parts: [Shown] = []
      while tokens.first != end {
        if tokens.first == ":" { tokens.removeFirst() }
        parts.append(Shown(&tokens))
      }
      tokens.removeFirst()
      switch first {
      case "{": self = .set(parts)
      case "<<": self = Self.sequence(parts)
      default: self = .function(stride(from: 0, to: parts.count, by: 2).map { (parts[$0], parts[$0 + 1]) })
      }
    }

    private static func sequence(_ elements: [Shown]) -> Shown {
      .function(elements.enumerated().map { (.word("\($0 + 1)"), $1) })
    }

    func applying(_ difference: StateDifference, along path: ArraySlice<String>) -> Shown {
      let old = difference.old.map(Shown.init)
      let new = difference.new.map(Shown.init)
      if let selector = path.first {
        let key = Shown(
          selector.hasPrefix("[")
            ? String(selector.dropFirst().dropLast()) : String(selector.trimmingPrefix(".")))
        if path.count == 1, difference.kind == .value { return replacing(key, old, with: new) }
        return replacing(key, self[key], with: self[key]?.applying(difference, along: path.dropFirst()))
      }
      if difference.kind == .copies { return replacing(Shown(difference.key ?? ""), old, with: new) }
      switch self {
      case .set(let elements):
        #expect(old.map(elements.contains) ?? !elements.contains(new ?? self))
        return .set(elements.filter { $0 != old } + (new.map { [$0] } ?? []))
      case .function(let pairs):
        var elements = pairs.sorted { Int($0.key.text) ?? 0 < Int($1.key.text) ?? 0 }.map(\.value)
        let place = (Int(difference.key ?? "") ?? 0) - 1
        if let new { elements.insert(new, at: place) } else { #expect(elements.remove(at: place) == old) }
        return Self.sequence(elements)
      case .word: return .word("not a collection")
      }
    }

    private subscript(key: Shown) -> Shown? {
      if case .function(let pairs) = self { pairs.first { $0.key == key }?.value } else { nil }
    }

    private func replacing(_ key: Shown, _ old: Shown?, with new: Shown?) -> Shown {
      guard case .function(let pairs) = self else { return .word("not a function") }
      #expect(self[key] == old)
      return .function(pairs.filter { $0.key != key } + (new.map { [(key, $0)] } ?? []))
    }
  }

  private func behavior(_ text: String) throws -> CheckedBehavior {
    try #require(StateFixtures.read(text).behaviors.values.first)
  }

  private func expectDifferencesRebuild(_ states: [SpecState], _ syntax: StateSyntax) throws {
    let read = try behavior(syntax.text(states)).states
    #expect(read.count == states.count)
    var shown = Shown.function([])
    for (state, step) in zip(states, read) {
      for difference in step.differences { shown = shown.applying(difference, along: difference.path[...]) }
      let expected = state.variables.map { (key: Shown.word($0.key), value: Shown($0.value.shownText)) }
      try #require(shown == .function(expected), "state \(step.number)")
    }
  }

  private func value(depth: Int, like old: SpecValue?, _ random: inout SeededRandom) -> SpecValue {
    func some(_ olds: [SpecValue]) -> [SpecValue] {
      var values = olds.filter { _ in Int.random(in: 0..<5, using: &random) > 0 }.map {
        Bool.random(using: &random) ? $0 : value(depth: depth - 1, like: $0, &random)
      }
      for _ in 0..<Int.random(in: 0...2, using: &random) where values.count < 5 {
        values.insert(
          value(depth: depth - 1, like: nil, &random), at: Int.random(in: 0...values.count, using: &random))
      }
      return values
    }
    func distinct(_ values: [SpecValue]) -> [SpecValue] {
      var seen: Set<String> = []
      return values.filter { seen.insert(Shown($0.shownText).text).inserted }
    }
    let kept = Int.random(in: 0..<8, using: &random) > 0 ? old : nil
    let shapes: [SpecValue] = [.integer(0), .set([]), .sequence([]), .function([])]
    switch depth == 0 ? .integer(0) : kept ?? shapes.randomElement(using: &random) ?? .null {
    case .set(let values): return .set(distinct(some(values)))
    case .sequence(let values): return .sequence(some(values))
    case .function(let pairs):
      let message = SpecValue.function([.init(.text("kind"), .text("ask"))])
      let keys =
        [["s1", "s2", "s3"], ["left", "right"]].map { $0.map(SpecValue.text) } + [[message, .integer(7)]]
      let domain =
        keys.first { $0.contains(pairs.first?.key ?? .null) } ?? keys.randomElement(using: &random) ?? []
      let pairs = zip(domain, some(pairs.map(\.value))).map { SpecValue.Pair($0, $1) }
      return pairs.isEmpty ? .sequence([]) : .function(pairs)
    default:
      return [.integer(1), .integer(-2), .text("idle"), .boolean(true)].randomElement(using: &random) ?? .null
    }
  }

  @Test(.long, arguments: TestScale.sample([StateSyntax.tlc, .itf]))
  func ofRandomValues(syntax: StateSyntax) throws {
    for seed in 1...10 as ClosedRange<UInt64> {
      var random = SeededRandom(seed: seed)
      var variables = [String: SpecValue]()
      let states = (1...25).map { _ in
        for name in ["alpha", "beta"] { variables[name] = value(depth: 3, like: variables[name], &random) }
        return SpecState(variables: variables, position: SourcePosition(file: FileID(0), line: 1))
      }
      try expectDifferencesRebuild(states, syntax)
    }
  }

  @Test func ofRaftTLA() throws {
    var walk = RaftTLAWalk(serverCount: 3, seed: 5, namesActions: true)
    try expectDifferencesRebuild(walk.states(steps: 60), .tlc)
  }

  @Test(arguments: [
    ("(s1 :> [learners |-> {}])", "(s1 :> [learners |-> {s2}])", ["x[s1].learners nil s2"]),
    ("{[aa |-> 1, bb |-> {1, 2}]}", "{[bb |-> {2, 1}, aa |-> 1]}", []),
    ("<<0, 1, 0>>", "<<1, 0, 0>>", ["x[1] 0 1", "x[2] 1 0"]),
    ("<<[id |-> 1], [id |-> 2]>>", "<<[id |-> 2], [id |-> 3]>>", ["x [id: 1] nil", "x nil [id: 3]"]),
    (
      "99999999999999999999998", "-99999999999999999999999",
      ["x 99999999999999999999998 -99999999999999999999999"]
    ),
  ])
  func onlyTheLeavesThatChange(old: String, new: String, expected: [String]) throws {
    let text = "State 1: <Initial predicate>\n/\\ x = \(old)\n\nState 2: <Next>\n/\\ x = \(new)\n"
    let differences = try behavior(text).states[1].differences
    #expect(differences.map { "\($0.path.joined()) \($0.old ?? "nil") \($0.new ?? "nil")" } == expected)
  }
}
