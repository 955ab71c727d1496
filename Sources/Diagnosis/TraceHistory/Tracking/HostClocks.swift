package import TraceEvents

/// How the clocks of the servers differ, by the events that several of them logged.
package struct HostClocks: Sendable {
  package struct Clock: Sendable {
    /// The server whose clock this one is related to.
    ///
    /// Servers with the same reference can be compared.
    package var reference: ServerID
    /// What to add to the server's timestamps to get those of the reference.
    package var shift: Duration
    /// Lines of this server and of another one that show the same events.
    package var lines: [SourcePosition]
    /// Whether the shift rests on one event, of which the two lines may show different occurrences.
    package var isGuess = false

    package init(reference: ServerID, shift: Duration, lines: [SourcePosition]) {
      self.reference = reference
      self.shift = shift
      self.lines = lines
    }
  }

  private let clocks: [ServerID: Clock]

  package init(_ clocks: [ServerID: Clock] = [:]) { self.clocks = clocks }

  /// Nil if no event relates the server's clock to another.
  package subscript(server: ServerID) -> Clock? { clocks[server] }

  func shift(of server: ServerID) -> Duration { clocks[server]?.shift ?? .zero }

  /// The time of a server's line on its reference clock.
  func time(of stamp: Stamp, by server: ServerID) -> WallTime? {
    stamp.time.value.map { $0 + shift(of: server) }
  }

  /// The same clocks, after names have turned out to be those of one server.
  package func renamed(_ symbols: TraceSymbols) -> HostClocks {
    let renamed = clocks.sorted { $0.key < $1.key }.map { server, clock in
      var clock = clock
      clock.reference = symbols.canonical(clock.reference)
      return (symbols.canonical(server), clock)
    }
    return HostClocks(Dictionary(renamed) { first, _ in first })
  }
}
