import TraceEvents

/// A call of another process's function, or its return, in a specification that has no network.
struct SpecCall: Sendable {
  var caller: String
  var callee: String
  var function: String
  /// The arguments or the results by name; a result may have an empty name.
  var values: [SpecValue.Pair]
  var isReturn: Bool
  /// The number that a call shares with its return.
  var number: UInt64 = 0

  var sender: String { isReturn ? callee : caller }
  var receiver: String { isReturn ? caller : callee }
}

extension SpecVocabulary {
  private static let functionAffixes = ["handler", "handle", "on", "receive", "recv", "process", "rpc"]
  private static let argumentAffixes = [
    "candidate", "cand", "leader", "sender", "request", "req", "arg", "msg",
  ]

  /// The message that a function such as `RequestVote` or `handle_append_entries` receives.
  func messageType(ofFunction name: String) -> MessageType? {
    SpecWord(name).stems(without: Self.functionAffixes).lazy.compactMap(messageType).first
  }

  /// The field that an argument such as `term` or `candidateLastLogIndex` holds.
  func messageField(ofArgument name: String) -> MessageFieldChoice.Sense? {
    SpecWord(name).stems(without: Self.argumentAffixes).lazy.compactMap(messageField).first
  }
}
