/// The messages that a process has received last, among which is the one that caused its next step.
struct RecentInputs {
  private enum Standing {
    case open
    /// The server has shown a lower term since, so a later message may have changed its term.
    case outlived
    case adopted
  }

  /// Handlers overlap, so the latest message need not be the one that a line follows from.
  private static let lineMaximum = 8

  private var lines: [Cited<Message>] = []
  /// The message that brought the highest term.
  private var source: (term: Term, witness: Witness, standing: Standing)?

  var last: Cited<Message>? { lines.last }

  /// The latest message, if that is a reply.
  var lastReply: Cited<Message>? { last.flatMap { $0.value.body.isResponse ? $0 : nil } }

  mutating func receive(_ line: Cited<Message>) {
    if lines.count == Self.lineMaximum { lines.removeFirst() }
    lines.append(line)
    guard let term = line.value.term.value, term >= source?.term ?? .zero else { return }
    if term != source?.term || source?.standing == .outlived { source = (term, line.receipt, .open) }
  }

  /// Takes in the term in a message or a state of the server itself.
  mutating func show(_ term: Term) {
    guard let known = source, known.standing != .adopted, term > .zero else { return }
    source?.standing = term < known.term ? .outlived : .adopted
  }

  /// The message from which the server took a term.
  func source(of term: Term) -> Witness? { source?.term == term ? source?.witness : nil }

  /// The latest AppendEntries that fits a step, or else the latest message.
  func request(fitting fits: (AppendEntriesRequest) -> Bool) -> Witness? {
    (lines.last { $0.value.body.append.map(fits) == true } ?? last)?.receipt
  }
}
