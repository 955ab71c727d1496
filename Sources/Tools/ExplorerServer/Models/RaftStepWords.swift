import RaftModel
import TraceFormat

/// The names of the steps of the paper's model, as they appear in URLs.
enum RaftStepWords {
  static func verb(of action: Action) -> String {
    switch action {
    case .electionTimeout: "timeout"
    case .clientAppend: "command"
    case .sendAppendEntries: "append"
    case .sendHeartbeat: "heartbeat"
    case .receive(_, let again): again ? "duplicate" : "deliver"
    case .lose: "drop"
    case .restart: "crash"
    case .stepDown: "step-down"
    case .apply: "apply"
    case .takeSnapshot: "snapshot"
    case .sendInstallSnapshot: "install"
    case .changeMembership: "configure"
    case .leaveJointMembership: "leave-joint"
    case .transferLeadership: "transfer"
    case .abortTransfer: "abort-transfer"
    case .requestRead: "read"
    }
  }

  static func arguments(of action: Action) -> [String] {
    switch action {
    case .receive(let packet, again: _), .lose(let packet):
      [packet.source.modelName, packet.destination.modelName] + PacketWords(packet).name
    case .changeMembership(let i, to: let target):
      [i.modelName, "voters-" + target.voters.map(\.modelName).joined(separator: "-")]
        + (target.learners.isEmpty
          ? [] : ["learners-" + target.learners.map(\.modelName).joined(separator: "-")])
    default: [action.server, peer(of: action)].compactMap { $0?.modelName }
    }
  }

  /// The server that a leader's action is directed at.
  static func peer(of action: Action) -> ServerID? {
    switch action {
    case .sendAppendEntries(from: _, to: let j), .sendHeartbeat(from: _, to: let j),
      .sendInstallSnapshot(from: _, to: let j), .transferLeadership(from: _, to: let j):
      j
    default: nil
    }
  }

  /// A failed precondition, with the servers' names in place of the variables `i` and `j`.
  static func sentence(_ disabled: DisabledAction, of action: Action) -> String {
    let names: [Character: ServerID?] = ["i": action.server, "j": peer(of: action)]
    let text = Array(disabled.sentence)
    return text.indices.map { k in
      let isWord = (k == 0 || !text[k - 1].isLetter) && (k + 1 == text.count || !text[k + 1].isLetter)
      guard isWord, let server = names[text[k]] ?? nil else { return String(text[k]) }
      return server.modelName
    }.joined()
  }
}
