package import TraceCore

/// Repeated failures of one server to reach a peer, with one symptom.
package struct LinkFailure {
  package var peer: ServerID
  package let symptom: LinkSymptom
  package let first: Stamp
  package var last: Stamp
  /// For how long the first line says that the peer had not responded, in nanoseconds.
  let silence: Int64?
  /// Whether the connection was in use, so that a failure is reported when it happens.
  let isPrompt: Bool
  /// The error message of the last line.
  var error: NameID?
}

/// The failures of one server to reach its peers, in one file.
package struct LinkLog {
  private struct Key: Hashable {
    var peer: ServerID
    var symptom: LinkSymptom
    var showsSilence: Bool
  }

  private static let maximum = 1 << 12
  /// The connections to one process close within this time, in nanoseconds.
  private static let closingMaximum: Int64 = 1_000_000_000
  /// Programs retry a peer within this time, in nanoseconds.
  private static let retryMaximum: Int64 = 15_000_000_000

  package private(set) var failures: [LinkFailure] = []
  private var latest: [Key: Int] = [:]

  mutating func add(_ failure: LinkFailure) {
    let key = Key(peer: failure.peer, symptom: failure.symptom, showsSilence: failure.silence != nil)
    if let place = latest[key], continues(failures[place], with: failure) {
      (failures[place].last, failures[place].error) = (failure.last, failure.error)
      return
    }
    // The most recent failures show the state at the end.
    if failures.count == Self.maximum {
      failures.removeFirst(Self.maximum / 2)
      latest = [:]
    }
    // A closed connection may mean that the peer's process ended, so later refusals begin a new series.
    if failure.symptom == .closed {
      latest[Key(peer: failure.peer, symptom: .refused, showsSilence: false)] = nil
    }
    latest[key] = failures.count
    failures.append(failure)
  }

  private func continues(_ known: LinkFailure, with new: LinkFailure) -> Bool {
    let sinceFirst = known.first.duration(to: new.first).value ?? .max
    if known.symptom == .closed { return sinceFirst <= Self.closingMaximum }
    if let silence = new.silence { return sinceFirst <= silence }
    return known.last.duration(to: new.first).value ?? .max <= Self.retryMaximum
  }
}
