import TraceEvents
import TraceIO

/// Detects that several groups or servers were read as one, because an unknown frame does not distinguish them.
///
/// Such a mixture looks like a server whose term decreases, or that campaigns, wins or votes twice in a term, without a restart.
/// It is indistinguishable from a real violation, so the file is rejected.
struct HiddenOwners {
  private struct Key: Hashable {
    let file: FileID
    let server: ServerID
    let group: GroupID
  }

  /// What a server has done in its latest term since it started.
  private struct Record {
    var term = Term.zero
    var termLine: UInt32 = 0
    var vote: (candidate: ServerID, term: Term, line: UInt32)?
    var victory: TraceEvent?
  }

  private var records: [Key: Record] = [:]

  /// Records an event and describes the contradiction that it reveals, if any.
  mutating func contradiction(in event: TraceEvent, _ symbols: TraceSymbols) -> String? {
    let key = Key(file: event.position.file, server: symbols.canonical(event.server), group: event.group)
    switch event.kind {
    case .start, .stop, .crash:
      records[key] = nil
      return nil
    default: break
    }
    var record = records[key] ?? Record()
    defer { records[key] = record }
    let line = event.position.line
    func describe(_ what: String, since earlier: UInt32) -> String {
      let name = ReadingError.escape(symbols.displayName(event.server))
      return "that \(name) \(what) without a restart (lines \(earlier) and \(line))"
    }
    if let term = event.observation.currentTerm.value {
      // Only a server that starts with an empty disk is in term 0, even if an excerpt lacks the line of its start.
      if term == .zero { record = Record() }
      if term < record.term {
        return describe("goes from term \(record.term) to \(term)", since: record.termLine)
      }
      if term > record.term { record.victory = nil }
      record.term = term
      record.termLine = line
      if case .roleChanged(let role) = event.kind, role == .leader || role == .candidate {
        // Overlapping excerpts repeat a line with its time.
        if let victory = record.victory, victory.time != event.time || event.time == .unknown {
          return describe("wins term \(term) and then competes for it again", since: victory.position.line)
        }
        if role == .leader { record.victory = event }
      }
    }
    guard let (candidate, term) = Self.vote(in: event) else { return nil }
    if let vote = record.vote, vote.term == term,
      symbols.canonical(vote.candidate) != symbols.canonical(candidate)
    {
      return describe("votes for two candidates in term \(term)", since: vote.line)
    }
    record.vote = (candidate, term, line)
    return nil
  }

  /// The vote that an event shows; a candidate and a leader have voted for themselves.
  private static func vote(in event: TraceEvent) -> (candidate: ServerID, term: Term)? {
    switch event.kind {
    case .roleChanged(.candidate), .roleChanged(.leader):
      event.observation.currentTerm.value.map { (event.server, $0) }
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote:
      vote.term.value.map { (vote.candidate, $0) }
    default: nil
    }
  }
}
