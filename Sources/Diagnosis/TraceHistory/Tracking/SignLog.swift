import LoggedErrors
import TraceEvents

/// Folds what a server reports in one file into signs.
package struct SignLog {
  static let maximum = 1 << 14
  /// Failed connections have a limit of their own, and the latest are kept, because they show the state at the end.
  private static let linkMaximum = 1 << 13

  private struct Key: Hashable {
    var topic: Diagnostic.Topic
    var peer: ServerID?
    var symptom: Cause.Effect?
    var showsSilence = false
  }

  /// In the order of their first lines.
  package private(set) var all: [Sign] = []
  /// The number of reports that were dropped at a limit.
  private(set) var leftOut = 0
  /// Whether the lines are outside of any group, and are lent to a group of their process.
  package var isLent = false
  private var latest: [Key: Int] = [:]
  /// The place of the sign that took the last report.
  private var previous: Int?
  private var linkCount = 0
  /// The number of the server's events before its last panic.
  private var eventsBeforePanic: Int?

  package var linkFailures: [Sign] { linkCount == 0 ? [] : all.filter(\.isLinkFailure) }

  /// - Parameter eventCount: the number of the server's earlier events; panic lines with no event in between are merged.
  mutating func add(_ sign: Sign, eventCount: Int) {
    let key = Key(
      topic: sign.topic, peer: sign.peer, symptom: sign.symptom, showsSilence: sign.silence != nil)
    if sign.trouble == .panic {
      defer { eventsBeforePanic = eventCount }
      guard eventsBeforePanic == eventCount, let place = latest[key], !all[place].recurs(in: sign) else {
        return append(sign, key)
      }
      all[place].detail = all[place].detail ?? sign.detail
    } else if let place = previous, all[place].isCompleted(by: sign) {
      all[place].detail = sign.detail ?? all[place].detail
      if all[place].reports == 1 { all[place].symptom = sign.symptom ?? all[place].symptom }
    } else if let place = latest[key], all[place].isRepeated(by: sign) {
      all[place].extend(by: sign)
      previous = place
    } else {
      append(sign, key)
    }
  }

  private mutating func append(_ sign: Sign, _ key: Key) {
    if sign.isLinkFailure {
      if linkCount == Self.linkMaximum { dropOlderLinkFailures() }
      linkCount += 1
      // A closed connection may mean that the peer's process ended, so later refusals begin a new sign.
      if sign.symptom == .closed {
        latest[Key(topic: sign.topic, peer: sign.peer, symptom: .refused)] = nil
      }
    } else if all.count - linkCount == Self.maximum {
      leftOut += 1
      return
    }
    latest[key] = all.count
    previous = all.count
    all.append(sign)
  }

  private mutating func dropOlderLinkFailures() {
    let older = Set(all.indices.filter { all[$0].isLinkFailure }.prefix(linkCount / 2))
    leftOut += older.reduce(0) { $0 + all[$1].reports }
    all = all.indices.filter { !older.contains($0) }.map { all[$0] }
    linkCount = linkCount - older.count
    latest = [:]
  }
}

extension Sign {
  /// Whether a line belongs to the last report, as an exception does: it is the next line and has no time of its own.
  fileprivate func isCompleted(by next: Sign) -> Bool {
    last.time.isKnown && !next.first.time.isKnown && topic == next.topic && peer == next.peer
      && next.first.position.file == last.position.file && next.first.position.line == last.position.line &+ 1
  }

  /// Whether a later panic has the same words, and so is that of another process.
  fileprivate func recurs(in next: Sign) -> Bool {
    detail == next.detail && last.duration(to: next.first).isOver(Thresholds.instant)
  }

  /// Whether a line of the same kind reports the same occurrence, or another attempt to reach the peer.
  fileprivate func isRepeated(by next: Sign) -> Bool {
    guard notice != .electionTimeout, symptom == next.symptom,
      let pause = last.duration(to: next.first)
    else { return false }
    guard isLinkFailure else { return pause <= Thresholds.step }
    guard let length = symptom == .closed ? Thresholds.step : next.silence else {
      return pause <= Thresholds.redial
    }
    return first.duration(to: next.first) ?? .unbounded <= length
  }
}
