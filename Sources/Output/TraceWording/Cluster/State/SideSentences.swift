import RaftTraceChecker
import TraceFormat

/// The sentences of a `StateParagraph` about servers outside the main group: the sides of a split, and other clusters.
///
/// It takes the groups of the course, and the lifetimes into which recoveries have divided them. `ClusterStateTests` tests it,
/// and the fixtures are in `Diagnosis/DisasterRecoveries`.
struct SideSentences: ParagraphPart {
  let facts: ParagraphFacts

  /// Whether the worst open incident is a server that started without data and began a cluster of its own.
  var isAboutStray: Bool { open.incidents.first?.isStray == true }

  /// The groups of servers that have another cluster ID; a single server without a leader is no cluster.
  var otherSides: [ClaimedSentence] {
    guard !isSplit, let sides = group.situation?.otherSides else { return [] }
    return sides.compactMap { servers, leader in
      guard leader != nil || servers.count > 1 else { return nil }
      let state = leader.map { ", in which \($0.clause(words))" } ?? ""
      let which = isAboutStray ? "the" : "another"
      let form = Grammar.form(for: servers.count, "forms", "form")
      return ClaimedSentence("\(words.few(servers)) \(form) \(which) cluster\(state).")
    }
  }

  /// One sentence for each half of a cluster that a recovery has split; nil unless both still run.
  ///
  ///     The earlier cluster (n2 and n3) last elected n2 in term 3. The new one (n1) last elected n1 in term 4.
  var halvesOfSplit: [ClaimedSentence]? {
    guard let lifetime = group.beginning else { return nil }
    guard let split = lifetime.split, split.isOngoing else { return nil }
    guard let earlier = course.groups.first(where: { $0.group == lifetime.predecessor }) else { return nil }
    return [
      lastElection(in: earlier, among: split.servers, called: "earlier cluster"),
      lastElection(in: group, among: group.servers, called: "new one"),
    ]
  }

  private func lastElection(
    in side: StatisticsReport.Group, among servers: [ServerID], called name: String
  ) -> ClaimedSentence {
    let subject = "The \(name) (\(words.few(servers)))"
    guard let last = side.history.leaderships.last, servers.contains(last.leader) else {
      return ClaimedSentence("\(subject) shows no leader of its own.")
    }
    let term = last.term.map { " in term \($0)" } ?? ""
    return ClaimedSentence("\(subject) last elected \(words.name(last.leader))\(term).")
  }

  /// Names the servers that a recovery left out, unless a line shows that they have stopped.
  var formerMembers: String? {
    guard let lifetime = group.beginning, lifetime.split == nil else { return nil }
    guard let earlier = course.groups.first(where: { $0.group == lifetime.predecessor }) else { return nil }
    // A machine that has joined the recovered cluster under a new ID goes on in the same file.
    let files = group.history.servers.flatMap(\.files)
    let running = earlier.history.servers.filter { server in
      guard group.formerServers.contains(server.id) else { return false }
      let hasLeft = !server.files.isEmpty && !server.files.contains(where: files.contains)
      let hasStopped = server.processes.last?.end != nil || server.state == .down
      return hasLeft && !hasStopped
    }.map(\.id)
    guard !running.isEmpty else { return nil }
    let run = Grammar.form(for: running.count, "runs", "run")
    return "If \(words.few(running)) still \(run), the cluster is split: back up both sides first."
  }

  /// The leader of each unrelated cluster in the same logs, or the number of these clusters if there are many.
  var otherClusters: [ClaimedSentence] {
    guard !hasOtherSides, !isSplit else { return [] }
    let others = course.clusters.filter { $0.group != group.group }
    guard others.count < StateParagraph.faultMaximum else {
      return [ClaimedSentence("The logs have \(Numerals.count(others.count, "other cluster")).")]
    }
    return others.compactMap { other in
      guard let claim = other.ledger?.current(.leads, .lacksLeader).first else { return nil }
      return ClaimedSentence("In \(name(of: other.group)), \(claim.clause(words)).")
    }
  }

  /// A system may give one server another ID in each of its groups.
  private func name(of other: GroupID) -> String {
    let source = symbols.source(of: other)
    let hasOwnName = source != symbols.source(of: group.group) && !symbols.isUnnamed(source)
    return hasOwnName ? "group “\(words.sentences.name(source))”" : "another cluster"
  }
}
