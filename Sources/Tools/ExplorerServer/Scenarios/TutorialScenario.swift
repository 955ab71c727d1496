import RaftModel

extension GuidedScenario {
  /// A shortest run in which the tutorial's final specification violates Leader Append-Only.
  static let tutorialBug = GuidedScenario(
    name: "tutorial-bug", title: "The tutorial's bug: two concurrent actions",
    setup: .tutorial(TutorialSetup(.replication, concurrency: 2)),
    beats: [
      Beat(
        [], "The tutorial checks its specification with one action at a time. Here two may be interleaved."),
      Beat(["start.Node0.ElectionTimeout"], "Node0 times out and becomes a candidate in term 1."),
      Beat(["run.Node0.ElectionTimeout"], "It notes the term and counts its own vote."),
      Beat(["run.Node0.ElectionTimeout.for0.for1"], "It asks Node1, which votes for it."),
      Beat(["run.Node0.ElectionTimeout"], "Node0 has a majority, but its loop has yet to ask Node2."),
      Beat(
        ["start.Node1.ElectionTimeout"],
        "Meanwhile Node1 times out and starts term 2. Two actions are running."),
      Beat(["run.Node1.ElectionTimeout"], "Node1 notes the term and counts its own vote."),
      Beat(["run.Node1.ElectionTimeout.for1.for2"], "Node2 votes for Node1 in term 2."),
      Beat(["run.Node1.ElectionTimeout"], "Node1 also has a majority, and has yet to ask Node0."),
      Beat(
        ["run.Node0.ElectionTimeout.for2"],
        "Node2 refuses Node0. The reply carries no term, so Node0 does not learn of term 2."),
      Beat(["run.Node0.ElectionTimeout"], "With two votes of three, Node0 becomes leader of term 1."),
      Beat(["run.Node0.ElectionTimeout"], "Node0's election ends. So far this is legal Raft."),
      Beat(
        ["start.Node0.SubmitCommand"],
        "A client submits a command. SubmitCommand checks that Node0 is the leader, but only this once."),
      Beat(["run.Node0.SubmitCommand"], "Node0 appends the entry, with term 1."),
      Beat(
        ["run.Node1.ElectionTimeout.for0"],
        "Node1's request makes Node0 a follower in term 2. But Node0's SubmitCommand is still running."),
      Beat(
        ["run.Node0.SubmitCommand"],
        "This is the bug: Node0, now a follower, calls AppendEntries with its current term, 2, as if it led that term."
      ),
      Beat(["run.Node1.ElectionTimeout"], "While that call waits, Node1 becomes the real leader of term 2."),
      Beat(["run.Node1.ElectionTimeout"], "Node1's election ends, so another action can start."),
      Beat(["start.Node1.SubmitCommand"], "A client submits a command to Node1."),
      Beat(["run.Node1.SubmitCommand"], "Node1 appends it at index 1, with term 2."),
      Beat(
        ["run.Node0.SubmitCommand"],
        "Node0's call resumes. Its term is current, so the leader deletes its own entry. A sender must recheck that it leads."
      ),
    ])
}
