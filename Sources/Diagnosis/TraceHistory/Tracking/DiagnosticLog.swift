package import TraceCore

/// A run of reports of one problem about at most one peer, each within a second of the previous one.
package struct TroubleSpell {
  package var trouble: TroubleReport.Trouble
  package var peer: ServerID?
  package var first: Stamp
  package var last: Stamp
  /// How many lines report it.
  var reports = 1
  /// The sum of the counts in these lines.
  package var count = 0
  /// The longest duration that they report, in nanoseconds, and its line.
  package var longest: Int64?
  package var longestAt: Stamp
  package var index: LogIndex?
  /// The program's own words in the latest report.
  package var detail: NameID?
  /// What `detail` says about a connection; `ServerRecord` sets it for an unreachable peer or a late heartbeat.
  package var symptom: LinkSymptom?

  init(_ report: TroubleReport, _ stamp: Stamp) {
    trouble = report.trouble
    peer = report.peer.value
    (first, last, longestAt) = (stamp, stamp, stamp)
    count = report.count.value ?? 0
    longest = report.duration.value.map { Int64(clamping: $0) }
    index = report.index.value
    detail = report.detail.value
  }

  /// Whether this is a problem that a leader reports as it steps down.
  var endsLeadership: Bool { trouble == .quorumLost || trouble == .laterTerm }

  /// Why a leader that reports it steps down; nil for other problems.
  var endReason: EndReason? { endsLeadership ? (trouble == .quorumLost ? .quorumLost : .higherTerm) : nil }

  /// Whether a line belongs to the last report, as an exception does: it is the next line and has no time of its own.
  func isContinued(by stamp: Stamp) -> Bool {
    last.time.isKnown && !stamp.time.isKnown && stamp.position.file == last.position.file
      && stamp.position.line == last.position.line &+ 1
  }

  mutating func extend(by later: TroubleSpell) {
    last = later.last
    reports += later.reports
    detail = later.detail ?? detail
    count = Int(clamping: Int128(count) + Int128(later.count))
    if let duration = later.longest, duration > longest ?? -1 {
      (longest, longestAt) = (duration, later.longestAt)
    }
  }
}

/// The problems that a server reports in one file.
package struct DiagnosticLog {
  static let spellMaximum = 1 << 14
  private static let pause: Int64 = 1_000_000_000

  private struct Key: Hashable {
    var trouble: TroubleReport.Trouble
    var peer: ServerID?
  }

  package private(set) var spells: [TroubleSpell] = []
  /// The number of reports that were dropped at `spellMaximum`.
  private(set) var leftOut = 0
  private var latest: [Key: Int] = [:]
  /// The number of the server's events before its last panic.
  private var eventsBeforePanic: Int?

  /// - Parameter eventCount: the number of the server's earlier events; panic lines with no event in between are merged.
  mutating func add(_ report: TroubleReport, _ stamp: Stamp, eventCount: Int) {
    let spell = TroubleSpell(report, stamp)
    let key = Key(trouble: spell.trouble, peer: spell.peer)
    if spell.trouble == .panic {
      defer { eventsBeforePanic = eventCount }
      if eventsBeforePanic == eventCount, let place = latest[key] {
        spells[place].detail = spells[place].detail ?? spell.detail
        return
      }
    } else if let place = latest[key], spells[place].isContinued(by: stamp) {
      spells[place].detail = spell.detail ?? spells[place].detail
      return
    } else if spell.trouble != .electionTimeout, let place = latest[key],
      spells[place].last.duration(to: stamp).value ?? .max <= Self.pause
    {
      spells[place].extend(by: spell)
      return
    }
    guard spells.count < Self.spellMaximum else {
      leftOut += 1
      return
    }
    latest[key] = spells.count
    spells.append(spell)
  }
}
