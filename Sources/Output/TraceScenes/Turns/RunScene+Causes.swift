import RaftTraceChecker
import TraceFormat
import TraceWording

/// The messages and the quorums behind a turning point of a correct run.
extension RunScene {
  func addCauses(of stretch: Outline.Stretch, to beat: inout Beat) {
    let first = stretch.facts[0]
    switch first.kind {
    case .isElected(let term, let voters): addElection(of: term, by: voters, to: &beat)
    case .failsElections: addFailedElections(stretch.facts, to: &beat)
    case .appendsInVain(let entries): addVainAppend(of: entries, to: &beat)
    case .commits(let indices, _): addCommit(of: indices, first, to: &beat)
    case .stepsDown, .isRepaired: addRepairs(stretch.facts, to: &beat)
    case .suffers(.partition): addDirection(ofCutAround: first.servers, to: &beat)
    case .suffers: addLossOfQuorum(to: &beat)
    case .startsElection, .changesMembers, .restarts, .isReconnected, .starts: break
    }
  }

  private func voters(of server: ServerID, at beat: Beat) -> Electorate {
    Electorate(of: server, in: beat.values, servers: words.chapters.finalState.map(\.server), ordered)
  }

  private func addDirection(ofCutAround servers: [ServerID], to beat: inout Beat) {
    guard !beat.network.cutLinks.contains(where: { servers.contains($0.destination) }) else { return }
    beat.detail = "in one direction: messages still reach \(servers.count == 1 ? "it" : "them")"
  }

  private func addLossOfQuorum(to beat: inout Beat) {
    let agreeOnVoters = Set(beat.values.values.compactMap(\.members)).count <= 1
    guard words.chapters.recording.showsOrder, agreeOnVoters else { return }
    beat.detail = voters(of: beat.server, at: beat).shortage(in: beat.values)
  }

  private func addElection(of term: Term, by granting: [ServerID], to beat: inout Beat) {
    beat.fans = ordered.voteFan(of: ServerTerm(server: beat.server, term: term), grantedBy: granting).asList
    let tally = voters(of: beat.server, at: beat).tally(of: granting + [beat.server], "votes", electing: term)
    // The lines may lack a vote.
    if tally.isQuorum { beat.tallies = [tally] }
    guard words.chapters.recording.showsOrder,
      let rival = leaders(in: beat.values).first(where: { $0.server != beat.server })
    else { return }
    beat.detail =
      "\(words.names([rival.server])) \(rival.term < term ? "still" : "already") leads term \(rival.term)"
  }

  /// Draws the first round, and says whether the others go the same way.
  private func addFailedElections(_ rounds: [ChapterFact], to beat: inout Beat) {
    guard let term = rounds[0].failedTerms?.lowerBound else { return }
    let ballots = rounds[0].ballots.sorted { $0.candidate < $1.candidate }
    let showsVotes = words.chapters.showsVotes
    for ballot in ballots {
      let election = ServerTerm(server: ballot.candidate, term: term)
      beat.fans += ordered.voteFan(of: election, grantedBy: ballot.voters).asList
      var tally = voters(of: ballot.candidate, at: beat)
        .tally(of: ballot.voters + [ballot.candidate], "votes", electing: term)
      if ballots.count > 1 { tally.label = "\(words.names([ballot.candidate])): \(tally.label)" }
      if showsVotes { beat.tallies.append(tally) }
    }
    guard rounds.count > 1, showsVotes else { return }
    func result(_ round: ChapterFact) -> Set<[ServerID]> {
      Set(round.ballots.map { [$0.candidate] + $0.voters.sorted() })
    }
    let isRepeated = rounds.allSatisfy { result($0) == result(rounds[0]) }
    beat.detail = isRepeated ? "with the same votes each time" : "the votes are those of term \(term)"
  }

  private func addVainAppend(of entries: ChapterFact.Entries, to beat: inout Beat) {
    guard let term = entries.term else { return }
    let first = LogPosition(term: term, index: entries.indices.lowerBound)
    let requests = scene.servers.filter { $0 != beat.server }.compactMap { server -> Delivery? in
      guard let own = beat.values[server], own.holds(first) == true,
        beat.valuesBefore[server]?.holds(first) != true,
        let run = own.log.runs.first(where: { $0.term == term })
      else { return nil }
      let copied = first.index...min(run.indices.upperBound, entries.indices.upperBound)
      return Delivery(sender: beat.server, receiver: server, content: ChapterWords.entries(copied))
    }
    add(requests, missing: entries.indices, in: term, to: &beat)
    beat.tallies = voters(of: beat.server, at: beat).copies(of: first.index, in: beat.values).asList
  }

  private func addCommit(of indices: ClosedRange<LogIndex>, _ fact: ChapterFact, to beat: inout Beat) {
    guard let leader = fact.servers.sole, let term = beat.values[leader]?.term else { return }
    let timely = fact.requests.filter { request in
      request.entries.map { beat.values[request.receiver]?.log.lastKnownIndex ?? .zero >= $0.upperBound }
        ?? false
    }
    add(timely.map(Delivery.init), missing: indices, in: term, to: &beat)
    let voters = voters(of: leader, at: beat)
    guard let tally = voters.copies(of: indices.upperBound, in: beat.values), tally.isQuorum else { return }
    beat.tallies = [tally]
    let absent = voters.all.filter { beat.values[$0]?.isAway == true && !tally.supporters.contains($0) }
    guard !absent.isEmpty else { return }
    beat.caption += " without \(words.names(absent))"
    beat.deed? += " without \(words.names(absent))"
  }

  private func addRepairs(_ facts: [ChapterFact], to beat: inout Beat) {
    var deliveries = facts.flatMap(\.requests).map(Delivery.init)
    var causes: [Fan] = []
    for fact in facts where fact.kind == .stepsDown {
      let server = fact.servers[0]
      guard let message = ordered.deposingMessage(of: server, at: fact.line), let term = message.term.value
      else { continue }
      let isRepair = { (other: Delivery) in other.sender == message.source && other.receiver == server }
      guard message.body.isReplication, let repair = deliveries.first(where: isRepair) else {
        let end = Fan.End(receiver: server, fate: .arrived)
        let label = "\(message.body.noun), term \(term)"
        causes.append(
          Fan(sender: message.source, label: label, ends: [end], isResponse: message.body.isResponse))
        continue
      }
      for place in deliveries.indices where deliveries[place].content == repair.content {
        deliveries[place].term = term
      }
    }
    beat.fans = causes + fans(of: deliveries)
  }

  /// Adds a leader's requests that have arrived, and to the first of them those that were stopped.
  private func add(
    _ deliveries: [Delivery], missing indices: ClosedRange<LogIndex>, in term: Term, to beat: inout Beat
  ) {
    beat.fans = fans(of: deliveries)
    let leader = ServerTerm(server: beat.server, term: term)
    let lost = ordered.lostEntries(among: indices, from: leader, until: endOfSending(after: beat))
    for server in scene.servers {
      guard let entries = lost[server] else { continue }
      let last = LogPosition(term: term, index: indices.upperBound)
      guard beat.values[server]?.holds(last) != true else { continue }
      let label = ChapterWords.entries(entries)
      if !beat.fans.contains(where: { $0.label == label }) {
        beat.fans.append(Fan(sender: beat.server, label: label, ends: []))
      }
      for place in beat.fans.indices where beat.fans[place].label == label {
        beat.fans[place].ends.append(Fan.End(receiver: server, fate: .lost))
      }
    }
  }

  /// The last line before the links change again, because a leader sends its entries after the line that appends them.
  private func endOfSending(after beat: Beat) -> SourcePosition {
    let later = ordered.events.indices.filter { ordered.events[$0].event.position >= beat.position }
    let unchanged = later.prefix { ordered.links[$0].network == beat.network }
    return unchanged.last.map { ordered.events[$0].event.position } ?? beat.position
  }

  /// One fan for each sender and content.
  private func fans(of deliveries: [Delivery]) -> [Fan] {
    let isInferred = !words.chapters.recording.showsReplication
    return deliveries.reduce(into: []) { fans, delivery in
      fans.add(
        Fan(
          sender: delivery.sender, label: delivery.label,
          ends: [Fan.End(receiver: delivery.receiver, fate: .arrived)],
          isInferred: isInferred))
    }
  }
}

/// A leader's request that has arrived.
private struct Delivery {
  let sender: ServerID
  let receiver: ServerID
  let content: String
  /// Nil unless its term deposes a leader.
  var term: Term?

  var label: String { content + (term.map { ", term \($0)" } ?? "") }
}

extension Delivery {
  init(_ request: ImpliedRequest) {
    self.init(
      sender: request.sender, receiver: request.receiver,
      content: ChapterWords.label(of: request, isInferred: false))
  }
}

extension MessageBody {
  fileprivate var noun: String {
    switch self {
    case .appendEntriesRequest(let request) where request.entries.count == .known(0): "heartbeat"
    case .requestVoteResponse where isPositive == false, .preVoteResponse where isPositive == false: "refusal"
    case _ where isResponse: isPositive == false ? "rejection" : "reply"
    default: type.title
    }
  }
}
