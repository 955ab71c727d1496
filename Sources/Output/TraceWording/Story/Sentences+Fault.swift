package import RaftTraceChecker
import TraceFormat

/// The one wording of a fault, for reports, JSON, SARIF, pictures and `minimize`.
extension Sentences {
  package func explanation(of fault: Fault) -> RuleSentences {
    guard let faulty = fault.recorded else { return explanation(of: fault.finding) }
    return explanation(of: faulty, isCertain: fault.isCertain)
  }

  /// What a fault has led to.
  package func sentence(ofDamage violation: Finding) -> String {
    beginning(explanation(of: violation).headline) + "."
  }

  /// The headline of a commit without a quorum for which either the leader or a follower is to blame.
  var headlineOfSharedBlame: String {
    "an entry was probably committed without a quorum"
  }

  /// The two explanations of that commit.
  func alternatives(ofShared commit: Finding) -> String {
    let index = commit.step.statement.commitIndex.map { "entry \($0)" } ?? "the entry"
    return
      "Either \(names(commit.circumstances.staleHolders)) acknowledged \(index) without replacing a conflicting entry there, "
      + "or \(name(commit.step.server)) counted the copies wrongly."
  }

  private func explanation(of faulty: Finding, isCertain: Bool) -> RuleSentences {
    guard let rule = faulty.rule else { return explanation(of: faulty) }
    let ownDeed = deed(of: faulty.values, in: faulty.term)
    let subject = name(faulty.server) + (isCertain ? "" : " probably")
    return RuleSentences(
      headline: "\(subject) \(ownDeed ?? rule.deed)", cause: words(for: faulty).cause,
      rule: requirement(brokenBy: faulty.values) ?? RuleSentences.rule(rule.sentence, rule.reference))
  }

  /// Nil if the sentence of the fault's rule covers it.
  private func requirement(brokenBy fault: Values) -> String? {
    switch fault {
    case .leadsWithOutdatedVoters:
      "A candidate's configuration is at most one change behind its log (dissertation §4.1)."
    case .storesOtherCommand(_, _, movesSnapshot: true):
      "The entries after a snapshot keep their indices (Raft §7)."
    default: nil
    }
  }

  /// A server's name keeps its spelling.
  private func beginning(_ clause: String) -> String {
    symbols.servers.contains { clause.hasPrefix(name($0) + " ") } ? clause : clause.withCapital
  }
}
