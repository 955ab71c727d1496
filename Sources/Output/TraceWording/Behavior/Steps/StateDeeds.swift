import TraceFormat

/// What one server did in a step of a behavior, as far as a comparison of its two states shows it.
///
/// It takes the states from `StepEffect`, and hands back the `Deed`s in the order in which a sentence names them. It describes a wrong
/// step as plainly as a legal one, and judges nothing. `BehaviorReportTests` and `BehaviorValueTests` test it.
struct StateDeeds {
  private let before: BehaviorState
  private let after: BehaviorState
  private let old: BehaviorState.Server
  private let new: BehaviorState.Server
  private let words: DeedWords

  /// Nil unless both states have the server.
  init?(of id: ServerID, before: BehaviorState?, after: BehaviorState, _ words: DeedWords) {
    guard let before, let old = before[id], let new = after[id] else { return nil }
    self.before = before
    self.after = after
    self.old = old
    self.new = new
    self.words = words
  }

  private var id: ServerID { new.id }
  private var was: Observation { old.observation }
  private var now: Observation { new.observation }
  private var isNewTerm: Bool { was.currentTerm != now.currentTerm }
  private var sentences: Sentences { words.sentences }

  /// The deeds of any step but a restart.
  func deeds(onReceiving message: Message?) -> [Deed] { election(message) + log + progress }

  /// A restart, with the persistent state that it lost.
  var restart: [Deed] {
    var lost: [String] = []
    if let term = was.currentTerm.value, now.currentTerm.value.isKnownBelow(term) {
      lost.append("term \(term)")
    }
    if let clearedVote { lost.append(clearedVote) }
    if let last = was.lastLogIndex.value, let kept = now.lastLogIndex.value, kept < last {
      lost.append(Numerals.entries(from: kept.next, to: last))
    }
    guard !lost.isEmpty else { return [Deed(.restart)] }
    return [Deed(.restart), Deed(.lose, Numerals.list(lost, "and"))]
  }

  /// "the vote for n2", if votedFor has become empty.
  private var clearedVote: String? {
    guard case .known(let candidate?) = was.votedFor, now.votedFor == .known(nil) else { return nil }
    return "the vote for \(sentences.name(candidate, from: id))"
  }

  // MARK: - Term, role and votes

  private func election(_ received: Message?) -> [Deed] {
    let staysLeader = staysLeaderInNewTerm
    var deeds = staysLeader ? [] : newRole.asList
    if case .known(let candidate?) = now.votedFor, was.votedFor != now.votedFor {
      // A campaign implies the server's vote for itself, and a vote for another implies a follower.
      let isImpliedByRole = candidate == id && !deeds.isEmpty
      if !isImpliedByRole { deeds = [words.vote(of: id, for: candidate, in: after.shownTerm(of: id))] }
    } else if !isNewTerm, let clearedVote {
      deeds.append(Deed(.forget, clearedVote))
    }
    guard isNewTerm else { return countedVotes(received, namesTerm: deeds.isEmpty).asList + deeds }

    if deeds.isEmpty, let term = now.currentTerm.value {
      let isLower = was.currentTerm.value.isKnownAbove(term)
      deeds.append(Deed(isLower ? .return : .move, "to term \(term)"))
    }
    if staysLeader { deeds.append(Deed(.stay, "leader")) }
    return deeds + keptVotes
  }

  /// A change of role, or a further campaign or leadership in a new term.
  private var newRole: Deed? {
    guard let role = now.role.value else { return nil }
    let beginsAgain = isNewTerm && [.candidate, .leader].contains(role)
    guard was.role != now.role || beginsAgain else { return nil }
    return words.deed(becoming: role, in: after.shownTerm(of: id))
  }

  private var staysLeaderInNewTerm: Bool {
    guard isNewTerm, was.role == .known(.leader), now.role == .known(.leader) else { return false }
    return !isElectedAgain
  }

  /// Whether a leader has won its new term in one step, rather than taken it from another server.
  private var isElectedAgain: Bool {
    guard now.votedFor.agrees(with: .known(id)) else { return false }
    let isUnusedTerm = !before.servers.contains { $0.observation.currentTerm == now.currentTerm }
    if isUnusedTerm { return true }
    // An atomic election changes its voters too.
    return after.servers.contains { $0.id != id && before[$0.id] != $0 }
  }

  /// The votes, received or given, that a new term has not cleared.
  private var keptVotes: [Deed] {
    var deeds: [Deed] = []
    let earlier = old.volatile?.votesGranted.value ?? []
    let carried = (new.volatile?.votesGranted.value ?? []).filter { $0 != id && earlier.contains($0) }
    if now.role == .known(.candidate), !carried.isEmpty {
      let votes = Grammar.form(for: carried.count, "vote", "votes")
      deeds.append(Deed(.keep, "the \(votes) of \(sentences.names(carried))"))
    }
    // The states do not tell whether this is a new vote, or one that was not cleared.
    if case .known(let candidate?) = now.votedFor, was.votedFor == now.votedFor, candidate != id {
      deeds.append(Deed(.keep, "\(sentences.name(candidate)) as the vote"))
    }
    return deeds
  }

  /// The votes that the step adds to votesGranted, with their term if that is not the server's.
  private func countedVotes(_ received: Message?, namesTerm: Bool) -> Deed? {
    guard let counted = old.volatile?.votesGranted.value, let all = new.volatile?.votesGranted.value else {
      return nil
    }
    let voters = all.filter { !counted.contains($0) }
    guard let voter = voters.first else { return nil }
    if let received, received.source == voter, case .requestVoteResponse(let response) = received.body,
      response.voteGranted == .known(false)
    {
      return Deed(.count, "\(sentences.name(voter))'s refusal as a vote")
    }
    let whose = voter == id ? "its own vote" : "\(sentences.name(voter))'s vote"
    var votes = voters.count == 1 ? whose : "the votes of \(sentences.names(voters))"
    if let received, received.term != now.currentTerm {
      votes += sentences.phrase(received.term, after: "of")
    }
    if namesTerm { votes += sentences.phrase(now.currentTerm, after: "in") }
    return Deed(.count, votes)
  }

  // MARK: - The log

  private var log: [Deed] {
    var deeds = snapshot.asList
    deeds += changedEntries
    deeds += commits
    deeds += changedMembers.asList
    // Any other change of the log may be persisted at once, which goes without saying.
    if deeds.isEmpty, was.durableIndex != now.durableIndex, let index = now.durableIndex.value {
      deeds.append(Deed(.persist, "the log up to entry \(index)"))
    }
    return deeds
  }

  private var snapshot: Deed? {
    guard was.snapshotIndex != now.snapshotIndex, let index = now.snapshotIndex.value, index > .zero else {
      return nil
    }
    return Deed(.store, "a snapshot up to entry \(index)")
  }

  private var changedEntries: [Deed] {
    guard let earlier = old.log, let later = new.log, earlier != later else { return [] }
    let had = Set(earlier)
    let has = Set(later)
    let compacted = now.snapshotIndex.value ?? .zero
    let removed = earlier.filter { !has.contains($0) && $0.index > compacted }
    let appended = later.filter { !had.contains($0) }
    return words.deed(.remove, removed).asList + words.deed(.append, appended).asList
  }

  /// The change of the commit index, or the step's events if the states lack that index.
  private var commits: [Deed] {
    guard let from = was.commitIndex.value, let to = now.commitIndex.value else {
      return after.events.compactMap { event in
        guard event.server == id, case .committed(let advance) = event.kind else { return nil }
        return words.commit(advance)
      }
    }
    guard from != to else { return [] }
    let entries = (new.log ?? []).filter { $0.index > from && $0.index <= to }
    if entries.last?.index == to { return words.deed(.commit, entries).asList }
    return [Deed(to < from ? .lower : .raise, "the commit index from \(from) to \(to)")]
  }

  private var changedMembers: Deed? {
    guard was.configuration != now.configuration, let members = now.configuration.value else { return nil }
    guard !logsNewMembers, !isBystanderOfChange else { return nil }
    let origin = was.configuration.value.map { " from \(sentences.set($0))" } ?? ""
    return Deed(.change, "the members\(origin) to \(sentences.set(members))")
  }

  /// Whether the change of the log already explains the new members.
  private var logsNewMembers: Bool {
    guard old.log != new.log else { return false }
    let earlier = old.log?.compactMap(words.configuration).last
    let latest = new.log?.compactMap(words.configuration).last
    return latest == now.configuration.value && latest != earlier
  }

  /// One variable for all servers is changed by the leader, if there is one.
  private var isBystanderOfChange: Bool {
    let isShared = after.differences.contains {
      $0.part == SpecConcept.configuration.rawValue && $0.owner == nil
    }
    guard isShared, now.role != .known(.leader) else { return false }
    return after.servers.contains { $0.observation.role == .known(.leader) }
  }

  /// The rises of a leader's matchIndex.
  private var progress: [Deed] {
    (new.volatile?.progress ?? []).compactMap { progress in
      guard progress.follower != id, let match = progress.matchIndex.value else { return nil }
      let earlier = old.volatile?.progress.first { $0.follower == progress.follower }
      guard (earlier?.matchIndex.value).isKnownBelow(match) else { return nil }
      return Deed(.record, "that \(sentences.name(progress.follower)) has entry \(match)")
    }
  }
}
