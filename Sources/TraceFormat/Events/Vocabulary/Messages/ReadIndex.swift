/// Asks the leader for an index at which a read is linearizable.
///
/// Dissertation §6.4.
package struct ReadIndexRequest: Hashable, Sendable, BitwiseCopyable {
  /// Identifies the read.
  package var context: Observed<PayloadHash>

  package init(context: Observed<PayloadHash> = .unknown) { self.context = context }
}

/// The leader's answer: the read may be served once this index is applied.
///
/// Dissertation §6.4.
package struct ReadIndexResponse: Hashable, Sendable, BitwiseCopyable {
  package var context: Observed<PayloadHash>
  package var readIndex: Observed<LogIndex>

  package init(context: Observed<PayloadHash> = .unknown, readIndex: Observed<LogIndex> = .unknown) {
    self.context = context
    self.readIndex = readIndex
  }
}
