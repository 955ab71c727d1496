import TraceFormat

/// Facts and violations that count only if the trace shows the messages that a violation misses.
///
/// A trace that shows no message of a kind at all does not show that kind; then a missing one proves nothing. Where they rest
/// on a membership that an earlier line showed, they count only if no line of the group shows another one.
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
  private var certain: [GroupID: Held] = [:]
  private var ofLastingMembership: [GroupID: Held] = [:]
  /// The only membership that the lines of a group show; nil where there are several.
  private var memberships: [GroupID: ConfigurationID?] = [:]
  /// What was noted last, which most lines only repeat.
  private var latest: (GroupID, ConfigurationID)?
  private var latestGroupWithMessage: GroupID?

  mutating func noteMessage(in group: GroupID) {
    if group != latestGroupWithMessage { groupsWithMessages.insert(group) }
    latestGroupWithMessage = group
  }

  /// Takes in which memberships a line shows.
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

  /// Counts a fact that could have refuted the property.
  ///
  /// - Parameter configuration: the membership on which it rests; nil where it rests on none.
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

  /// Reports those of groups that show such messages.
  func publish(_ findings: inout Findings) {
    for group in groupsWithMessages.sorted() {
      certain[group]?.publish(&findings)
      if case .some(.some) = memberships[group] {
        ofLastingMembership[group]?.publish(&findings, unless: .membershipChanged)
      }
    }
  }
}
