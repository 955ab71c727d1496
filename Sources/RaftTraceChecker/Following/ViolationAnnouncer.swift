import TraceFormat

/// Picks the violations and deviations of a growing trace that were not reported before.
struct ViolationAnnouncer {
  private struct Announced {
    var violation: Finding
    var isProven: Bool
  }

  private var announced: [Announced] = []
  private var refutedLines: Set<SourcePosition> = []
  private var deviatedRules: Set<Rule> = []
  /// The properties whose limit on listed violations has been announced; nil stands for the replay.
  private var exhausted: Set<PropertyKind?> = []

  /// Compares a report of the lines so far with the earlier announcements, and returns what has changed.
  ///
  /// A violation is only suspected while a further line can take back one of its premises. It is confirmed when it no longer has that
  /// premise, and withdrawn when the report no longer has it.
  mutating func news(in report: CheckReport, isFinal: Bool) -> [Announcement] {
    var news: [Announcement] = report.ownRefutations.filter { !refutedLines.contains($0.position) }.map {
      .violation($0)
    }
    refutedLines.formUnion(report.conformance?.refutations.map(\.position) ?? [])
    let partners = partners(of: report.violations)
    let missing = announced.indices.filter { !partners.contains($0) }
    for (violation, partner) in zip(report.violations, partners) {
      let premise = isFinal ? nil : violation.premises.firstRevocable
      let wasProven = partner.map { announced[$0].isProven }
      if wasProven == nil {
        news.append(premise.map { .suspicion(violation, $0) } ?? .violation(violation))
      } else if wasProven == false, premise == nil {
        news.append(.confirmation(violation))
      }
      let entry = Announced(violation: violation, isProven: wasProven == true || premise == nil)
      if let partner { announced[partner] = entry } else { announced.append(entry) }
    }
    let full = Self.fullLists(of: report)
    // A violation that is missing from a full list may only have been displaced, so it is not withdrawn.
    let withdrawn = missing.filter { !full.contains(announced[$0].violation.property) }
    news += withdrawn.map { .withdrawal(announced[$0].violation) }
    for i in withdrawn.reversed() { announced.remove(at: i) }
    news += report.deviations.filter { deviatedRules.insert($0.rule).inserted }.map { .deviation($0) }
    return news + full.filter { exhausted.insert($0).inserted }.map { .limitReached($0) }
  }

  /// For each violation, the index in `announced` of the one that it repeats.
  ///
  /// More lines can change a violation's witnesses or the order of its servers. So equal violations are paired first, then
  /// those with the same values, and last those with two leaders in the same term or with a common line.
  private func partners(of violations: [Finding]) -> [Int?] {
    let likenesses: [(Finding, Finding) -> Bool] = [
      { $0 == $1 }, { $0.hasValues(of: $1) },
      { a, b in
        if case .twoLeaders(_, _, let first) = a.values, case .twoLeaders(_, _, let second) = b.values {
          return first == second
        }
        return a.witnesses.contains { line in b.witnesses.contains { $0.position == line.position } }
      },
    ]
    var partners = [Int?](repeating: nil, count: violations.count)
    var free = Array(announced.indices)
    for isAlike in likenesses {
      for (i, violation) in violations.enumerated() where partners[i] == nil {
        let place = free.firstIndex { number in
          let earlier = announced[number].violation
          return earlier.property == violation.property && earlier.group == violation.group
            && isAlike(earlier, violation)
        }
        partners[i] = place.map { free.remove(at: $0) }
      }
    }
    return partners
  }

  /// The properties with more violations than the report lists; a nil element stands for the replay.
  private static func fullLists(of report: CheckReport) -> [PropertyKind?] {
    let properties: [PropertyKind?] = report.properties.filter { property in
      property.violationCount > report.violations.count { $0.property == property.kind }
    }.map(\.kind)
    let replayIsFull = report.conformance.map { $0.refutationCount > $0.refutations.count } ?? false
    return properties + (replayIsFull ? [nil] : [])
  }
}
