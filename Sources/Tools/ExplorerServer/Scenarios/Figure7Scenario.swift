extension GuidedScenario {
  /// Raft §5.3, Figure 7: a new leader repairs six kinds of follower logs.
  ///
  /// n2 to n7 are the figure's (a) to (f).
  static let figure7: GuidedScenario = {
    let x = ScenarioExchanges(serverCount: 7)
    let history = x.sequence(
      x.campaign(1, granted: [2, 3, 4]), x.commands(1, count: 3), x.replicate(1, to: [2, 3, 4, 5, 6, 7]),
      x.campaign(7, granted: [4, 5, 6]), x.commands(7, count: 3), x.crash(7),
      x.campaign(7, granted: [4, 5, 6]), x.commands(7, count: 5), x.crash(7),
      x.campaign(6, granted: [1, 2, 3]), x.commands(6), x.replicate(6, to: [3]),
      x.commands(6), x.replicate(6, to: [1, 2, 4, 5]), x.commands(6, count: 2), x.crash(6),
      x.campaign(1, granted: [2, 4, 5]), x.commands(1, count: 2), x.replicate(1, to: [2, 4, 5]),
      x.campaign(4, granted: [1, 2, 5]), x.commands(4, count: 2), x.replicate(4, to: [2]),
      x.commands(4), x.replicate(4, to: [1, 5]), x.commands(4), x.crash(4),
      x.campaign(5, granted: [1, 2, 3]), x.commands(5, count: 2), x.crash(5))
    return GuidedScenario(
      name: "figure-7", title: "Figure 7: repairing logs", setup: .raft(RaftSetup(serverCount: 7)),
      beats: [
        Beat(
          history,
          "Seven terms of crashes and lost messages have produced the logs of Figure 7; n2 to n7 are its (a) to (f). Undo shows how."
        ),
        Beat(
          x.campaign(1, granted: [2, 3, 6, 7], refused: [4, 5]),
          "n1 wins term 8. n4 and n5 refuse, because their logs are more up to date. n7's log is longer, but ends in an older term."
        ),
        Beat(
          x.replicate(1, to: [2], rejected: 1, accepted: 0),
          "A new leader assumes that every log equals its own. n2 has no entry 10, so it rejects, and n1 lowers nextIndex."
        ),
        Beat(
          x.replicate(1, to: [2]),
          "Both have entry 9 of term 6, so their logs agree up to there. n2 accepts entry 10."),
        Beat(
          x.replicate(1, to: [3], rejected: 6, accepted: 2),
          "n3 lacks six entries. n1 goes back one index per rejection, and then sends all that is missing."),
        Beat(
          x.replicate(1, to: [6], rejected: 5, accepted: 2),
          "n6 has entries 6 and 7, but from term 4. They were never committed, and the leader's entries replace them."
        ),
        Beat(
          x.replicate(1, to: [7], rejected: 7, accepted: 2),
          "n7 led terms 2 and 3 but replicated nothing. It loses everything after entry 3."),
        Beat(
          x.replicate(1, to: [4, 5]),
          "n4 and n5 accept at once and keep their extra entries. A follower deletes entries only when they conflict."
        ),
        Beat(x.commands(1), "A client command gives n1 its first entry of term 8, at index 11."),
        Beat(
          x.replicate(1, to: [4, 5]),
          "Now the extra entries of n4 and n5 conflict with the leader's, and are deleted."),
        Beat(
          x.replicate(1, to: [2, 3, 6, 7]),
          "All logs are equal and entry 11 is committed. The leader never changed an entry of its own."),
      ])
  }()
}
