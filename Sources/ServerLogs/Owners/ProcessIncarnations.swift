/// What a hole `{life}` took: what tells the processes apart that a server ran as, as their numbers do.
struct ProcessLife: Hashable {
  let value: UInt64
  /// False for numbers that any two processes may share: those of the first processes of a container or a machine.
  let isTelling: Bool
  /// True where each group of a server has a process of its own, as Erlang's are.
  let isOfGroup: Bool

  init(_ text: Span<UInt8>, isOfGroup: Bool = false) {
    self.isOfGroup = isOfGroup
    value = PayloadHash(of: text).rawValue
    let isNumber = text.endOfDigits(from: 0) == text.count
    isTelling = !isNumber || text.count > 3 || (text.count == 3 && text[0] >= UInt8(ascii: "3"))
  }
}

/// The processes that the servers of a file ran as, one behind the other.
///
/// A value that differs from the one before it is a new life of its server, of all its groups. Equal values prove nothing.
/// More lives than there were only leave less to compare.
struct ProcessIncarnations {
  private struct Process {
    var life: ProcessLife
    var number = 0
    /// The last of those before it, as far as no other can be taken for them.
    var earlier: [UInt64] = []
  }

  private var processes: [ServerID: Process] = [:]
  /// The processes of groups that have their own.
  private var groupProcesses: [LineOwner: Process] = [:]
  /// The number of the process that a group's latest line was of.
  private var numbers: [LineOwner: Int] = [:]
  private var latest: (owner: LineOwner, life: ProcessLife?)?
  /// How many processes have begun that could be any server's.
  private var unknownStarts = 0

  /// Takes note of a new process, and that it is not told whose.
  mutating func noteUnknownStart() {
    unknownStarts += 1
    latest = nil
  }

  /// Takes note of a line that is of no group.
  mutating func note(_ life: ProcessLife, of server: ServerID) {
    latest = nil
    if !life.isOfGroup { Self.note(life, as: &processes[server]) }
  }

  private static func note(_ life: ProcessLife, as process: inout Process?) {
    guard let before = process else {
      process = Process(life: life)
      return
    }
    // A killed one that prints on is no new one.
    if before.life == life || before.earlier.contains(life.value) { return }
    let earlier =
      before.earlier.suffix(earlierMaximum - 1) + (before.life.isTelling ? [before.life.value] : [])
    process = Process(life: life, number: before.number + 1, earlier: Array(earlier))
  }

  /// So many processes may be killed and print on; a machine gives the number of an older one again.
  private static let earlierMaximum = 8

  /// Whether the line is of a process that another one has followed: a test that kills a server may let its threads run on.
  func isOfEarlierProcess(_ life: ProcessLife?, of server: ServerID) -> Bool {
    guard let life, life.isTelling, !life.isOfGroup, let process = processes[server] else { return false }
    return process.earlier.contains(life.value)
  }

  /// Takes note of a line; returns whether its group has had lines of an earlier process and none of this one.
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
    let number =
      unknownStarts + (processes[owner.server]?.number ?? 0) + (groupProcesses[owner]?.number ?? 0)
    let before = numbers.updateValue(number, forKey: owner) ?? (life == nil ? 0 : number)
    return before != number
  }
}
