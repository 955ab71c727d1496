/// What Raft's rules imply about one server beyond its `CarriedState`, and what outlasts its restarts.
///
/// What is known holds in every run that shows what the server's lines have shown so far.
struct ReplayedServer {
  /// Its copies share each indirect part until they change it, which matters in a store of many groups.
  static let blank = ReplayedServer()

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

  /// Only the stored term and the votes outlast a gap; the later lines give new bounds.
  func afterGap(hadEveryStep: Bool) -> ReplayedServer {
    var server = Self.blank
    server.recording = recording.afterGap(hadEveryStep: hadEveryStep)
    server.bootstrapIndex = bootstrapIndex
    server.promises.term = promises.term
    server.promises.votes = promises.votes
    server.promises.disk = promises.disk
    server.promises.disk.forgetProcess()
    server.logHistory.hasOwnLines = logHistory.hasOwnLines
    return server
  }
}

extension ReplayedServer {
  /// Where the rules find each part during an event.
  final class Cells {
    let recording = Cell(blank.recording)
    let promises = Cell(blank.promises)
    let offered = Cell(blank._offered)
    let following = Cell(blank._following)
    let campaigns = Cell(blank.campaigns)
    let commitBounds = Cell(blank._commitBounds)
    let logHistory = Cell(blank.logHistory)
    let askedTerm = Cell(blank.askedTerm)
    let bootstrapIndex = Cell(blank.bootstrapIndex)
    let timeoutNow = Cell(blank._timeoutNow)
    let refutedTerm = Cell(blank.refutedTerm)
  }

  mutating func exchange(with cells: Cells) {
    cells.recording.exchange(&recording)
    cells.promises.exchange(&promises)
    cells.offered.exchange(&_offered)
    cells.following.exchange(&_following)
    cells.campaigns.exchange(&campaigns)
    cells.commitBounds.exchange(&_commitBounds)
    cells.logHistory.exchange(&logHistory)
    cells.askedTerm.exchange(&askedTerm)
    cells.bootstrapIndex.exchange(&bootstrapIndex)
    cells.timeoutNow.exchange(&_timeoutNow)
    cells.refutedTerm.exchange(&refutedTerm)
  }
}

/// A TimeoutNow that a server has received.
struct TimeoutOrder {
  let term: Term
  let witness: Witness
  /// Whether a campaign has followed it.
  var isObeyed = false
}
