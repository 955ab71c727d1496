package import TraceEvents

/// A line that shows that a server led.
///
/// The sightings with a term are the history's leaderships, and the others its unplaced leaders. The ledger decides who leads.
package struct LeaderSighting {
  package enum Kind: Equatable {
    /// The witness leads in the segment with this index.
    case leading(segment: Int)
    /// The witness logs what only a leader does as it leaves office, and the peer that made it leave or takes over.
    indirect case leaving(EndReason, peer: ServerID?)
    /// The witness lost contact with the leader, or lost its own leadership.
    case lost
    /// The leader told the witness to take over (dissertation §3.10).
    case handedOver
    /// The witness got a reply to entries, with a higher term than this one.
    case answered(in: Term)
    case followed(isAssumed: Bool)
    /// The witness got a message that only a leader sends.
    case heard
    /// The witness turned down so many vote requests while it had a leader (dissertation §4.2.3).
    indirect case refusal(candidate: ServerID?, count: Int)
  }

  package let kind: Kind
  /// Nil if a refusal does not name it.
  package let leader: ServerID?
  /// The term that it led, if the line shows that.
  package let term: Term?
  /// The server that logged the line.
  package let witness: ServerID
  @Compact package var stamp: Stamp
}

extension ServerRecord {
  /// All that the server's lines show about leaders.
  var leaderSightings: [LeaderSighting] {
    var all: [LeaderSighting] = []
    func add(_ kind: LeaderSighting.Kind, _ leader: ServerID?, _ stamp: Stamp, term: Term? = nil) {
      all.append(LeaderSighting(kind: kind, leader: leader, term: term, witness: server, stamp: stamp))
    }
    for (i, segment) in segments.enumerated() {
      if segment.leads {
        add(.leading(segment: i), server, segment.begin, term: segment.term)
      } else if let leader = segment.leader, leader != server {
        let term = segment.leaderTermIsShown ? segment.term : nil
        add(.followed(isAssumed: segment.leaderIsAssumed), leader, segment.begin, term: term)
      }
    }
    for (leader, term, stamp) in heardLeaders {
      if leader == server {
        add(.answered(in: term), server, stamp)
      } else {
        add(.heard, leader, stamp, term: term)
      }
    }
    for spell in signs {
      if let reason = spell.endReason { add(.leaving(reason, peer: spell.peer), server, spell.first) }
      if spell.trouble == .leaderLost, let leader = spell.peer { add(.lost, leader, spell.first) }
      if spell.trouble == .requestIgnored {
        add(.refusal(candidate: spell.peer, count: 1), nil, spell.first)
        if spell.reports > 1 {
          add(.refusal(candidate: spell.peer, count: spell.reports - 1), nil, spell.last)
        }
      }
    }
    // A program that reports such refusals has other reasons for the rest.
    let reportsRefusals = signs.contains { $0.trouble == .requestIgnored }
    for milestone in milestones {
      switch milestone.kind {
      case .transferSent(let heir): add(.leaving(.transfer, peer: heir), server, milestone.stamp)
      case .transferReceived(let leader): add(.handedOver, leader, milestone.stamp)
      case .decided(let vote, let voter)
      where !vote.isGranted && !reportsRefusals && voter.leader.isKnownToDiffer(from: vote.candidate):
        add(.refusal(candidate: vote.candidate, count: 1), voter.leader, milestone.stamp)
      default: break
      }
    }
    return all
  }
}

extension Stamp {
  /// Whether this is an earlier line of the same file.
  package func isAbove(_ other: Stamp) -> Bool {
    position.file == other.position.file && position < other.position
  }

  func isAtOrAbove(_ other: Stamp) -> Bool { position == other.position || isAbove(other) }
}
