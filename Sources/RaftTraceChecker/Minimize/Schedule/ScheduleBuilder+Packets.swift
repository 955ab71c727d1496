import RaftModel
import TraceFormat

/// Finds the packet for a message that a line sends, receives or loses.
extension ScheduleBuilder {
  func arriving(_ message: Message, _ line: Line) -> Packet? {
    let i = line.server
    let destination = message.destination.value.map { numbers[$0] } ?? i
    guard destination == i else { return nil }
    // A response that completes a read belongs to the latest round of heartbeats.
    let servesRead = self[i].role == .leader && features.options.hasReads && lookahead(line).servesRead
    return flying(message, to: i, latest: servesRead)
  }

  func lost(_ message: Message, at i: ServerID) -> Packet? {
    guard let destination = message.destination.value.map({ numbers[$0] }) ?? i else { return nil }
    return flying(message, to: destination, latest: false)
  }

  /// The message in flight that a line shows; if several match, the first one sent, or the last if `latest` is set.
  private func flying(_ message: Message, to destination: ServerID, latest: Bool) -> Packet? {
    guard let source = numbers[message.source], source != destination else { return nil }
    let alike = network.packets(from: source, to: destination).filter {
      MessageMatcher(isOwn: isOwn).agrees($0, message)
    }
    // Granted pre-votes of all terms match each other, so one with the term that the line shows is preferred.
    let ofTerm = alike.filter { message.term.agrees($0.term) }
    let best = ofTerm.isEmpty ? alike : ofTerm
    if let found = latest ? best.last : best.first { return found }
    return packet(message, from: source, to: destination, answering: nil)
  }

  func leaving(_ message: Message, at i: ServerID, answering step: Int?) -> Packet? {
    let destination =
      message.destination.isKnown ? message.destination.value.flatMap { numbers[$0] } : answered(step)
    guard numbers[message.source] == i, let j = destination, j != i else { return nil }
    return packet(message, from: i, to: j, answering: step.flatMap { steps[$0].action.received })
  }

  private func answered(_ step: Int?) -> ServerID? { step.flatMap { steps[$0].action.received?.source } }

  private func packet(
    _ message: Message, from i: ServerID, to j: ServerID, answering request: Packet?
  ) -> Packet? {
    packets.packet(message, from: i, to: j, answering: request, isTransfer: campaignsForTransfer(i))
  }

  private func campaignsForTransfer(_ i: ServerID) -> Bool {
    guard let step = steps.latest(of: i, where: { $0.mayCampaign }) else { return false }
    return steps[step].action.received?.kind == .timeoutNow
  }

  /// Builds packets from what is known of the servers at the current line.
  var packets: PacketBuilder {
    PacketBuilder(views: views, numbers: numbers, payloads: payloads, isOwn: isOwn)
  }
}
