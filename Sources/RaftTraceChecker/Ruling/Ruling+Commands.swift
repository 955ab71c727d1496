/// Says where printed commands could not be compared.
extension Ruling {
  mutating func considerPrintedCommands() {
    let commands = frame.recording.uncomparedCommands
    if let habit = commands.habit {
      frame.unusedEvidence.note(.commandForms, server: nil, at: habit.second.position)
    } else if let line = commands.firstPartialLine {
      frame.unusedEvidence.note(.partialCommands, server: nil, at: line)
    }
    if let line = commands.firstForgottenLine {
      leaveUnjudged(
        UnjudgedLine(subject: .oldIndex, position: line), for: [.logMatching, .stateMachineSafety])
    }
    guard let doubt = commands.doubt, !hasProof else { return }
    frame.reservation = frame.reservation ?? .uncomparedCommands(doubt)
    for kind: PropertyKind in [.logMatching, .stateMachineSafety] {
      doubtedProperties[kind] = "whether two prints are of one command"
    }
  }
}
