import RaftTraceChecker
import TraceFormat

extension RunStory {
  /// Nil if the headline states the only damage, or if damage was not looked for.
  ///
  /// It suggests `--allow` only if the trace shows enough of the logs and commits to rule out damage.
  static func damage(in report: CheckReport, _ story: ViolationStory) -> String? {
    let shown = report.damage
    if shown.count == 1, Damage(story.subject.property) != nil { return nil }
    guard shown.isEmpty else { return shown.map(\.sentence).joined(separator: " ") }
    guard !report.isRestricted, !report.properties.isEmpty else { return nil }
    guard !report.isExcerpt else { return "None is shown in this excerpt. Check its original." }
    guard !report.partlyCheckedGroups.contains(story.group) else {
      return "Unknown, because the trace shows too little of the logs and commits."
    }
    guard report.possibleHabit(in: story.group) == nil else { return "None is shown." }
    let rules = story.subject.breaches.map(\.displayName)
    let name = story.subject.property?.name ?? String(joining: rules, with: ",")
    return "None is shown." + (name.map { " If intended, use --allow \($0)." } ?? "")
  }
}

extension PossibleHabit {
  var sentence: String {
    switch self {
    case .commitBeforeAppend:
      "A handler that records a commit before its entries leaves the same lines. If yours does, record the entries first."
    case .applyBeforeCommit:
      "A handler that records applies before their commit leaves the same lines. If yours does, record the commit first."
    case .entriesWithoutLine:
      "A snapshot or a no-op entry without a line would explain this, and so would a late line. Record each entry when it arrives."
    case .commitForEachEntry:
      "A handler that records one commit entry by entry may leave the same lines. If yours does, record only the last index."
    case .roleAfterEntries:
      "A handler that records its new role last leaves the same lines. If yours does, record the role with the term."
    }
  }
}

extension Damage {
  fileprivate var sentence: String {
    switch self {
    case .twoLeaders: "A term has two leaders."
    case .differentEntries: "Conflicting entries are committed."
    case .differentStates: "State machines differ."
    case .lostEntry: "A committed entry is missing from a log."
    case .wrongResult: "A client got a wrong result."
    }
  }
}
