import TraceCore

/// Terms: they never fall while a process runs, and rise only by a step that may have to be logged.
///
/// Raft §5.1 and Figure 2 (All Servers, Candidates).
extension PartialServer {
  /// Takes in the term that a line shows its server to be in.
  mutating func observe(term shown: Term, _ event: TraceEvent, _ check: inout LineCheck) {
    guard let known = term else { return enter(shown, event) }
    check.facts += 1
    if shown == known.value {
      term?.logged = logged
      return
    }
    if shown < known.value {
      reject(
        .inTerm(shown), NearMiss(of: .termDoesNotFall, expected: .term(known.value), found: .term(shown)),
        lacking: MissingStep(.restart), because: [known.witness], &check)
    } else if known.logged.contains(.termChange) {
      checkRise(from: known, to: shown, event, &check)
    }
    // A server enters a term without a vote, and this line is the step that enters it.
    if exactTerm != nil, vote?.value.term != shown {
      vote = fact(Ballot(term: shown, candidate: nil), .inTerm(shown), event)
    }
    enter(shown, event)
  }

  private mutating func enter(_ shown: Term, _ event: TraceEvent) {
    term = Fact(value: shown, witness: event.witness(ofTerm: shown), logged: logged)
  }

  /// A follower may adopt any term, a candidate takes the next one, and no other line may be the first to show a term.
  private mutating func checkRise(
    from known: Fact<Term>, to shown: Term, _ event: TraceEvent, _ check: inout LineCheck
  ) {
    let isAfter = event.observation.moment == .after
    switch event.kind {
    case .roleChanged(.follower) where isAfter, .roleChanged(.learner) where isAfter: return
    case .roleChanged(.candidate) where isAfter, .campaignStarted where isAfter:
      guard shown != known.value.next else { return }
      reject(
        .becameCandidate(shown),
        NearMiss(of: .candidateRaisesTerm, expected: .term(known.value.next), found: .term(shown)).harmless(),
        lacking: MissingStep(.termChange, term: Term(shown.rawValue - 1)), because: [known.witness], &check)
    default:
      let campaigned = event.shownRole == .leader || event.shownRole == .candidate || event.requestsVotes
      let keepsRole = role.map {
        [.leader, .candidate].contains($0.value) && $0.logged.contains(.becomeFollower)
      }
      let miss = NearMiss(of: .termIsExplained, expected: .term(known.value), found: .term(shown))
      reject(
        .inTerm(shown), miss.harmless(if: !campaigned && keepsRole != true),
        lacking: MissingStep(campaigned ? .becomeCandidate : .termChange, term: shown),
        because: [known.witness], &check)
    }
  }
}

extension TraceEvent {
  fileprivate var requestsVotes: Bool {
    guard case .messageSent(let message) = kind, case .requestVoteRequest = message.body else { return false }
    return true
  }
}
