import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// The two parts of `TracedWords` for a change of configuration.
  func words(for fault: MembershipFault, to new: ConfigurationID) -> (deed: String, explanation: String) {
    switch fault {
    case .quorumsApart(let old):
      (
        "changed the members too much at once",
        "A quorum of \(set(new)) need not share a server with one of \(set(old))."
      )
    case .previousIsUncommitted(let old):
      (
        "changed the members before the last change was committed",
        "It moved to \(set(new)) while the change to \(set(old)) was not committed."
      )
    case .entryLeftBehind(let entry, let current):
      (
        "changed the members while a committed entry lacked a quorum",
        "It moved to \(set(new)) while no quorum of \(set(current)) had entry \(entry.index) of term \(entry.term)."
      )
    case .noCommitInTerm(let term):
      (
        "changed the members before its first commit",
        "It moved to \(set(new)) while it had committed no entry of its term \(term)."
      )
    }
  }
}
