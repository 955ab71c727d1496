import TraceRendering

/// The state that servers have in every model, from which the effects of a step are worded.
struct ServerSummary: Equatable {
  struct Entry: Equatable {
    var term: Int
    /// Distinguishes entries of the same index and term.
    var identity: String
  }

  var name: String
  var role: String
  var term: Int
  var vote: String?
  /// The last index that the snapshot covers; 0 without a snapshot.
  var snapshotIndex = 0
  /// The entries after the snapshot.
  var entries: [Entry]
  var commitIndex: Int
  /// The servers whose votes a candidate has counted.
  var votes: [String] = []
  /// A leader's `nextIndex` and `matchIndex` for each follower.
  var progress: [Progress] = []
  /// The server to which a leader is transferring its leadership.
  var transferTarget: String?
  /// The read that a leader has accepted and not yet served, in words.
  var pendingRead: String?

  struct Progress: Equatable {
    var follower: String
    var next: Int
    var match: Int
  }

  private var lastIndex: Int { snapshotIndex + entries.count }

  func entry(at index: Int) -> Entry? {
    index > snapshotIndex && index <= lastIndex ? entries[index - snapshotIndex - 1] : nil
  }

  /// The state in a sentence, without the full stop.
  var sentence: String {
    let terms = entries.map { "\($0.term)" }.joined(separator: ", ")
    let log = entries.isEmpty ? "no entries" : "entries of terms [\(terms)]"
    let snapshot = snapshotIndex > 0 ? "a snapshot up to index \(snapshotIndex), " : ""
    return "\(name) is \(role) in term \(term), with \(vote.map { "a vote for \($0)" } ?? "no vote"), "
      + "\(snapshot)\(log) and commit index \(commitIndex)"
  }

  /// The part of the state that a property is about, in a sentence without the full stop.
  func sentence(about property: String) -> String {
    switch property {
    case "ReadIndexRule":
      return pendingRead.map { "\(name) has \($0)" } ?? "\(sentence); no follower has confirmed a read"
    case "TransferSafe":
      if let transferTarget { return "\(name) is transferring its leadership to \(transferTarget)" }
      return "\(progressSentence); it is not transferring leadership"
    case "MatchMonotonic", "NextGtMatch", "NextIndexMoves": return progressSentence
    default: return sentence
    }
  }

  private var progressSentence: String {
    guard !progress.isEmpty else { return sentence }
    let followers = progress.map { "nextIndex \($0.next) and matchIndex \($0.match) for \($0.follower)" }
    return "\(name) has last index \(lastIndex), with " + followers.joined(separator: ", and ")
  }

  /// What has changed since an earlier state, as phrases that follow the server's name.
  func changes(since old: ServerSummary) -> [String] {
    var phrases: [String] = []
    if term != old.term { phrases.append("moves to term \(term)") }
    if role != old.role { phrases.append("becomes \(role)") }
    if let vote, vote != old.vote || term != old.term {
      phrases.append("votes for \(vote == name ? "itself" : vote)")
    } else if vote == nil, old.vote != nil, term == old.term {
      phrases.append("forgets its vote")
    }
    if votes.count > 1, votes != old.votes {
      phrases.append("has the votes of \(Numerals.list(votes, "and"))")
    }
    phrases += logChanges(since: old) + progressChanges(since: old)
    if commitIndex > old.commitIndex { phrases.append("commits up to index \(commitIndex)") }
    if commitIndex < old.commitIndex { phrases.append("resets its commit index to \(commitIndex)") }
    return phrases
  }

  private func logChanges(since old: ServerSummary) -> [String] {
    guard snapshotIndex == old.snapshotIndex else {
      return ["now has a snapshot up to index \(snapshotIndex)"]
    }
    let kept = snapshotIndex + zip(entries, old.entries).prefix { $0 == $1 }.count
    return (kept < old.lastIndex ? ["deletes \(Numerals.entries(from: kept + 1, to: old.lastIndex))"] : [])
      + (kept < lastIndex ? ["appends \(Numerals.entries(from: kept + 1, to: lastIndex))"] : [])
  }

  private func progressChanges(since old: ServerSummary) -> [String] {
    zip(progress, old.progress).compactMap { new, old in
      guard new.follower == old.follower else { return nil }
      if new.match != old.match { return "sets matchIndex[\(new.follower)] to \(new.match)" }
      return new.next == old.next ? nil : "sets nextIndex[\(new.follower)] to \(new.next)"
    }
  }
}
