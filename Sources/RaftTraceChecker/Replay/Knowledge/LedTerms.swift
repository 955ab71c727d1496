/// Says which term a server leads, and what its followers have acknowledged in it.
final class LedTerms: EventReader {
  let current: CurrentEvent
  private let configurations: Configurations
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var following: Following
  @ReadOnly private var campaigns: RecentCampaigns
  @ReadOnly @Indirect private var previousState: Cited<Observation>?

  init(_ wiring: Wiring) {
    current = wiring.state.current
    configurations = wiring.configurations
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _following = ReadOnly(wiring.state.server.following)
    _campaigns = ReadOnly(wiring.state.server.campaigns)
    _previousState = ReadOnly(wiring.state.process.previousState)
  }

  /// The highest index that a follower has acknowledged, if that is certainly lower than another.
  func acknowledgement(of follower: ServerID, below index: LogIndex, _ k: Int) -> LogIndex? {
    guard dialect.showsMessages, campaigns[k].counts(index), !campaigns[k].hasBareReplies else {
      return nil
    }
    let acknowledged = campaigns[k].acknowledgements[follower]?.index ?? .zero
    return acknowledged < index ? acknowledged : nil
  }

  /// The request that the event's response answers.
  func request(to peer: ServerID, _ k: Int) -> (reach: LogIndex, line: SourcePosition)? {
    event.rpc.flatMap { campaigns[k].requests[Campaign.Call(peer: peer, rpc: $0)] }
  }

  /// The campaign of the latest term that the server may have won.
  var latestCampaign: Int? {
    campaigns.all.indices.lazy.filter { [self] in
      campaigns[$0].leads != nil || !campaigns[$0].votes.isEmpty
    }
    .max { campaigns[$0].term < campaigns[$1].term }
  }

  /// The campaign of the term that the server leads, if it leads any; nil if that term is in doubt.
  var leadership: Int? {
    if implied.role == .leader, let k = campaigns.find(implied.term) { return k }
    guard recording.hasEveryMessage, let k = latestCampaign else { return nil }
    let term = campaigns[k].term
    let isLatest = campaigns.all.allSatisfy { $0.term <= term } && following.term <= term
    let mayHaveWonSilently =
      (configurations.ofServer.isAlone || !campaigns[k].isWhole) && !wasShownLeading(term)
    return isLatest && !mayHaveWonSilently ? k : nil
  }

  /// Whether the server's previous state is that of the term's leader.
  func wasShownLeading(_ term: Term) -> Bool {
    previousState?.value.role == .known(.leader) && previousState?.value.currentTerm == .known(term)
  }
}
