import TraceFormat

/// Picks the phases of a growing trace that differ from the last one that was reported.
///
/// One file may be ahead of another, so a phase is reported only if it is still there after a settling time.
struct StateAnnouncer {
  /// What a reader would call a change.
  private struct Outline: Hashable {
    let state: Phase.State?
    let leader: Party?
    let affected: Set<Party>

    init(_ phase: Phase) {
      state = phase.state
      // The servers that are left notice an outage one after another, which changes nothing.
      affected = state == .outage ? [] : Set(phase.faults.flatMap(\.servers))
      leader = if state != .outage, case .server(let server, _, _) = phase.leader { server } else { nil }
    }
  }

  private let settlingTime: Duration
  private var announced: Outline?
  /// The time of the logs up to which the phases were reported.
  private var reportedUntil = WallTime.distantPast
  /// The time that the last report gave.
  private var shownTime = WallTime.distantPast
  /// When each change that is not reported yet was first seen.
  private var waiting: [Outline: Duration] = [:]
  /// When the next change will have lasted long enough; nil if none is waiting.
  private(set) var nextSettling: Duration?

  init(settlingTime: Duration) { self.settlingTime = settlingTime }

  /// - Parameter now: the time since the start; nil once the input has ended, when nothing needs to settle.
  mutating func news(in course: ClusterCourse?, now: Duration?) -> [Announcement] {
    let changes = changes(in: course.map { $0.phases.dropLast() + [$0.phase] } ?? [])
    waiting = Dictionary(changes.map { (Outline($0), waiting[Outline($0)] ?? now ?? .zero) }) { $1 }
    func settling(_ phase: Phase) -> Duration { (waiting[Outline(phase)] ?? .zero) + settlingTime }
    let settled = changes.prefix { phase in now.map { settling(phase) <= $0 } ?? true }
    nextSettling = changes.dropFirst(settled.count).first.map(settling)
    return settled.map { phase in
      var phase = phase
      // Later lines may date a change back, and the reported times must not follow them.
      phase.during.begin = min(max(phase.during.begin, shownTime), phase.during.end)
      announced = Outline(phase)
      reportedUntil = phase.during.end
      shownTime = phase.during.begin
      return .state(phase)
    }
  }

  /// The phases that lasted for longer than an ordinary election since the last report, and the present one.
  private func changes(in phases: [Phase]) -> [Phase] {
    var joined: [Phase] = []
    for phase in phases.dropLast() where phase.state != nil && phase.during.end > reportedUntil {
      if let last = joined.last, Outline(last) == Outline(phase), last.during.end == phase.during.begin {
        joined[joined.count - 1].during.end = phase.during.end
      } else {
        joined.append(phase)
      }
    }
    let lasting = joined.filter {
      Interval(max($0.during.begin, reportedUntil), $0.during.end).length >= Thresholds.reaction
    }
    return (lasting + phases.suffix(1)).reduce(into: []) { changes, phase in
      if Outline(phase) != changes.last.map(Outline.init) ?? announced { changes.append(phase) }
    }
  }
}
