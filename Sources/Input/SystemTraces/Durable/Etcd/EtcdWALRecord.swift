import ProtobufDecoding
import SwiftProtobuf
import TraceEvents

/// A decoded record of etcd's write-ahead log.
///
/// etcd, `server/storage/wal`, `walpb.Record` and `raftpb`.
enum EtcdWALRecord {
  /// `cluster` distinguishes successive clusters of the same servers; nil if it is not recorded.
  case metadata(node: UInt64, cluster: UInt64? = nil)
  case entry(index: LogIndex, term: Term, payload: PayloadHash, EtcdMemberChange? = nil)
  case state(term: Term, vote: UInt64, commit: LogIndex)
  /// The membership is recorded since etcd 3.5, and nil before.
  case snapshot(index: LogIndex, term: Term, WALMembership? = nil)
}

extension EtcdWALRecord {
  /// The result of decoding a frame.
  enum Reading {
    case record(EtcdWALRecord)
    case nothingOfRaft
    /// The data is not a valid protobuf.
    case malformed

    /// Decodes a frame by its type: 1 is metadata, 2 an entry, 3 the hard state, 4 a checksum, 5 a snapshot.
    init(_ frame: WALRecord) {
      switch frame.type {
      case 1:
        self = Self.read(frame) { (data: WALMetadata) in
          .metadata(node: data.node, cluster: data.cluster == 0 ? nil : data.cluster)
        }
      case 2:
        self = Self.read(frame) { (entry: WALEntry) in
          // Dumps identify an entry's content by the same digest.
          let digest = SHA1.prefix(of: [UInt8](entry.data).span)
          return .entry(
            index: LogIndex(entry.index), term: Term(entry.term), payload: PayloadHash(of: digest.span),
            EtcdMemberChange(entry))
        }
      case 3:
        self = Self.read(frame) { (state: WALHardState) in
          .state(term: Term(state.term), vote: state.vote, commit: LogIndex(state.commit))
        }
      case 5:
        self = Self.read(frame) { (snapshot: WALSnapshot) in
          .snapshot(
            index: LogIndex(snapshot.index), term: Term(snapshot.term),
            snapshot.hasMembership ? snapshot.membership : nil)
        }
      default: self = .nothingOfRaft
      }
    }

    private static func read<Data: SwiftProtobuf.Message>(
      _ frame: WALRecord, _ convert: (Data) -> EtcdWALRecord
    ) -> Reading {
      Data(protobuf: [UInt8](frame.data).span).map { .record(convert($0)) } ?? .malformed
    }
  }
}
