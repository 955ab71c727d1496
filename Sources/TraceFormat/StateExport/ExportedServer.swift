/// The values of a server's variables in raft.tla, taken from its `ShownState`; a bound counts as unknown.
struct ExportedServer {
  private var state = ShownState()
  private var entries = CarriedLog(keepsAll: true)

  var currentTerm: Observed<Term> { state.term.exact }
  /// raft.tla has no stopped servers, so one keeps the role in which it stopped.
  var role: Observed<Role> { state.lastRole }
  var votedFor: Observed<ServerID?> { state.votedFor }
  var commitIndex: Observed<LogIndex> { state.commitIndex.exact }
  /// The log, which is known only if the term of every entry is.
  var log: Observed<ShownLog> {
    state.lastLogIndex.isExact && entries.shown.isWhole ? .known(entries.shown) : .unknown
  }

  mutating func follow(_ event: TraceEvent, dialect: SourceDialect, symbols: TraceSymbols) {
    state.follow(event, with: &entries, dialect: dialect, symbols: symbols)
  }

  /// Whether any known value differs from that in an earlier state.
  func showsNews(since earlier: ExportedServer) -> Bool {
    state.showsNews(since: earlier.state) || entries.shown != earlier.entries.shown
  }
}
