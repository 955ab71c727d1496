/// A set of servers, each in its log, in its messages or in its state machine; all three may print in their own ways.
struct CommandWriters: OptionSet, Hashable {
  let rawValue: UInt64

  private static let sortCount: UInt32 = 3
  /// Further servers share a member, which only makes an agreement count for more of them.
  private static let serverMaximum = 64 / sortCount

  var hasSeveral: Bool { rawValue.nonzeroBitCount > 1 }
}

extension CommandWriters {
  init(logOf server: ServerID) { self.init(server, sort: 0) }

  /// The writer of the entries in an event's kind.
  init(of event: TraceEvent) {
    switch event.kind {
    case .entriesAppended: self.init(logOf: event.server)
    case .applied: self.init(event.server, sort: 1)
    default: self.init(event.server, sort: 2)
    }
  }

  private init(_ server: ServerID, sort: UInt32) {
    self.init(rawValue: 1 << UInt64(UInt32(server.rawValue) % Self.serverMaximum * Self.sortCount + sort))
  }
}
