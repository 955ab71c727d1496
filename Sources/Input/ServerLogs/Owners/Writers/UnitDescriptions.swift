/// Learns the units of descriptions: systemd logs `Stopped Description.` directly after the line that names the unit.
struct UnitDescriptions {
  private static let maximum = 1024

  private var units: [String: String] = [:]
  /// For the unknown descriptions that are being stopped, their host.
  private var stopping: [String: [UInt8]] = [:]
  /// The previous line, if it was about the end of a unit.
  private var ended: (unit: String, host: [UInt8], time: Int64)?

  /// Takes each line of systemd, and returns its message with the unit in place of a known description.
  mutating func resolve(_ read: SupervisorMessage?, on host: [UInt8], at time: Int64) -> SupervisorMessage? {
    let previous = ended.take()
    guard var message = read else { return nil }
    switch (message.subject, message.kind) {
    case (.unit, .started), (.unit, .stopping): break
    case (.unit(let unit), _): ended = (unit, host, time)
    case (.description(let text), .stopping):
      if units[text] == nil, stopping.count < Self.maximum { stopping[text] = host }
    case (.description(let text), .inactive), (.description(let text), .failed):
      let wasStopping = stopping.removeValue(forKey: text) == host
      guard let previous, previous.host == host,
        (time &- previous.time).magnitude <= SupervisedProcess.delayMaximum,
        units[text] == nil, units.count < Self.maximum
      else { break }
      units[text] = previous.unit
      if wasStopping { message.kind = .wasStopping }
    default: break
    }
    if case .description(let text) = message.subject, let unit = units[text] { message.subject = .unit(unit) }
    return message
  }
}
