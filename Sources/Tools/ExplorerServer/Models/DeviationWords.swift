import RaftModel

/// How a mutant's step differs from Raft's, in the words of the whiteboard.
enum DeviationWords {
  static func sentence(_ deviation: Deviation, of action: Action, in state: ClusterState) -> String {
    switch deviation {
    case .notTaken(let disabled):
      return "Raft does not allow this step: it \(RaftStepWords.sentence(disabled, of: action))"
    case .sent(let packet): return "\(sending(packet, "sends")); by Raft's rules it does not"
    case .notSent(let packet): return "\(sending(packet, "does not send")); by Raft's rules it does"
    case .field(let field, of: let i, let found, let expected):
      return difference(field, of: i.modelName, found, expected, in: state) ?? deviation.sentence
    }
  }

  /// Returns nil for a field whose value the model already words well.
  private static func difference(
    _ field: ServerField, of name: String, _ found: ServerState, _ expected: ServerState,
    in state: ClusterState
  ) -> String? {
    switch field {
    case .nextIndex, .matchIndex:
      let own = field == .nextIndex ? found.nextIndex : found.matchIndex
      let right = field == .nextIndex ? expected.nextIndex : expected.matchIndex
      guard let j = state.allServers.first(where: { own[$0] != right[$0] }) else { return nil }
      return "\(field.rawValue)[\(j.modelName)] of \(name) is \(own[j]); by Raft's rules it is \(right[j])"
    case .votesGranted:
      return
        "\(name) has \(votes(found.votesGranted)); by Raft's rules it has \(votes(expected.votesGranted))"
    case .read: return "\(name) has \(read(found.read)); by Raft's rules it has \(read(expected.read))"
    case .machine: return "the state machine of \(name) is not in the state that Raft's rules give"
    default: return nil
    }
  }

  private static func sending(_ packet: Packet, _ verb: String) -> String {
    "\(packet.source.modelName) \(verb) \(PacketWords(packet).quotation) to \(packet.destination.modelName)"
  }

  private static func votes(_ voters: ServerSet) -> String {
    voters.isEmpty ? "no votes" : "votes from \(voters.names)"
  }

  /// Describes a pending read as the object of "has".
  static func read(_ read: PendingRead) -> String {
    guard read.isPending else { return "no pending read" }
    return
      "a pending read at index \(read.readIndex), which waits for heartbeat round \(read.round) and which "
      + (read.acknowledgedBy.isEmpty ? "no follower has confirmed" : "\(read.acknowledgedBy.names) confirmed")
  }
}
