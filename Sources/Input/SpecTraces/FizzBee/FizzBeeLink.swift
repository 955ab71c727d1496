import TraceEvents

/// One link (FizzBee's term for a transition) of a counterexample, with the state that it leads to.
struct FizzBeeLink {
  /// `Init`, `Node#0.ElectionTimeout`, `thread-0`, `For:role Node#1 (…)`, `Any:x=1`, `crash-role Node#2`, `crash`, `stutter`.
  var name: String
  /// Whether an action begins here; console output shows this only in the name.
  var beginsAction: Bool
  /// Whether a function of another role is called here, or returns.
  var crossesCall = false
  /// The calls and returns in their order; console output has none.
  var calls: [SpecCall] = []
  /// The call of another role that the thread is in after the link.
  var runningCall: SpecCall?
  /// The number by which `thread-0` names the thread; a later thread may reuse it.
  var slot: Int64?
  /// The thread that moved, if known.
  var thread: String?
  /// The function that the thread was in or calls, if it is known and is not the thread's action.
  var function: String?
  /// The action that the link begins or continues, such as `Node#0.ElectionTimeout`, if known.
  var origin: String?
  /// The place in the path, from 1.
  var number = 0
  var state: FizzBeeState
  /// Where the state begins in its file.
  var position: SourcePosition

  init(
    name: String, state: FizzBeeState, position: SourcePosition, isAction: Bool = false, thread: String? = nil
  ) {
    self.name = name
    self.state = state
    self.position = position
    self.thread = thread
    beginsAction = isAction || Self.isAction(name)
  }

  /// Finds `function` in the threads before the link, or in its labels, such as `RequestVote.call`.
  mutating func findFunction(in threads: [FizzBeeThread], labels: [String]) {
    let frame = threads.first { String($0.id) == thread }?.stack.dropFirst().last?.prefix { $0 != " " }
    let call = labels.first { $0.hasSuffix(".call") }?.dropLast(".call".count)
    function = (frame ?? call)?.split(separator: ".").last.map(String.init)
  }

  /// Whether the link is a choice within the statement that the previous link began.
  var isChoice: Bool { name.hasPrefix("For:") || name.hasPrefix("Any:") }

  var resumesThread: Bool { name.hasPrefix("thread-") }

  /// The step's name in reports: `ElectionTimeout`, or `ElectionTimeout › RequestVote` within a call.
  ///
  /// Console output does not show which action a thread belongs to.
  var title: String {
    let ownAction = origin?.split(separator: ".").last.map(String.init)
    let parts = [ownAction, function].compactMap(\.self)
    guard parts.isEmpty else { return parts.joined(separator: " › ") }
    return isChoice || resumesThread ? "step" : action
  }

  var crashesRole: Bool { name.hasPrefix("crash-role") }

  /// The name of the step as a Raft action.
  ///
  /// The end of a thread is not a crash of its server, and the values after `For:` and `Any:` are not part of an action's name.
  var action: String {
    if name == "crash" { return "end of a thread" }
    if name.hasPrefix("For:") { return "For" }
    if name.hasPrefix("Any:") { return "Any" }
    return name
  }

  /// Whether the name is a role's instance with one of its actions.
  private static func isAction(_ name: String) -> Bool {
    guard !name.hasPrefix("For:"), !name.hasPrefix("Any:"), !name.contains(" "),
      let mark = name.firstIndex(of: "#"), let dot = name.firstIndex(of: ".")
    else { return false }
    return mark < dot
  }
}
