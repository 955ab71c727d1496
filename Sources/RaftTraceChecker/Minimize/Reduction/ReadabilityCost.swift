import RaftModel
import TraceFormat

/// The effort of reading a run, as a total order in which less is better.
///
/// Compares the length, the steps that could be simplified, the switches between servers, and finally each step, to break ties.
struct ReadabilityCost: Comparable, Hashable {
  private let length: Int
  private let complications: Int
  private let switches: Int
  private let keys: [UInt16]

  init(_ steps: [ScheduledStep]) {
    length = steps.count
    complications = steps.reduce(0) { $0 + $1.action.complication }
    switches = Self.switchCount(of: steps)
    keys = steps.map(\.action.sortKey)
  }

  /// How many steps are at another server than the step before them.
  static func switchCount(of steps: [ScheduledStep]) -> Int {
    zip(steps, steps.dropFirst()).count { $0.action.place != $1.action.place }
  }

  static func < (a: ReadabilityCost, b: ReadabilityCost) -> Bool {
    if a.length != b.length { return a.length < b.length }
    if a.complications != b.complications { return a.complications < b.complications }
    if a.switches != b.switches { return a.switches < b.switches }
    return a.keys.lexicographicallyPrecedes(b.keys)
  }
}

extension Action {
  /// The server that takes the step; for a lost message, the sender.
  var place: ServerID {
    if case .lose(let packet) = self { return packet.source }
    return server!
  }

  /// A penalty for the actions that `StepSimplification` can replace with simpler ones.
  fileprivate var complication: Int {
    switch self {
    case .receive(_, again: true): 2
    case .sendAppendEntries: 1
    case .receive, .electionTimeout, .clientAppend, .sendHeartbeat, .lose, .restart, .stepDown, .apply,
      .takeSnapshot, .sendInstallSnapshot, .changeMembership, .leaveJointMembership, .transferLeadership,
      .abortTransfer, .requestRead:
      0
    }
  }

  /// Orders actions: by server, then in the order of the cases, then by partner.
  fileprivate var sortKey: UInt16 {
    let (number, partner): (UInt16, ServerID?) =
      switch self {
      case .electionTimeout: (0, nil)
      case .clientAppend: (1, nil)
      case .sendAppendEntries(_, let j): (2, j)
      case .sendHeartbeat(_, let j): (3, j)
      case .receive(let packet, _): (4 + UInt16(packet.kind.rawValue), packet.source)
      case .lose(let packet): (14, packet.destination)
      case .restart: (15, nil)
      case .stepDown: (16, nil)
      case .apply: (17, nil)
      case .takeSnapshot: (18, nil)
      case .sendInstallSnapshot(_, let j): (19, j)
      case .changeMembership: (20, nil)
      case .leaveJointMembership: (21, nil)
      case .transferLeadership(_, let j): (22, j)
      case .abortTransfer: (23, nil)
      case .requestRead: (24, nil)
      }
    return UInt16(place.rawValue) << 12 | number << 4 | UInt16(partner?.rawValue ?? 0)
  }
}
