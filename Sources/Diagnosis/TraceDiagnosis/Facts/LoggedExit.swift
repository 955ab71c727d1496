import TraceCore

/// The line in which systemd or the kernel says how a server's process ended.
struct LoggedExit: Fact {
  let exit: ProcessExit
  let party: Party
  var lines: [SourcePosition]

  init(_ exit: ProcessExit, of party: Party) {
    (self.exit, self.party, lines) = (exit, party, [exit.position])
  }

  var subject: ServerID? { party.server }

  func sentence(_ words: any Wording) -> String {
    let (name, line) = (words.name(party), "“\(words.quotation(exit.text))”")
    let end =
      switch exit.manner {
      case .stopped: "\(name) stopped: \(line)"
      case .failed: "\(name) failed: \(line)"
      case .killed: "\(name) was killed: \(line)"
      case .outOfMemory: "\(name) was killed for lack of memory: \(line)"
      }
    if exit.isGivenUp { return "\(end) (systemd has given up restarting it)" }
    guard let count = exit.restartCount, count > 1 else { return end }
    return "\(end) (systemd's restart counter is at \(words.grouped(count)))"
  }
}
