import RaftModel

/// Raft §5.4.2, Figure 8: why a leader does not commit an entry of an earlier term by counting its copies.
extension GuidedScenario {
  private static let five = ScenarioExchanges(serverCount: 5)

  /// Parts (a) to (c), up to where a majority has the entry of term 2.
  private static func figure8Beginning(majority: String) -> [Beat] {
    [
      Beat(
        five.sequence(
          five.campaign(2, granted: [1, 3]), five.commands(2), five.replicate(2, to: [1, 3, 4, 5])),
        "All five servers have one entry from term 1. Watch index 2 of the logs."),
      Beat(five.campaign(1, granted: [2, 3]), "(a) n1 wins term 2 with the votes of n2 and n3."),
      Beat(
        five.commands(1) + five.replicate(1, to: [2]),
        "(a) n1 appends an entry at index 2 and replicates it only to n2."),
      Beat(
        five.sequence(five.crash(1), five.campaign(5), five.campaign(5, granted: [3, 4])),
        "(b) n1 crashes. On its second try n5 wins term 3, with the votes of n3 and n4, which lack that entry."
      ),
      Beat(five.commands(5), "(b) n5 appends a different entry at index 2, and sends it to nobody."),
      Beat(
        five.sequence(five.crash(5), five.campaign(1), five.campaign(1, granted: [2, 3])),
        "(c) n5 crashes. n1 is back, and on its second try it wins term 4."),
      Beat(five.replicate(1, to: [2]) + five.replicate(1, to: [3], rejected: 1), majority),
      Beat(five.commands(1), "(c) n1 appends an entry of its own term 4, but has not yet replicated it."),
    ]
  }

  private static let figure8Uncommitted = figure8Beginning(
    majority:
      "(c) n1 copies its entry of term 2 to n3. A majority has it, yet n1 does not commit it. Why not?")

  private static let figure8Election = five.sequence(
    five.crash(1), five.campaign(5), five.campaign(5, granted: [2, 3, 4]))

  static let figure8 = GuidedScenario(
    name: "figure-8", title: "Figure 8 (d): a majority is not enough",
    setup: .raft(RaftSetup(serverCount: 5)),
    beats: figure8Uncommitted + [
      Beat(
        figure8Election,
        "(d) n1 crashes. n5's log ends in term 3, which is later than term 2, so n2, n3 and n4 elect it in term 5."
      ),
      Beat(
        five.replicate(5, to: [1, 2, 3, 4], rejected: 1),
        "(d) n5 overwrites the entry that a majority had. No property is violated, because n1 never committed it."
      ),
    ])

  static let figure8Committed = GuidedScenario(
    name: "figure-8e", title: "Figure 8 (e): committing safely", setup: .raft(RaftSetup(serverCount: 5)),
    beats: figure8Uncommitted + [
      Beat(
        five.replicate(1, to: [2, 3]),
        "(e) A majority has the entry of n1's own term. n1 commits it, and with it the entry of term 2."),
      Beat(
        five.sequence(five.crash(1), five.campaign(5), five.campaign(5, granted: [4], refused: [1, 2, 3])),
        "(e) n1 crashes, but n5 cannot win: three logs end in term 4. Every future leader has the committed entries."
      ),
    ])

  static let figure8WithoutRule = GuidedScenario(
    name: "figure-8-broken", title: "Figure 8 without the commit rule",
    setup: .raft(RaftSetup(mutation: CommitOldTerm.self, serverCount: 5)),
    beats: figure8Beginning(
      majority:
        "(c) n1 copies its entry of term 2 to n3. This faulty Raft commits it, because a majority has it.")
      + [
        Beat(figure8Election, "(d) n1 crashes, and n5 is elected in term 5 without the committed entry."),
        Beat(
          five.replicate(5, to: [1, 2, 3, 4], rejected: 1),
          "(d) n5 overwrites the committed entry everywhere. A client was told that its command is safe, and it is lost."
        ),
      ])
}
