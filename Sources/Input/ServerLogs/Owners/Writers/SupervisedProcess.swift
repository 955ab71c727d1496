import LoggedErrors
import TraceEvents
import TraceIO

/// The successive processes of one program on one host, and what systemd and the kernel logged about their ends.
struct SupervisedProcess {
  private static let exitMaximum = 1024
  private static let second: Int64 = 1_000_000_000
  /// The journal may receive the lines about one end this far apart and in any order, in nanoseconds.
  static let delayMaximum = 2 * second
  /// Time zones differ by multiples of this, in nanoseconds.
  private static let zoneStep = 900 * second

  /// The latest ends, in order.
  private(set) var exits: [ProcessExit] = []
  /// The process that logged last.
  private(set) var id: [UInt8] = []
  /// Whether that process logged its first line after the end of the one before it.
  private(set) var isSuccessor = false
  /// Whether two processes have logged in turns since the unit was started, so that its name identifies neither.
  private var isShared = false
  /// The unit that was seen to start the program.
  var unit: String?
  var server: ServerID?

  private var formerID: [UInt8]?
  private var firstLine: SourcePosition?
  /// The latest line's own timestamp, and when the journal received it.
  private var clock: (own: Timestamp, received: Int64)?
  /// When the journal received the end of the process that logged last.
  private var endTime: Int64?
  private var shortageTime: Int64?
  private var isStopping = false
  private var restartCount: Int?

  private var isDown: Bool { exits.last.map { $0.restart == nil } ?? false }

  /// Records one of the program's own lines.
  mutating func note(_ line: Span<UInt8>, of process: [UInt8], at position: SourcePosition, received: Int64) {
    if let own = LineHeader.timestamp(of: line) { clock = (own, received) }
    let isAfterEnd = endTime.map { (received &- $0).magnitude > Self.delayMaximum } ?? false
    if process != id || endTime != nil && (!isDown || isAfterEnd && process.isEmpty) {
      if process == formerID, endTime == nil, !isSuccessor { isShared = true }
      if isDown { exits[exits.count - 1].restart = position }
      formerID = id
      id = process
      isSuccessor = endTime != nil
      firstLine = position
      endTime = nil
      isStopping = false
    } else if isAfterEnd {
      // The process goes on, so the unit was another one's.
      firstLine = exits.popLast()?.firstLine
      endTime = nil
    } else if firstLine == nil, endTime == nil {
      firstLine = position
    }
  }

  mutating func forgetExits() { exits = [] }

  /// Records a message about the program.
  ///
  /// - Parameter usesOwnTimes: whether the log's events have the program's timestamps, and not the journal's.
  mutating func take(
    _ message: SupervisorMessage, at line: SourcePosition, received: Int64, usesOwnTimes: Bool,
    _ calendar: inout LogCalendar
  ) {
    if isShared, message.subject.name != nil {
      if case .started = message.kind {
        isShared = false
        formerID = nil
        id = []
      }
      return
    }
    var position = line
    let time = (usesOwnTimes ? ownTime(received, &calendar) : nil) ?? calendar.placing(received)
    position.time = WallTime(nanoseconds: time)
    let last = exits.count - 1
    func isRecent(_ earlier: Int64?) -> Bool {
      earlier.map { (received &- $0).magnitude <= Self.delayMaximum } ?? false
    }
    var manner: ProcessExit.Manner?
    switch message.kind {
    case .started:
      if isDown { exits[last].restart = position }
      isStopping = false
    case .stopping:
      isStopping = true
      restartCount = nil
    case .failed: break
    case .wasStopping:
      if isDown, isRecent(endTime), exits[last].manner != .outOfMemory { exits[last].manner = .stopped }
    case .gaveUp: if isDown { exits[last].isGivenUp = true }
    case .restartCount(let count):
      restartCount = count
      if isDown { exits[last].restartCount = count }
    case .inactive: if !isDown { manner = .stopped }
    case .lackedMemory, .exited(.outOfMemory):
      shortageTime = received
      if isDown, exits[last].manner == .killed, isRecent(endTime) {
        exits[last].manner = .outOfMemory
        exits[last].text = message.text
        exits[last].position = position
      } else if case .exited = message.kind, !isDown {
        manner = .outOfMemory
      }
    case .exited(.killed) where isDown && exits[last].manner == .outOfMemory: break
    case .exited where isDown && exits[last].manner == .timedOut: break
    case .exited(.killed) where isRecent(shortageTime): manner = .outOfMemory
    // Some programs exit with status 1 when they are asked to stop, and systemd kills those that take too long.
    case .exited(let stated): manner = isStopping ? .stopped : stated
    }
    guard let manner else { return }
    let latest = received % Self.second == 0 ? (time / Self.second + 1) &* Self.second &- 1 : time
    var exit = ProcessExit(
      manner, text: message.text, at: position, latestTime: WallTime(nanoseconds: latest))
    exit.firstLine = firstLine
    exit.server = server
    exit.restartCount = restartCount
    firstLine = nil
    endTime = received
    isStopping = false
    restartCount = nil
    if exits.count == Self.exitMaximum { exits.removeFirst(Self.exitMaximum / 2) }
    exits.append(exit)
  }

  /// A time of the journal on the program's clock, which may have another zone and a year.
  private func ownTime(_ received: Int64, _ calendar: inout LogCalendar) -> Int64? {
    guard let clock else { return nil }
    var years = MixedYears()
    let own = years.aligned(calendar.nanoseconds(of: clock.own))
    let steps = (Double(own &- years.aligned(clock.received)) / Double(Self.zoneStep)).rounded()
    return max(own, years.aligned(received) &+ Int64(steps) &* Self.zoneStep)
  }
}
