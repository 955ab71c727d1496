/// The value of a `{life}` placeholder, usually a process ID, which distinguishes a server's incarnations.
struct ProcessLife: Hashable {
  let value: UInt64
  /// Whether the ID is distinctive; IDs below 300 are not, because every container or machine reuses them.
  let isTelling: Bool
  /// Whether each group of a server has its own process, as in Erlang.
  let isOfGroup: Bool

  init(_ text: Span<UInt8>, isOfGroup: Bool = false) {
    self.isOfGroup = isOfGroup
    value = PayloadHash(of: text).rawValue
    let isNumber = text.endOfDigits(from: 0) == text.count
    isTelling = !isNumber || text.count > 3 || (text.count == 3 && text[0] >= UInt8(ascii: "3"))
  }
}

/// Tracks the successive processes of each server in a file.
///
/// A changed process ID begins a new incarnation of the server in all its groups; an equal ID proves nothing. Counting too many
/// incarnations is safe, because it only reduces what is compared.
struct ProcessIncarnations {
  private struct Process {
    var life: ProcessLife
    var number = 0
    /// The distinctive IDs of the most recent earlier processes.
    var earlier: [UInt64] = []
  }

  private var processes: [ServerID: Process] = [:]
  /// The processes of groups that have their own.
  private var groupProcesses: [LineOwner: Process] = [:]
  /// The incarnation number of each owner's latest line.
  private var numbers: [LineOwner: Int] = [:]
  private var latest: (owner: LineOwner, life: ProcessLife?)?
  /// The number of process starts that could belong to any server.
  private var unknownStarts = 0

  mutating func noteUnknownStart() {
    unknownStarts += 1
    latest = nil
  }

  /// Records the process of a line that belongs to no group.
  mutating func note(_ life: ProcessLife, of server: ServerID) {
    latest = nil
    if !life.isOfGroup { Self.note(life, as: &processes[server]) }
  }

  private static func note(_ life: ProcessLife, as process: inout Process?) {
    guard let before = process else {
      process = Process(life: life)
      return
    }
    // A killed process that keeps logging is not a new incarnation.
    if before.life == life || before.earlier.contains(life.value) { return }
    let earlier =
      before.earlier.suffix(earlierMaximum - 1) + (before.life.isTelling ? [before.life.value] : [])
    process = Process(life: life, number: before.number + 1, earlier: Array(earlier))
  }

  /// The number of earlier processes remembered; it is small because the system reuses old IDs.
  private static let earlierMaximum = 8

  /// Whether the line comes from a process that has been replaced; a test may let a killed server's threads run on.
  func isOfEarlierProcess(_ life: ProcessLife?, of server: ServerID) -> Bool {
    guard let life, life.isTelling, !life.isOfGroup, let process = processes[server] else { return false }
    return process.earlier.contains(life.value)
  }

  /// Records a line and returns whether it is the owner's first line after a change of process.
  mutating func isFirst(_ life: ProcessLife?, of owner: LineOwner) -> Bool {
    guard life != nil || unknownStarts > 0 else { return false }
    if let latest, latest.owner == owner, latest.life == life { return false }
    if let life {
      if life.isOfGroup {
        Self.note(life, as: &groupProcesses[owner])
      } else {
        Self.note(life, as: &processes[owner.server])
      }
    }
    latest = (owner, life)
    // Each count only grows, so the sum changes whenever any of them does.
    let number =
      unknownStarts + (processes[owner.server]?.number ?? 0) + (groupProcesses[owner]?.number ?? 0)
    let before = numbers.updateValue(number, forKey: owner) ?? (life == nil ? 0 : number)
    return before != number
  }
}
