package import TraceEvents

extension UnreadElectionLines {
  /// Counts an unread text of any format if it is about an election.
  package mutating func consider(_ text: Span<UInt8>, _ cause: Cause, line: Int) {
    let lowercase = text.copied.map(\.lowercased)
    if LoggedPhrases.ofElections.contains(where: { lowercase.span.contains(phrase: $0) }) {
      add(cause, line: line)
    }
  }
}
