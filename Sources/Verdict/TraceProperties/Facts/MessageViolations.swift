import TraceCore

/// Checks and violations that rely on the absence of a message, and so count only if the trace shows that kind of message.
///
/// Those that rely on a configuration from an earlier line count only if the group shows no other configuration.
struct MessageViolations {
  private struct Held {
    var facts = 0
    var violations: [Violation] = []

    mutating func hold(_ violation: Violation) {
      if violations.count < Findings.violationMaximum { violations.append(violation) }
    }

    func publish(_ findings: inout Findings, unless excuse: PossibleExcuse? = nil) {
      findings.tested(facts)
      for violation in violations { findings.violate(violation, unless: excuse) }
    }
  }

  private var groupsWithMessages: Set<GroupID> = []
  /// The results that need no earlier line's configuration, and those that do (`isLasting`).
  private var certain: [GroupID: Held] = [:]
  private var ofLastingMembership: [GroupID: Held] = [:]
  /// The only membership that the lines of a group show; nil where there are several.
  private var memberships: [GroupID: ConfigurationID?] = [:]
  /// The configuration that was noted last, which most lines only repeat.
  private var latest: (GroupID, ConfigurationID)?
  private var latestGroupWithMessage: GroupID?

  mutating func noteMessage(in group: GroupID) {
    if group != latestGroupWithMessage { groupsWithMessages.insert(group) }
    latestGroupWithMessage = group
  }

  mutating func noteMemberships(of event: TraceEvent) {
    event.forEachConfiguration { note($0, event.group) }
    switch event.kind {
    case .snapshotTaken(let snapshot), .snapshotInstalled(let snapshot):
      if let configuration = snapshot.configuration.value { note(configuration, event.group) }
    default: break
    }
  }

  private mutating func note(_ configuration: ConfigurationID, _ group: GroupID) {
    if let latest, latest == (group, configuration) { return }
    latest = (group, configuration)
    guard let known = memberships[group] else { return memberships[group] = .some(configuration) }
    if known != nil, known != configuration { memberships[group] = .some(nil) }
  }

  /// Counts a check that could have found a violation.
  ///
  /// - Parameter configuration: the configuration that it relies on, if any.
  mutating func tested(in group: GroupID, by configuration: ShownConfiguration? = nil) {
    if configuration?.isLasting ?? false {
      ofLastingMembership[group, default: Held()].facts += 1
    } else {
      certain[group, default: Held()].facts += 1
    }
  }

  mutating func hold(_ violation: Violation, by configuration: ShownConfiguration? = nil) {
    if configuration?.isLasting ?? false {
      ofLastingMembership[violation.group, default: Held()].hold(violation)
    } else {
      certain[violation.group, default: Held()].hold(violation)
    }
  }

  /// Reports the checks and violations of the groups that show such messages.
  func publish(_ findings: inout Findings) {
    for group in groupsWithMessages.sorted() {
      certain[group]?.publish(&findings)
      if case .some(.some) = memberships[group] {
        ofLastingMembership[group]?.publish(&findings, unless: .membershipChanged)
      }
    }
  }
}
