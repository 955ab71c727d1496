import TraceCore

/// Checks and violations that rely on the absence of a message, and so count only if the trace shows that kind of message.
///
/// Those that rely on a configuration from an earlier line count only if the voters cannot have changed before them.
struct MessageViolations {
  private struct Held {
    var facts = 0
    var violations = FindingSample<Violation>()

    mutating func hold(_ violation: Violation) { violations.add(violation) }
  }

  private var groupsWithMessages: Set<GroupID> = []
  /// The results that need no earlier line's configuration, and those that do (`isLasting`).
  private var certain: [GroupID: Held] = [:]
  private var ofLastingMembership: [GroupID: Held] = [:]
  private var latestGroupWithMessage: GroupID?

  mutating func noteMessage(in group: GroupID) {
    if group != latestGroupWithMessage { groupsWithMessages.insert(group) }
    latestGroupWithMessage = group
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
  func publish(_ findings: inout Findings, _ quorums: QuorumRecord) {
    for group in groupsWithMessages.sorted() {
      findings.tested(certain[group]?.facts ?? 0)
      for violation in certain[group]?.violations.findings ?? [] { findings.violate(violation) }
      guard let held = ofLastingMembership[group] else { continue }
      let membership = quorums[group]
      if !membership.hasChanged { findings.tested(held.facts) }
      for violation in held.violations.findings
      where !membership.mayHaveChanged(before: violation.firstUnexplained) {
        findings.violate(violation, unless: membership.hasChanged ? nil : .membershipChanged)
      }
    }
  }
}
