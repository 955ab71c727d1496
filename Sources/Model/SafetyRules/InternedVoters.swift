package import TraceEvents

/// The voters of any configuration that a server may be using, by the numbers of a trace, so that a count allocates nothing.
package struct InternedVoters: QuorumSystem {
  private let configurations: [ConfigurationID]
  private let symbols: TraceSymbols

  package init(_ configurations: [ConfigurationID], _ symbols: TraceSymbols) {
    self.configurations = configurations
    self.symbols = symbols
  }

  package func isQuorum(_ agrees: (ServerID) -> Bool) -> Bool {
    QuorumCount(in: configurations, symbols, by: agrees) == .reached
  }

  package func shortfall(_ mayAgree: (ServerID) -> Bool) -> (voters: [ServerID], count: Int)? {
    QuorumCount(in: configurations, symbols, by: mayAgree).votersWithoutMajority.map { ($0, $0.count) }
  }
}
