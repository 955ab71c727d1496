import RaftModel
import TraceFormat
import TraceRendering

/// A message in flight, in words for its buttons and for URLs.
struct PacketWords {
  private let packet: Packet

  init(_ packet: Packet) { self.packet = packet }

  var title: String {
    switch packet.kind {
    case .requestVoteRequest: "RequestVote"
    case .requestVoteResponse: packet.voteGranted ? "Vote granted" : "Vote refused"
    case .preVoteRequest: "PreVote"
    case .preVoteResponse: packet.voteGranted ? "Pre-vote granted" : "Pre-vote refused"
    case .appendEntriesRequest: packet.entries.isEmpty ? "Heartbeat" : "AppendEntries"
    case .appendEntriesResponse: packet.success ? "Append accepted" : "Append rejected"
    case .installSnapshotRequest: "InstallSnapshot"
    case .installSnapshotResponse: "Snapshot reply"
    case .timeoutNow: "TimeoutNow"
    }
  }

  /// The fields that the receiver acts on.
  var detail: String {
    let fields: [String] =
      switch packet.kind {
      case .requestVoteRequest, .preVoteRequest:
        [packet.lastLog.index == .zero ? "empty log" : "last \(Self.words(packet.lastLog))"]
      case .appendEntriesRequest:
        (packet.entries.isEmpty ? [] : [entries])
          + [
            packet.prevLog.index == .zero ? "at the start of the log" : "after \(Self.words(packet.prevLog))",
            "commit index \(packet.leaderCommit)",
          ]
      case .appendEntriesResponse:
        ["\(packet.success ? "matches up to" : "no match at") entry \(packet.matchIndex)"]
      case .installSnapshotResponse: ["matches up to entry \(packet.matchIndex)"]
      case .installSnapshotRequest: ["up to \(Self.words(packet.snapshot.position))"]
      case .requestVoteResponse, .preVoteResponse, .timeoutNow: []
      }
    return (["term \(packet.term)"] + fields).joined(separator: ", ")
  }

  /// The title in quotation marks, with the details in parentheses.
  var quotation: String { "“\(title)” (\(detail))" }

  /// The words that identify the message among those between the same two servers.
  var name: [String] {
    let term = "t\(packet.term)"
    let round = packet.round == 0 ? [] : ["round\(packet.round)"]
    switch packet.kind {
    case .requestVoteRequest: return ["vote", term]
    case .requestVoteResponse: return [packet.voteGranted ? "granted" : "refused", term]
    case .preVoteRequest: return ["pre-vote", term, "last\(packet.lastLog.index)"]
    case .preVoteResponse: return [packet.voteGranted ? "pre-granted" : "pre-refused", term]
    case .appendEntriesRequest:
      let range = "\(packet.prevLog.index)-\(packet.lastNewIndex)"
      return ["append", term, range, "c\(packet.leaderCommit)"] + round
    case .appendEntriesResponse:
      return [packet.success ? "accepted" : "rejected", term, "\(packet.matchIndex)"] + round
    case .installSnapshotRequest: return ["install", term, "\(packet.snapshot.position.index)"]
    case .installSnapshotResponse: return ["installed", term, "\(packet.matchIndex)"]
    case .timeoutNow: return ["timeout-now", term]
    }
  }

  private var entries: String { Numerals.entries(from: packet.prevLog.index.next, to: packet.lastNewIndex) }

  private static func words(_ position: LogPosition) -> String {
    "entry \(position.index) of term \(position.term)"
  }
}
