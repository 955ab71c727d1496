import TraceCore

/// The part of a `ShownState` that membership changes affect: the configuration, and whether the server was removed.
///
/// Raft §6.
struct ShownMembership: Sendable, BitwiseCopyable {
  private(set) var configuration: Observed<ConfigurationID> = .unknown
  private(set) var isRemoved = false
  /// Whether a configuration of this process listed the server.
  ///
  /// A joining server first sees configurations without itself.
  private var wasListed = false

  @inline(__always)
  mutating func use(_ id: ConfigurationID, as server: ServerID, _ symbols: TraceSymbols?) {
    if configuration != .known(id) { change(to: id, as: server, symbols) }
  }

  private mutating func change(to id: ConfigurationID, as server: ServerID, _ symbols: TraceSymbols?) {
    configuration = .known(id)
    guard let symbols else { return }
    let (lists, own) = (symbols[id], symbols.canonical(server))
    let members = lists.voters + lists.outgoingVoters + lists.learners
    guard !members.isEmpty else { return }
    let isListed = members.contains { symbols.canonical($0) == own }
    isRemoved = !isListed && (wasListed || isRemoved)
    wasListed = wasListed || isListed
  }

  /// Takes a line that names one added or removed member.
  ///
  /// A report with a log index shows only a request, which may have been rejected.
  mutating func take(_ report: TroubleReport, as server: ServerID, _ symbols: TraceSymbols?) {
    guard let symbols, !report.index.isKnown,
      symbols.canonical(report.peer.value ?? server) == symbols.canonical(server)
    else { return }
    isRemoved = report.trouble == .memberRemoved
  }
}
