package import RaftModel

/// Says what the steps of FizzBee's tutorial do.
package struct TutorialWords {
  private let model: TutorialModel

  package init(_ model: TutorialModel) { self.model = model }

  package static func name(_ server: Int) -> String { "Node\(server)" }

  /// The running action and what its step does to the servers, or else the statement that the step runs.
  package func effect(of step: TutorialStep, in state: TutorialState) -> String {
    guard let (after, occurrences) = model.perform(step, in: state) else { return sentence(step, in: state) }
    var deeds = occurrences.compactMap { one in Self.phrase(one).map { (server: one.server, text: $0) } }
    for i in 0..<TutorialState.serverCount
    where state.servers[i].currentTerm != after.servers[i].currentTerm
      && !deeds.contains(where: { $0.server == i })
    {
      deeds.append((i, "moves to term \(after.servers[i].currentTerm)"))
    }
    let effect = deeds.indices.map { i in
      let joint = deeds.dropFirst(i + 1).first?.server == deeds[i].server ? "," : " and"
      let subject = Self.name(deeds[i].server)
      return (i == 0 ? subject : deeds[i - 1].server == deeds[i].server ? joint : "; \(subject)")
        + " \(deeds[i].text)"
    }.joined()
    return switch step {
    case .begin where !deeds.isEmpty: "\(sentence(step, in: state)): \(effect)"
    case .resume(let thread, _) where !deeds.isEmpty: "\(Self.name(thread)): \(effect)"
    default: sentence(step, in: state)
    }
  }

  /// A step in the terms of the specification's source.
  package func sentence(_ step: TutorialStep, in state: TutorialState) -> String {
    switch step {
    case .begin(let action, let server): return "\(Self.name(server)) starts \(action.name)"
    case .resume(let thread, _):
      guard let last = model.sourceLines(of: step, in: state).last else {
        return "\(Self.name(thread)) passes a condition or ends"
      }
      return "\(Self.name(thread)) runs “\(last.text)”"
        + (last.server == thread.server ? "" : " at \(Self.name(last.server))")
    case .end(let thread): return "\(Self.name(thread)) is abandoned"
    case .crash(let server): return "\(Self.name(server)) crashes and restarts"
    }
  }

  /// A call or its answer, to follow the sender's name.
  package static func phrase(sending message: TutorialMessage) -> String {
    let peer = name(message.destination)
    let term = message.term.map { " with term \($0)" } ?? ""
    return switch message.content {
    case .requestVote: "calls RequestVote on \(peer)\(term)"
    case .appendEntries, .bareAppendEntries: "calls AppendEntries on \(peer)\(term)"
    case .requestVoteAnswer(let value), .appendEntriesAnswer(let value, _):
      "returns \(value ? "True" : "False") to \(peer)"
    }
  }

  private static func name(_ thread: TutorialThreadName) -> String {
    "\(name(thread.server))'s \(thread.action.name)"
  }

  private static func phrase(_ occurrence: TutorialOccurrence) -> String? {
    let server = occurrence.after
    return switch occurrence.kind {
    case .roleChanged: "becomes \(server.mode) in term \(server.currentTerm)"
    case .voted(let request, true): "votes for \(name(request.source)) in term \(server.currentTerm)"
    case .sent(let message): phrase(sending: message)
    case .appended: "appends entry \(server.log.lastIndex) of term \(server.log[server.log.lastIndex].term)"
    case .truncated(let index): "removes the entries from \(index) on"
    case .committed: "sets its commit index to \(server.commitIndex)"
    case .campaignStarted: "campaigns in term \(server.currentTerm)"
    case .voted, .received, .crashed, .recovered: nil
    }
  }
}
