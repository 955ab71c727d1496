package import RaftTraceChecker
import TraceFormat

/// The replay's findings in words: a refuted line is one that no step of Raft explains, and a breach is
/// the requirement that fails in a step which almost does.
extension Sentences {
  /// What a step of Raft requires as a formula, and what the trace shows instead.
  package func requirement(of breach: Finding) -> String {
    guard let rule = breach.rule else { return "" }
    let values = [expectation(breach).map { "expected \($0)" }, finding(breach).map { "found \($0)" }]
    return "requires \(rule.formula)" + (String(joining: values, with: ", ").map { "; \($0)" } ?? "")
  }

  /// The requirement as a whole sentence, with its reference.
  package func rule(_ rule: Rule) -> String { RuleSentences.rule(rule.sentence, rule.reference) }

  /// What a refuted line shows that Raft does not allow.
  ///
  /// If the failed rule concerns matchIndex or nextIndex, this states that index instead of the event.
  package func wrongStep(of refutation: Finding) -> String {
    guard let variable = refutation.rule?.progressVariable, let follower = refutation.follower,
      case .index(let index)? = refutation.found
    else { return sentence(refutation.shown, of: refutation.server) }
    return "\(name(refutation.server))'s \(variable) for \(name(follower)) is \(index)"
  }

  /// Says what the replay could not check, and why.
  package func sentence(_ limit: ReplayLimit) -> String {
    switch limit {
    case .incompleteSource(let events):
      "\(Numerals.count(events, "event")) \(events == 1 ? "comes" : "come") from sources that are not known to be complete"
    case .logRuns(let maximum):
      "a log has more than \(Numerals.count(maximum, "term change")), so the oldest were not kept"
    }
  }

  /// A value in a requirement.
  package func phrase(_ value: ReplayValue) -> String {
    switch value {
    case .term(let term): "term \(term)"
    case .index(let index): "index \(index)"
    case .role(let role): role.word
    case .server(let server): server.map { name($0) } ?? "none"
    case .servers(let servers): names(servers)
    case .position(let position):
      position.index == .zero
        ? "an empty log" : phrase(LogEntry(index: position.index, term: .known(position.term)))
    case .count(let count): Numerals.grouped(count)
    case .configuration(let configuration): phrase(configuration)
    }
  }

  /// The value that a requirement expects; nil if it is not a value.
  package func expectation(_ breach: Finding) -> String? {
    guard let expected = breach.expected, let relation = breach.rule?.relation else { return nil }
    return switch (expected, breach.found) {
    case (.count(let count), .servers):
      "\(word(relation))\(Numerals.count(count, "server"))"
    case (.servers(let servers), .server): Numerals.list(servers.map { name($0) }, "or")
    default: word(relation) + phrase(expected)
    }
  }

  /// What the trace shows instead, with the follower that it concerns; nil if that is not a value.
  package func finding(_ breach: Finding) -> String? {
    guard let found = breach.found else { return nil }
    return phrase(found) + (breach.follower.map { " for j = \(name($0))" } ?? "")
  }

  private func word(_ relation: ReplayRelation) -> String {
    switch relation {
    case .equal: ""
    case .atMost: "at most "
    case .atLeast: "at least "
    case .above: "more than "
    }
  }
}
