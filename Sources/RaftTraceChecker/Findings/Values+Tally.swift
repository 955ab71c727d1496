extension Values {
  /// The servers that may support a decision, out of so many voters.
  package struct Tally: Hashable, Sendable {
    package let supporters: [ServerID]
    /// Those of them whose support has a line.
    package let shown: [ServerID]
    package let voterCount: Int
    /// The voters that had cleared their votes, and whose second votes would have made a quorum.
    package internal(set) var forgetful: [ServerID] = []

    package init(supporters: [ServerID], shown: [ServerID], voterCount: Int) {
      self.supporters = supporters
      self.shown = shown
      self.voterCount = voterCount
    }

    /// Those of the voters whose support has a line; no other supports the decision.
    init(among voters: [ServerID], supports: (ServerID) -> Bool) {
      let supporters = voters.filter(supports)
      self.init(supporters: supporters, shown: supporters, voterCount: voters.count)
    }

    package var needed: Int { Quorum.majority(of: voterCount) }
  }
}
