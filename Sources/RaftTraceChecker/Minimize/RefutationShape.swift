import TraceFormat

/// How a line departs from the closest matching action, whatever its servers, terms and indices are.
///
/// Two bugs may fail one requirement: a leader that sends its entries with another term, and one that sends entries that it
/// does not have.
struct RefutationShape: Hashable {
  private enum Difference {
    case lowerTerm, higherTerm, lowerIndex, higherIndex, missingEntry, other
  }

  private var rule: Rule?
  private var difference: Difference
  /// The type of the message that the line sends, or else of the last one received; nil if messages are not compared.
  private var message: MessageType?
  /// Whether that received message had a lower term than its receiver.
  private var isOutdated = false

  /// - Parameter comparesMessages: whether the trace shows the messages that servers receive.
  init(_ refutation: Finding, comparesMessages: Bool) {
    rule = refutation.rule
    difference = Self.difference(in: refutation)
    guard comparesMessages else { return }
    if case .sent(let sent) = refutation.shown {
      message = sent.body.type
    } else if let received = refutation.causes.lazy.compactMap(\.received).first {
      message = received.body.type
      let terms = refutation.causes.compactMap(\.statement.ownTerm)
      if let own = terms.max(), let term = received.term.value { isOutdated = term < own }
    }
  }

  /// Whether a trace may need its volatile state to show this.
  var needsVolatileState: Bool { rule?.needsVolatileState ?? false }

  private static func difference(in refutation: Finding) -> Difference {
    switch (refutation.expected, refutation.found) {
    case (.term(let expected), .term(let found)): found < expected ? .lowerTerm : .higherTerm
    case (.index(let expected), .index(let found)): found < expected ? .lowerIndex : .higherIndex
    case (.position(let expected), .position(let found)):
      if expected.index == found.index {
        found.term < expected.term ? .lowerTerm : .higherTerm
      } else {
        found.index < expected.index ? .lowerIndex : .higherIndex
      }
    case (.position, .index), (.index, .position): .missingEntry
    default: .other
    }
  }
}

extension CheckReport {
  /// How the first line that shows a violation departs from Raft; nil if the replay does not reject that line.
  func shape(of target: ViolationTarget, comparesMessages: Bool) -> RefutationShape? {
    let first = target.findings(in: self).first.flatMap(refutation)
    return first.map { RefutationShape($0, comparesMessages: comparesMessages) }
  }
}

extension Witness {
  /// The message that the line reports as received.
  fileprivate var received: Message? {
    if case .received(let message) = statement { message } else { nil }
  }
}
