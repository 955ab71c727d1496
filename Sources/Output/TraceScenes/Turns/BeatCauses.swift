import RaftTraceChecker
import TraceFormat
import TraceWording

/// Gives one point of a violation's scene its causes: the arrows that lead to it, and the tally of its votes or copies.
///
/// A tally without a quorum is shown only if the check has counted it at the wrong step. At any other step, the trace may just lack
/// the lines of further supporters.
struct BeatCauses {
  /// The most arrows of one point, each of which may be a broadcast.
  private static let fanMaximum = 4

  private(set) var beat: Beat
  /// The place of the row before; nil for the first point.
  private let previous: Int?
  @Indirect private var script: SequenceScript
  private let words: SequenceWords

  private var ordered: OrderedEvents { script.ordered }
  private var voters: Electorate {
    Electorate(of: beat.server, in: beat.values, servers: ordered.servers, ordered)
  }
  /// The supporters that the check has counted; nil unless the beat is the wrong step.
  private var counted: [ServerID]? { beat.part == .wrongStep ? script.beats.argument.supporters : nil }

  init(of beat: Beat, after previous: Int?, in script: SequenceScript, _ words: SequenceWords) {
    self.beat = beat
    self.previous = previous
    self.script = script
    self.words = words
    if let term = script.messages.ledTerm(at: beat), beat.valuesBefore[beat.server]?.leads != true {
      addElection(in: term)
    } else {
      addCopies()
      addMessages()
      addInferredRequests()
      limitFans()
    }
  }

  private func isAfterPreviousRow(_ place: Int) -> Bool { place > previous ?? -1 }

  // MARK: - An election

  private mutating func addElection(in term: Term) {
    let election = ServerTerm(server: beat.server, term: term)
    let granting = counted ?? granters(in: election)
    let tally = voters.tally(of: granting + [beat.server], "votes", electing: term)
    if counted != nil || tally.isQuorum { beat.tallies = [tally] }
    let campaignsInRow = (previous ?? 0) <= (candidacy(in: term) ?? 0)
    if campaignsInRow { beat.fans = ordered.voteFan(of: election, grantedBy: granting).asList }
  }

  /// The other servers whose votes for the beat's server are shown by then.
  private func granters(in election: ServerTerm) -> [ServerID] {
    let granted = ordered.events[...beat.place].filter { $0.election == election && $0.event.kind.grantsVote }
    let senders = Set(granted.map { $0.event.kind.message?.source ?? $0.event.server })
    func showsVote(_ server: ServerID) -> Bool {
      guard let values = beat.values[server] else { return false }
      return values.term == election.term && values.vote == .known(beat.server)
    }
    return ordered.servers.filter { $0 != beat.server }.filter { showsVote($0) || senders.contains($0) }
  }

  /// The place of the server's first event in a term.
  private func candidacy(in term: Term) -> Int? {
    ordered.events[...beat.place].firstIndex { $0.event.server == beat.server && $0.after.term.value == term }
  }

  // MARK: - Any other step

  private mutating func addCopies() {
    guard let index = script.messages.commitIndex(at: beat) else { return }
    if let counted {
      beat.tallies = [voters.tally(of: counted, "servers")]
    } else {
      beat.tallies = voters.copies(of: index, in: beat.values).asList.filter(\.isQuorum)
    }
  }

  private mutating func addMessages() {
    let places = Set(script.messages.own(of: beat).joined()).union(script.backings[beat.place, default: []])
    let end = ordered.exchange(of: beat.place).last ?? beat.place
    for place in places.sorted() where place <= end {
      if let fan = fan(at: place) { beat.fans.add(fan) }
    }
  }

  /// The arrow of a message that is received or sent at a place; nil for one that is over before the previous row.
  private func fan(at place: Int) -> Fan? {
    let event = ordered.events[place].event
    guard let message = event.arrivingMessage ?? event.departingMessage else { return nil }
    guard let receiver = message.destination.value, receiver != message.source else { return nil }
    let arrival = ordered.pairing.arrivals[place] ?? place
    let departure = ordered.pairing.departures[place] ?? place
    guard isAfterPreviousRow(arrival) else { return nil }

    let isLost = ordered.events[arrival].event.kind.name == .messageDropped
    let isSentEarlier = departure < previous ?? 0
    let label = words.label(ordered.message(at: departure) ?? message)
    return Fan(
      sender: message.source, label: isSentEarlier ? label + ", sent earlier" : label,
      ends: [Fan.End(receiver: receiver, fate: isLost ? .lost : .arrived)],
      isResponse: message.body.isResponse)
  }

  private mutating func addInferredRequests() {
    for place in script.inferred.keys.sorted() where isAfterPreviousRow(place) && place <= beat.place {
      for request in script.inferred[place, default: []] where isDrawn(request, at: place) {
        let end = Fan.End(receiver: request.receiver, fate: .arrived)
        let label = ChapterWords.label(of: request, isInferred: false)
        beat.fans.add(Fan(sender: request.sender, label: label, ends: [end], isInferred: true))
      }
    }
  }

  private func isDrawn(_ request: ImpliedRequest, at place: Int) -> Bool {
    if request.content == .vote { return place == beat.place }
    // Either of two leaders of one term may have sent entries.
    let leaderCount = beat.values.values.count { $0.leads && $0.term == request.term }
    return leaderCount < 2
  }

  private mutating func limitFans() {
    // A capsule stands for the replies.
    if !beat.tallies.isEmpty, beat.part != .wrongStep { beat.fans.removeAll(where: \.isResponse) }
    beat.fans = beat.fans.suffix(Self.fanMaximum)
  }
}
