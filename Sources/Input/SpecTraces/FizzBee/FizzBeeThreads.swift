/// Follows the threads of a path: the action that began each, and its calls that have not returned.
struct FizzBeeThreads {
  private struct Thread {
    var origin: String?
    /// The innermost call is last.
    var calls: [SpecCall] = []
  }

  private var threads: [String: Thread] = [:]
  private var threadsBySlot: [Int64: String] = [:]
  private var latest = Thread()
  private var callCount: UInt64 = 0

  /// Gives a link its thread's action and running call, and numbers its calls.
  mutating func follow(_ link: inout FizzBeeLink) {
    guard link.beginsAction || link.isChoice || link.resumesThread else { return }
    // A thread that returns and calls again in a loop has the same stack before and after the link.
    if let slot = link.slot {
      if link.thread == nil, !link.beginsAction { link.thread = threadsBySlot[slot] }
      threadsBySlot[slot] = link.thread
    }
    var thread = thread(of: link)
    for index in link.calls.indices { number(&link.calls[index], in: &thread) }
    link.origin = thread.origin
    link.runningCall = thread.calls.last { $0.caller != $0.callee }
    latest = thread
    if let name = link.thread { threads[name] = thread }
  }

  private func thread(of link: FizzBeeLink) -> Thread {
    if link.isChoice { return latest }
    if link.beginsAction { return Thread(origin: link.name) }
    return link.thread.flatMap { threads[$0] } ?? Thread()
  }

  private mutating func number(_ call: inout SpecCall, in thread: inout Thread) {
    let open = thread.calls.lastIndex { $0.callee == call.callee && $0.function == call.function }
    if call.isReturn, let open {
      call.number = thread.calls[open].number
      thread.calls.removeSubrange(open...)
      return
    }
    callCount += 1
    call.number = callCount
    guard !call.isReturn else { return }
    // A function without a result may end without a return; its caller's next call shows that.
    while let last = thread.calls.last, last.callee != call.caller { thread.calls.removeLast() }
    thread.calls.append(call)
  }
}
