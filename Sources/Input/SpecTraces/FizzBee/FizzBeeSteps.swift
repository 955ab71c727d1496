/// Joins FizzBee's statements into the Raft steps that they belong to.
///
/// FizzBee yields after each statement, but incrementing the term in one statement and recording the vote in the next is one Raft
/// step. Statements are joined if the same thread changes the same server in the same call, nothing else changes between them,
/// and no field changes twice, so that no intermediate value is lost.
///
/// States that equal the previous one are dropped, unless their link has one of Raft's calls or returns.
struct FizzBeeSteps {
  private struct Step {
    var link: FizzBeeLink
    /// The server that changes; nil unless there is exactly one.
    var server: String?
    var fields: Set<String>
  }

  private var latest: FizzBeeLink?
  /// The step that further links may still extend.
  private var pending: Step?
  /// Whether a call or a return lies between the pending step and the next link.
  private var callIsBetween = false
  private var threads = FizzBeeThreads()
  private let vocabulary: SpecVocabulary

  init(_ vocabulary: SpecVocabulary) { self.vocabulary = vocabulary }

  /// Takes a link and returns the step that it ends, if any.
  mutating func add(_ link: FizzBeeLink) -> FizzBeeLink? {
    var link = link
    link.number = (latest?.number ?? 0) + 1
    threads.follow(&link)
    let before = latest?.state
    latest = link
    callIsBetween = callIsBetween || link.crossesCall
    guard let before else {
      pending = Step(link: link, server: nil, fields: [])
      return nil
    }
    var step = Self.step(link, from: before)
    step.link.function = Self.function(of: step)
    guard !step.fields.isEmpty || link.crashesRole || link.calls.contains(where: isMessage) else {
      return nil
    }
    defer { callIsBetween = false }
    if let first = pending, !callIsBetween, Self.continues(first, step) {
      pending?.link.state = link.state
      pending?.link.position = link.position
      pending?.link.number = link.number
      pending?.link.thread = link.thread ?? first.link.thread
      pending?.fields.formUnion(step.fields)
      return nil
    }
    defer { pending = step }
    return pending?.link
  }

  /// The last step.
  mutating func finish() -> FizzBeeLink? {
    defer { pending = nil }
    return pending?.link
  }

  private func isMessage(_ call: SpecCall) -> Bool {
    call.caller != call.callee && vocabulary.messageType(ofFunction: call.function) != nil
  }

  /// The function that makes a step's changes or is called in it; nil if the action changes its own server.
  private static func function(of step: Step) -> String? {
    let link = step.link
    guard link.origin != nil else { return nil }
    guard let server = step.server else { return step.fields.isEmpty ? link.calls.last?.function : nil }
    guard link.origin?.hasPrefix(server + ".") == false else { return nil }
    let call = link.calls.last { $0.callee == server } ?? link.runningCall
    return link.calls.count > 1 ? call?.function : link.function ?? call?.function
  }

  private static func step(_ link: FizzBeeLink, from before: FizzBeeState) -> Step {
    var servers: Set<String> = []
    var fields: Set<String> = []
    for role in link.state.roles {
      let earlier = before.roles.first { $0.reference == role.reference }
      for field in role.fields where earlier?[field.name] != field.value {
        servers.insert(role.reference)
        fields.insert(field.name)
      }
    }
    let globalsDiffer = before.globals != link.state.globals
    if fields.isEmpty, globalsDiffer || before.roles.count != link.state.roles.count {
      return Step(link: link, server: nil, fields: ["globals"])
    }
    return Step(link: link, server: servers.count == 1 ? servers.first : nil, fields: fields)
  }

  private static func continues(_ first: Step, _ second: Step) -> Bool {
    guard let server = first.server, server == second.server, first.fields.isDisjoint(with: second.fields),
      !second.link.beginsAction, !first.link.crashesRole, !second.link.crashesRole
    else { return false }
    guard let thread = second.link.thread else { return false }
    return first.link.thread == thread || first.link.thread == nil && first.link.beginsAction
  }
}
