package import TraceEvents
package import TraceHistory

/// The lines of a server that show something which no error names.
package struct ServerNote: Fact {
  package enum Kind: Sendable {
    case rejectedOtherCluster, outlivedCluster, ledEarlierCluster
    case evictedByRecovery, followedEarlierLeader
    case startedSealed, startedInSecondLog, stoppedAtEachStart, stoppedRaft
    case unsealedLater, lastLineAsLeader
  }

  package let party: Party
  package let kind: Kind
  package var lines: [SourcePosition]

  package init(party: Party, kind: Kind, lines: [SourcePosition]) {
    self.party = party
    self.kind = kind
    self.lines = lines
  }

  package var subject: ServerID? { party.server }
}
