package import TraceCore

/// An election or a series of pre-vote rounds that a server did not win, and why.
package struct FailedCampaign: ServerFact {
  /// Why the campaign failed; `explanation` has the sentence for each case.
  package enum Cause: String, Sendable {
    case splitVote, rival, staleLog, noAnswer, timedOut, gaveWay, leaderKnown, notInConfiguration, superseded
    case lostToAnother, endNotShown, restarted, unknown
  }

  /// The candidate's last entry and that of a voter; the terms are given only if they differ.
  package struct StaleLog: Hashable, Sendable {
    var index: LogIndex?
    var term: Term?
    var voterIndex: LogIndex?
    var voterTerm: Term?
    /// The number of entries that the candidate lacks.
    var deficit: Int?
    /// The number of rejections, if more voters rejected the candidate than are shown to have a newer log.
    var rejections: Int?
  }

  package var server: ServerID
  package var term: Term?
  package var isPreVote = false
  /// Whether the logs do not show how it ended.
  package var isOpen = false
  /// How many consecutive rounds, or elections in unknown terms, failed in this way.
  package var repetitions: Int?
  package var cause = Cause.unknown
  /// The servers that the cause is about.
  package var others: [ServerID] = []
  package var staleLog: StaleLog?
  /// The votes of an open campaign, including its own.
  package var votes: Int?
  /// The servers that an open campaign asked, including itself.
  package var asked: Int?
  package var lines: [SourcePosition] = []

  /// Whether it says why the campaign failed, and not only how it ended.
  package var namesCause: Bool {
    ![.endNotShown, .timedOut, .unknown, .superseded, .restarted].contains(cause)
  }
  package var isNotable: Bool { cause != .endNotShown || !others.isEmpty }

  package func sentence(_ words: any Wording) -> String {
    let (name, inTerm) = (words.name(server), "in \(words.term(term))")
    let what =
      switch (isPreVote, isOpen) {
      case (true, false): "\(name) lost \(words.count(repetitions ?? 1, "pre-vote round")) \(inTerm)"
      case (true, true): "\(name) asked for pre-votes \(inTerm)"
      case (false, true): "\(name) started an election \(inTerm)"
      case _ where term == nil && cause != .staleLog:
        "\(name) lost \(words.count(repetitions ?? 1, "election"))"
      default: "\(name) lost the election \(inTerm)"
      }
    guard let votes, let asked else { return "\(what): \(explanation(words))." }
    return
      "\(what): \(explanation(words)). It had \(votes) of \(asked) votes and needed \(Quorum.majority(of: asked))."
  }

  private func explanation(_ words: any Wording) -> String {
    let them = others.isEmpty ? "another server" : words.names(others)
    switch cause {
    case .splitVote: return "the vote was split with \(them)"
    case .rival: return "\(them) also ran in that term"
    case .staleLog:
      let deficit = (isPreVote ? nil : staleLog?.deficit).map { "\(words.entries($0)) " } ?? ""
      let rejections = staleLog?.rejections.map { ", and \($0) servers rejected it" } ?? ""
      return
        "its log (\(words.logEnd(staleLog?.index, staleLog?.term))) was \(deficit)behind that of \(them) "
        + "(\(words.logEnd(staleLog?.voterIndex, staleLog?.voterTerm)))\(rejections)"
    case .noAnswer:
      return others.isEmpty ? "no vote request or reply is logged" : "no reply from \(them) is logged"
    case .timedOut: return "it timed out without a majority"
    case .gaveWay: return "it became a follower again, probably after hearing from a leader or a higher term"
    case .leaderKnown:
      // A rejection does not say which of the rounds of a term it answers.
      return
        "\(repetitions ?? 1 > 1 ? "at least one" : "it") was rejected by \(them), which still had a leader"
    case .notInConfiguration: return "it is not a voter in its own configuration"
    case .superseded:
      return others.isEmpty ? "a higher term began" : "it heard from \(them) in the same or a higher term"
    case .lostToAnother: return "\(them) won"
    case .endNotShown:
      return others.isEmpty
        ? "no line shows that it got a majority" : "no result and no reply from \(them) is logged"
    case .restarted: return "it stopped or restarted"
    case .unknown:
      return others.isEmpty
        ? "the logs do not show why" : "\(them) rejected it, for a reason that is not logged"
    }
  }
}
