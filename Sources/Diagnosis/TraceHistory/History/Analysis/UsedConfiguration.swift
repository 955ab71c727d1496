package import TraceEvents

/// A configuration with which a server took part in its group.
package struct UsedConfiguration {
  package var id: ConfigurationID
  package var index: LogIndex?
  package var term: Term?
  package var stamp: Stamp
  /// The configuration that the server showed before this one.
  var previous: ConfigurationID?
  var isFromLeader: Bool
  /// Whether the server found it at a start, so that it is not a new change.
  var isRecovered: Bool

  /// In the order of the server's lines.
  ///
  /// A process that starts builds up its latest configuration step by step. Those that it replaces before it takes part are omitted.
  package static func all(of record: ServerRecord) -> [UsedConfiguration] {
    guard !record.memberships.isEmpty else { return [] }
    var used: [UsedConfiguration] = []
    var recovered: UsedConfiguration?
    // A log that begins in the middle of a process shows changes.
    let first = record.milestones.first { $0.configuration == nil }
    var takesPart = first?.isStart != true
    var leads = false
    var wasShown = false
    var (start, previous): (Stamp?, ConfigurationID?)
    var shown: Set<ConfigurationID> = []
    for milestone in record.milestones {
      if case .role(let role) = milestone.kind { leads = role == .leader }
      switch milestone.kind {
      case .configuration(let id, let index):
        // Drop a configuration that was only replayed; one that the server had shown before gets more time.
        let step = used.last?.stamp.bounds(to: milestone.stamp).most
        if takesPart, !leads, step.isAtMost(wasShown ? Thresholds.drift : Thresholds.loggerDelay) {
          used.removeLast()
        }
        wasShown = !shown.insert(id).inserted
        let isEarly = (start?.duration(to: milestone.stamp)).isAtMost(Thresholds.reaction)
        let configuration = UsedConfiguration(
          id: id, index: index, term: milestone.term, stamp: milestone.stamp, previous: previous,
          isFromLeader: leads,
          isRecovered: !takesPart || isEarly && !leads)
        if takesPart { used.append(configuration) } else { recovered = configuration }
        previous = id
      case .start:
        takesPart = false
        leads = false
        start = milestone.stamp
      case .stop, .crash, .role(.follower), .role(.learner): break
      // A first start raises the term too.
      case .termRaised(by: nil, _): break
      case .campaign, .role, .termRaised, .follows, .asked, .heard, .answered, .decided, .transferSent,
        .transferReceived:
        used += recovered.asList
        recovered = nil
        takesPart = true
      }
    }
    return used + recovered.asList
  }
}
