/// What Raft's rules imply about one server beyond its `CarriedState`, and what outlasts its restarts.
///
/// What is known holds in every run that shows what the server's lines have shown so far.
final class ReplayedServer {
  /// The term, role, vote and configuration that a correct server would have.
  var implied = TrackedState()
  var recording = ServerRecording()
  var promises = Promises()
  @Indirect var offered = OfferedEntries()
  @Indirect var following = Following()
  var campaigns = RecentCampaigns()
  @Indirect var commitBounds = CommitBounds()
  var logHistory = LogHistory()
  /// The latest term in which it has received a vote request.
  var askedTerm = Term.zero
  /// The last index that it was shown to hold before any term.
  var bootstrapIndex = LogIndex.zero
  /// The one of the highest term that it has received.
  @Indirect var timeoutNow: TimeoutOrder?
  /// The latest term below which a response was reported.
  var refutedTerm: Term?

  func copy() -> ReplayedServer {
    let copy = ReplayedServer()
    copy.implied = implied
    copy.recording = recording
    copy.promises = promises
    copy._offered = _offered
    copy._following = _following
    copy.campaigns = campaigns
    copy._commitBounds = _commitBounds
    copy.logHistory = logHistory
    copy.askedTerm = askedTerm
    copy.bootstrapIndex = bootstrapIndex
    copy._timeoutNow = _timeoutNow
    copy.refutedTerm = refutedTerm
    return copy
  }
}

/// A TimeoutNow that a server has received.
struct TimeoutOrder {
  let term: Term
  let witness: Witness
  /// Whether a campaign has followed it.
  var isObeyed = false
}
