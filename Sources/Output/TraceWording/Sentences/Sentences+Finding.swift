package import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// The headline, the cause and the rule of a finding.
  package func explanation(of finding: Finding) -> RuleSentences {
    guard let property = finding.property else { return explanation(ofStep: finding) }
    return explanation(of: finding, violating: property)
  }

  /// States the two contradicting facts, or why a step is wrong, on one line and without a final full stop.
  package func sentence(_ finding: Finding) -> String {
    guard finding.isRefutation else { return title(of: finding) }
    let words = explanation(of: finding)
    return words.cause.map { "\(words.headline). \($0.dropLast())" } ?? words.headline
  }

  /// The same without the values of a step.
  package func fault(_ finding: Finding) -> String {
    finding.isRefutation ? explanation(of: finding).headline : title(of: finding)
  }
}

extension Finding {
  /// The property or the layer under which JSON, SARIF and JUnit list it.
  package var checkName: String { property?.name ?? ConformanceDescription.name }

  /// Whether a violation means lost or conflicting entries, which the tree of entries shows best.
  package var isAboutBranches: Bool {
    [.logMatching, .leaderCompleteness, .stateMachineSafety, .committedNeverOverwritten].contains(property)
  }
}
