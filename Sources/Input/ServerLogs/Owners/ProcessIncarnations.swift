import TraceEvents

/// The value of a `{life}` placeholder, usually a process ID, which distinguishes a server's incarnations.
struct LoggedProcessID: Hashable {
  let value: UInt64
  /// Whether the ID is distinctive; IDs below 300 are not, because every container or machine reuses them.
  let isDistinctive: Bool
  /// Whether each group of a server has its own process, as in Erlang.
  let isPerGroup: Bool

  init(_ text: Span<UInt8>, isPerGroup: Bool = false) {
    self.isPerGroup = isPerGroup
    value = PayloadHash(of: text).rawValue
    let isNumber = text.endOfDigits(from: 0) == text.count
    isDistinctive = !isNumber || text.count > 3 || (text.count == 3 && text[0] >= UInt8(ascii: "3"))
  }
}

/// Tracks the successive processes of each server in a file.
///
/// A changed process ID begins a new incarnation of the server in all its groups; an equal ID proves nothing. Counting too many
/// incarnations is safe, because it only reduces what is compared.
struct ProcessIncarnations {
  private struct Process {
    var processID: LoggedProcessID
    var number = 0
    /// The distinctive IDs of the most recent earlier processes.
    var earlier: [UInt64] = []
  }

  private var processes: [ServerID: Process] = [:]
  /// The processes of groups that have their own.
  private var groupProcesses: [LineOwner: Process] = [:]
  /// The incarnation number of each owner's latest line.
  private var numbers: [LineOwner: Int] = [:]
  private var latest: (owner: LineOwner, processID: LoggedProcessID?)?
  /// The number of process starts that could belong to any server.
  private var unknownStarts = 0

  mutating func noteUnknownStart() {
    unknownStarts += 1
    latest = nil
  }

  /// Records the process of a line that belongs to no group.
  mutating func note(_ processID: LoggedProcessID, of server: ServerID) {
    latest = nil
    if !processID.isPerGroup { Self.note(processID, as: &processes[server]) }
  }

  private static func note(_ processID: LoggedProcessID, as process: inout Process?) {
    guard let before = process else {
      process = Process(processID: processID)
      return
    }
    // A killed process that keeps logging is not a new incarnation.
    if before.processID == processID || before.earlier.contains(processID.value) { return }
    let earlier =
      before.earlier.suffix(earlierMaximum - 1)
      + (before.processID.isDistinctive ? [before.processID.value] : [])
    process = Process(processID: processID, number: before.number + 1, earlier: Array(earlier))
  }

  /// The number of earlier processes remembered; it is small because the system reuses old IDs.
  private static let earlierMaximum = 8

  /// Whether the line comes from a process that has been replaced; a test may let a killed server's threads run on.
  func isFromEarlierProcess(_ processID: LoggedProcessID?, of server: ServerID) -> Bool {
    guard let processID, processID.isDistinctive, !processID.isPerGroup, let process = processes[server]
    else { return false }
    return process.earlier.contains(processID.value)
  }

  /// Records a line and returns whether it is the owner's first line after a change of process.
  mutating func isFirst(_ processID: LoggedProcessID?, of owner: LineOwner) -> Bool {
    guard processID != nil || unknownStarts > 0 else { return false }
    if let latest, latest.owner == owner, latest.processID == processID { return false }
    if let processID {
      if processID.isPerGroup {
        Self.note(processID, as: &groupProcesses[owner])
      } else {
        Self.note(processID, as: &processes[owner.server])
      }
    }
    latest = (owner, processID)
    // Each count only grows, so the sum changes whenever any of them does.
    let number =
      unknownStarts + (processes[owner.server]?.number ?? 0) + (groupProcesses[owner]?.number ?? 0)
    let before = numbers.updateValue(number, forKey: owner) ?? (processID == nil ? 0 : number)
    return before != number
  }
}
