/// Says which term a server leads, and what its followers have acknowledged in it.
struct LedTerms: StepReader {
  let step: ReplayedStep

  /// The highest index that a follower has acknowledged, if that is certainly lower than another.
  func acknowledgement(of follower: ServerID, below index: LogIndex, _ k: Int) -> LogIndex? {
    guard dialect.showsMessages, lasting.campaigns[k].counts(index), !lasting.campaigns[k].hasBareReplies
    else {
      return nil
    }
    let acknowledged = lasting.campaigns[k].acknowledgements[follower]?.index ?? .zero
    return acknowledged < index ? acknowledged : nil
  }

  /// The request that the event's response answers.
  func request(to peer: ServerID, _ k: Int) -> (reach: LogIndex, line: SourcePosition)? {
    event.rpc.flatMap { lasting.campaigns[k].requests[Campaign.Call(peer: peer, rpc: $0)] }
  }

  /// The campaign of the latest term that the server may have won.
  var latestCampaign: Int? {
    lasting.campaigns.all.indices.lazy.filter { [self] in
      lasting.campaigns[$0].leads != nil || !lasting.campaigns[$0].votes.isEmpty
    }
    .max { lasting.campaigns[$0].term < lasting.campaigns[$1].term }
  }

  /// The campaign of the term that the server leads, if it leads any; nil if that term is in doubt.
  var leadership: Int? {
    if implied.role == .leader, let k = lasting.campaigns.find(implied.term) { return k }
    guard lasting.recording.hasEveryMessage, let k = latestCampaign else { return nil }
    let term = lasting.campaigns[k].term
    let isLatest = lasting.campaigns.all.allSatisfy { $0.term <= term } && lasting.following.term <= term
    let mayHaveWonSilently =
      (Configurations(step: step).ofServer.isAlone || !lasting.campaigns[k].isWhole) && !wasShownLeading(term)
    return isLatest && !mayHaveWonSilently ? k : nil
  }

  /// Whether the server's previous state is that of the term's leader.
  func wasShownLeading(_ term: Term) -> Bool {
    process.previousState?.value.role == .known(.leader)
      && process.previousState?.value.currentTerm == .known(term)
  }
}
