package import RaftTraceChecker
import TraceFormat

/// The sentences of a run's chapters, which the report and all diagrams share.
package struct ChapterWords {
  /// More servers than this are counted, and not named.
  private static let nameMaximum = 4

  package let chapters: Chapters
  package let sentences: Sentences

  package init(_ chapters: Chapters, _ sentences: Sentences) {
    self.chapters = chapters
    self.sentences = sentences
  }

  /// A fact with its subject.
  package func sentence(_ fact: ChapterFact) -> String {
    guard !fact.servers.isEmpty else { return deed(fact) }
    guard case .isElected(let term, let voters) = fact.kind else {
      return "\(names(fact.servers)) \(deed(fact))"
    }
    return "Term \(term): \(names(fact.servers)) is elected\(support(of: voters))"
  }

  /// A fact without its subject, for a note on its server's lane.
  package func deed(_ fact: ChapterFact) -> String {
    let isOne = fact.servers.count == 1
    switch fact.kind {
    case .isElected(let term, let voters): return "is elected in term \(term)\(support(of: voters))"
    case .startsElection: return "starts an election"
    case .failsElections(let terms):
      return "\(isOne ? "campaigns" : "campaign") in \(Self.terms(terms)) without success"
    case .stepsDown: return isOne ? "steps down" : "step down"
    case .commits(let indices, _) where fact.servers.isEmpty: return Self.commit(of: indices)
    case .commits(let indices, let holders):
      // Without a common order, a server may have stored the entries only later.
      let namesHolders = !holders.isEmpty && chapters.recording.showsOrder
      let verb = fact.isCumulative ? "has by now committed" : "commits"
      return "\(verb) \(Self.entries(indices))" + (namesHolders ? ", with \(names(holders))" : "")
    case .appendsInVain(let entries): return "appends \(Self.entries(entries.indices)), never committed"
    case .isRepaired(let repair): return deed(of: repair, isOne: isOne)
    case .changesMembers(let old, let new): return change(from: old, to: new, by: fact.servers[0])
    case .suffers(let fault) where fact.isUndone:
      guard isOne else { return "\(fault == .crash ? "crash" : "stop") and restart" }
      return "\(fault == .crash ? "crashes" : "stops") and restarts"
    case .suffers(.crash): return isOne ? "crashes" : "crash"
    case .suffers(.stop): return isOne ? "stops" : "stop"
    case .suffers(.partition): return isOne ? "is cut off" : "are cut off"
    case .restarts(let isCertain, let lacking):
      let loss = lacking.map { " without \(Self.entries($0.indices))" } ?? ""
      return (isCertain ? "" : "probably ") + (isOne ? "restarts" : "restart") + loss
    case .isReconnected: return isOne ? "is connected again" : "are connected again"
    case .starts: return isOne ? "starts" : "start"
    }
  }

  /// The words on an arrow.
  package static func label(of request: ImpliedRequest, isInferred: Bool) -> String {
    let content =
      switch request.content {
      case .vote: "RequestVote(term \(request.term))"
      case .entries(let indices): entries(indices)
      case .snapshot(let last): "snapshot up to entry \(last)"
      }
    return isInferred ? "\(content) (inferred)" : content
  }

  package func names(_ servers: [ServerID]) -> String {
    guard servers.count <= Self.nameMaximum else { return Numerals.count(servers.count, "server") }
    return Numerals.list(servers.map { sentences.name($0) }.sorted(by: NaturalOrder.isBefore), "and")
  }

  package static func entries(_ indices: ClosedRange<LogIndex>) -> String {
    Numerals.entries(from: indices.lowerBound, to: indices.upperBound)
  }

  static func terms(_ terms: ClosedRange<Term>) -> String {
    terms.lowerBound == terms.upperBound
      ? "term \(terms.lowerBound)" : "terms \(terms.lowerBound)–\(terms.upperBound)"
  }

  static func commit(of indices: ClosedRange<LogIndex>) -> String {
    "\(entries(indices)) \(indices.lowerBound == indices.upperBound ? "is" : "are") committed"
  }

  private func support(of voters: [ServerID]) -> String {
    voters.isEmpty ? "" : ", with the \(voters.count == 1 ? "vote" : "votes") of \(names(voters))"
  }

  private func deed(of repair: ChapterFact.Repair, isOne: Bool) -> String {
    let drop = repair.dropped.map { dropped in
      "\(isOne ? "drops" : "drop") \(dropped.mayBeMore ? "at least " : "")\(Self.entries(dropped.indices))"
        + (dropped.term.map { " of term \($0)" } ?? "")
    }
    let gain = repair.gained.map { gained in
      let catchUp = "\(isOne ? "catches" : "catch") up to entry \(gained.upperBound)"
      switch repair.installation {
      case .shown: return "\(isOne ? "installs" : "install") a snapshot up to entry \(gained.upperBound)"
      case .probable: return "\(catchUp), probably by a snapshot"
      case nil:
        return drop == nil ? catchUp : "\(isOne ? "takes" : "take") the leader's \(Self.entries(gained))"
      }
    }
    return String(joining: [drop, gain], with: " and ") ?? ""
  }

  /// Says who joins or leaves.
  private func change(from old: ConfigurationID, to new: ConfigurationID, by leader: ServerID) -> String {
    let before = sentences.symbols[old]
    let after = sentences.symbols[new]
    let added = after.voters.filter { !before.voters.contains($0) }
    let learners = after.learners.filter { !before.learners.contains($0) }
    let removed = (before.voters + before.learners).filter { !(after.voters + after.learners).contains($0) }
    let leavers = removed.sole.map { sentences.name($0, from: leader) } ?? names(removed)
    let parts = [
      added.isEmpty ? nil : "adds \(names(added)) to the voters",
      learners.isEmpty ? nil : "makes \(names(learners)) \(learners.count == 1 ? "a learner" : "learners")",
      removed.isEmpty ? nil : "removes \(leavers) from the cluster",
    ]
    let change = String(joining: parts, with: " and ") ?? "changes the configuration"
    return after.isJoint ? "begins a joint change that \(change)" : change
  }
}
