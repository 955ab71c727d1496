/// The stalls of one group.
package struct GroupProgress: Sendable {
  /// What a recording of every message says besides its stalls.
  package struct Recording: Sendable {
    /// The servers that have lines of their own, by name.
    package let servers: [ServerID]
    /// The first line after which messages are missing.
    package let firstPartialLine: SourcePosition?
    /// How far the last leader got, if the test failed for lack of agreement.
    package let latestEntry: LatestEntry?
  }

  package let group: GroupID
  /// The processes of an implementer's run that will take no further step.
  let panics: [ServerPanic]
  /// The missing steps of an implementer's run, in the order in which to look at them.
  var stalls: [Finding] = []
  /// The followers that kept rejecting requests, the overdue commits and the stalled state machines, in any kind of trace.
  var standstills: [Finding] = []
  /// False if a tester may have caused them on purpose, or a guess may have missed the lines that end them.
  var warnsOfStandstills = false
  /// Nil unless the trace is a recording of a test, whose faults are deliberate.
  package internal(set) var recording: Recording?

  var isEmpty: Bool { panics.isEmpty && stalls.isEmpty && standstills.isEmpty && recording == nil }
}

extension CheckReport {
  /// The groups of which a test has recorded every message.
  package var recordings: [GroupProgress.Recording] { progress.compactMap(\.recording) }
}
