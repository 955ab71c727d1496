package import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// A client's name with the word "client", which is not repeated if the name begins with it.
  package func client(_ name: NameID) -> String {
    let text = phrase(name)
    return text.hasPrefix("client") ? text : "client \(text)"
  }

  /// Describes a call, with the client as the subject.
  package func asks(_ operation: ClientOperation) -> String {
    let client = self.client(operation.client)
    return switch operation.action.value {
    case .read: "\(client) asks to read \(object(operation))"
    case .write: "\(client) asks to write \(value(operation)) to \(object(operation))"
    case .compareAndSwap: "\(client) asks to swap \(swapped(operation))"
    case nil where operation.isAppend: "\(client) asks to append \(value(operation)) to \(object(operation))"
    case nil: "\(client) sends a request"
    }
  }

  /// Describes a return, with the client as the subject.
  package func isAnswered(_ operation: ClientOperation) -> String {
    let client = self.client(operation.client)
    let place = operation.index.value.map { " at index \($0)" } ?? ""
    let outcome = operation.outcome == .known(.failed) ? "fails" : "is acknowledged" + place
    return switch operation.action.value {
    case .read: "\(client) reads \(value(operation)) from \(object(operation))" + place
    case .write: "\(client)'s write of \(value(operation)) to \(object(operation)) \(outcome)"
    case .compareAndSwap: "\(client)'s swap of \(swapped(operation)) \(outcome)"
    case nil where operation.isAppend:
      "\(client)'s append of \(value(operation)) to \(object(operation)) \(outcome)"
    case nil: "\(client) gets a response" + place
    }
  }

  /// What the read that breaks linearizability returned, and what it could have returned; nil if that is not known.
  package func alternatives(to violation: Finding) -> String? {
    guard let choice = violation.readChoice else { return nil }
    let values = choice.possible.map { value($0) }
    let scope = choice.isComplete ? "only " : "for example "
    return "The read of \(client(choice.read.client)) returned \(value(choice.read)). "
      + "It could have returned \(scope)\(Numerals.list(values.uniqued, "or"))."
  }

  /// A name from a client's history, safe to print.
  package func phrase(_ name: NameID) -> String { VisibleText.name(symbols[name]) }

  private func object(_ operation: ClientOperation) -> String {
    operation.key.value.map { phrase($0) } ?? "the register"
  }

  private func swapped(_ operation: ClientOperation) -> String {
    guard let expected = operation.expected.value else {
      return "\(value(operation)) into \(object(operation))"
    }
    return "\(value(expected)) for \(value(operation)) in \(object(operation))"
  }

  /// The value that a client wrote or read, as the trace gave it; nil if its text is not known.
  func text(ofValueIn operation: ClientOperation) -> String? {
    operation.value.value.flatMap { text(of: $0) } ?? operation.shownValue.value.map { phrase($0) }
  }

  private func value(_ operation: ClientOperation) -> String {
    text(ofValueIn: operation) ?? operation.value.value.map { value($0) } ?? "a value"
  }

  private func value(_ value: PayloadHash) -> String {
    value == .absent ? "nothing" : text(of: value) ?? "a value of hash \(value)"
  }
}
