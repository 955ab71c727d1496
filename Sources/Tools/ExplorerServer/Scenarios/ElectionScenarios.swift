extension GuidedScenario {
  /// Raft §5.2 and §5.3: an election and the first committed entry.
  static let firstElection = GuidedScenario(
    name: "first-election", title: "A first election", setup: .raft(RaftSetup()),
    beats: [
      Beat(
        [], "All three servers start as followers in term 0. There is no leader, so nobody sends heartbeats."),
      Beat(
        ["timeout.n1"],
        "n1's election timer expires first. It starts term 1 as a candidate, votes for itself and asks the others."
      ),
      Beat(
        ["deliver.n1.n2.vote"],
        "n2 sees a higher term and adopts it. It has not voted in term 1 and n1's log is up to date, so it grants its vote."
      ),
      Beat(
        ["deliver.n2.n1.granted"],
        "Two votes of three are a majority. n1 becomes leader without waiting for n3."),
      Beat(
        ["drop.n1.n3.vote"], "The request to n3 is lost. That does no harm: Raft never needs all servers."),
      Beat(
        ["heartbeat.n1.n3"], "The leader announces itself with a heartbeat: an AppendEntries without entries."
      ),
      Beat(
        ["deliver.n1.n3.append"],
        "n3 learns of term 1 and its leader. It follows n1 although it never voted for it."),
      Beat(["deliver.n3.n1.accepted"], "n3's reply tells the leader that their logs agree."),
      Beat(
        ["command.n1"],
        "A client sends a command. n1 appends it to its log, but one copy is not yet committed."),
      Beat(["append.n1.n2"], "n1 sends the entry to n2."),
      Beat(
        ["deliver.n1.n2.append"],
        "n2 stores the entry. A majority now has it, but the leader does not know yet."),
      Beat(
        ["deliver.n2.n1.accepted"],
        "With n2's reply, n1 commits the entry. Now try to lose it: crash n1, time out n3 and see who votes for n3."
      ),
    ])

  /// Raft §5.2: two candidates divide the votes, and a new term decides.
  static let splitVote = GuidedScenario(
    name: "split-vote", title: "A split vote", setup: .raft(RaftSetup(serverCount: 4)),
    beats: [
      Beat(
        [],
        "With four servers, a candidate needs three votes. Two election timers are about to expire together."),
      Beat(["timeout.n1"], "n1 becomes a candidate in term 1 and votes for itself."),
      Beat(["timeout.n4"], "n4 times out before n1's request arrives. It is a candidate in the same term."),
      Beat(["deliver.n1.n2.vote"], "n2 hears from n1 first and votes for it."),
      Beat(["deliver.n4.n3.vote"], "n3 hears from n4 first and votes for it."),
      Beat(["deliver.n2.n1.granted"], "n1 has two votes, one short of a majority."),
      Beat(["deliver.n3.n4.granted"], "n4 also has two. Every server has now used its vote for term 1."),
      Beat(["deliver.n1.n3.vote"], "n3 refuses n1. One vote per term is what prevents two leaders."),
      Beat(["deliver.n4.n2.vote"], "n2 refuses n4 for the same reason."),
      Beat(
        ["deliver.n3.n1.refused", "deliver.n2.n4.refused", "drop.n1.n4.vote", "drop.n4.n1.vote"],
        "The remaining messages change nothing. Term 1 will never have a leader."),
      Beat(
        ["timeout.n4"],
        "Timeouts are random, so one candidate usually retries well before the other. n4 starts term 2."),
      Beat(
        ["deliver.n4.n1.vote"],
        "The higher term turns n1 into a follower with a fresh vote, which it gives to n4."),
      Beat(["deliver.n4.n3.vote"], "n3 also has a fresh vote in term 2."),
      Beat(["deliver.n1.n4.granted"], "n4 has two votes again."),
      Beat(
        ["deliver.n3.n4.granted"], "The third vote makes n4 leader. The split vote cost time, but not safety."
      ),
    ])
}
