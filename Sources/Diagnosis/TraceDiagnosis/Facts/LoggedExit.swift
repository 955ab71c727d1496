package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// The line in which systemd or the kernel says how a server's process ended.
package struct LoggedExit: Fact {
  package let exit: ProcessExit
  package let party: Party
  package var lines: [SourcePosition]

  init(_ exit: ProcessExit, of party: Party) {
    self.exit = exit
    self.party = party
    lines = [exit.position]
  }

  package var subject: ServerID? { party.server }
}
