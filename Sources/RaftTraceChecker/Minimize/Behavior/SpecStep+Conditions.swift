import TraceFormat

extension SpecStep {
  /// The comparisons on which Raft's rule for a message decides; they use only the state before the step.
  var messageConditions: [Int?] {
    guard let message, kind != .drop, kind != .duplicate else { return [] }
    let age = order(message.term.number, before.term)
    if kind == .read, age == 1 { return [age] }
    var conditions = [
      age, MessageType.allCases.firstIndex(of: message.body.type), message.agrees.map(flag),
      flag(peer == before.id), age == 1 ? nil : role,
    ]
    if let (terms, indices) = logOrder {
      conditions += [age == 1 ? nil : vote, flag(terms == 1 || terms == 0 && indices != -1)]
    } else if let request {
      let held = request.entries.entries.enumerated().map { offset, entry in
        order(before.term(at: request.previous + offset + 1), entry.term.number).map(abs)
      }
      conditions += [
        order(before.term(at: request.previous), request.prevLogTerm.number).map(abs),
        flag(before.log.count > request.last),
        kind == .read ? nil : order(request.leaderCommit.number, before.commit),
      ]
      conditions += held.uniqued
    }
    return conditions
  }

  /// What entitles the server to its outcome: its role, and the support for an election or a commit.
  var outcomeConditions: [Int?] {
    var conditions: [Int?] = []
    if kind == .local {
      conditions += before.term == after.term ? [role] : [flag(before.leads)]
      conditions += [flag(peer == before.id), flag(before == after)]
      if before.term == after.term, !isElection, before.votes != after.votes { conditions.append(vote) }
    }
    if isElection || before.votes != after.votes && kind == .receive && before.term == after.term {
      var votes = before.votes ?? []
      if let peer, message?.agrees == true { votes.insert(peer) }
      conditions.append(support(votes.count))
    }
    if after.leads, let index = after.commit, index != before.commit {
      conditions += [
        order(index, before.commit), support(holders(of: index)), order(after.term(at: index), after.term),
      ]
    }
    return conditions
  }

  /// Whether this step goes wrong under the same conditions as another, and with the same effect.
  func repeats(_ other: SpecStep) -> Bool {
    kind == other.kind && action?.name == other.action?.name && messageConditions == other.messageConditions
      && outline == other.outline && outcomeConditions == other.outcomeConditions && details == other.details
  }

  /// Distinctions that Raft does not make, but a faulty action may.
  private var details: [Int?] {
    guard kind != .restart else { return [] }
    let isStale = logOrder.map { $0.terms == -1 || $0.terms == 0 && $0.indices == -1 } ?? false
    return [role, order(after.commit, before.commit), order(after.log.count, before.log.count)]
      + (isStale ? [logOrder?.terms, logOrder?.indices] : [])
  }

  /// How a candidate's log compares with the voter's.
  private var logOrder: (terms: Int?, indices: Int?)? {
    guard case .requestVoteRequest(let request)? = message?.body else { return nil }
    return (
      order(request.lastLogTerm.number, before.term(at: before.log.count)),
      order(request.lastLogIndex.number, before.log.count)
    )
  }

  private var role: Int? { before.shown.role.value.map { Int($0.rawValue) } }

  /// Whether the server has voted for nobody, for its peer, or for another.
  private var vote: Int? {
    before.shown.votedFor.value.map { $0 == nil ? 0 : $0 == peer ?? before.id ? 1 : 2 }
  }

  /// All majorities count as equal.
  private func support(_ count: Int) -> Int { min(count, Quorum.majority(of: others.count + 1)) }
  private func flag(_ condition: Bool) -> Int { condition ? 1 : 0 }
  private func order(_ a: Int?, _ b: Int?) -> Int? { a.flatMap { a in b.map { (a - $0).signum() } } }
}
