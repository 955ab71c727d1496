import ProtobufDecoding
import TraceEvents
import TraceIO

/// A member that an entry of etcd's log adds or removes.
///
/// etcd, `raftpb.ConfChange`. A server may reject the change when it applies the entry, so it implies no configuration.
struct EtcdMemberChange {
  var node: UInt64
  var isRemoval: Bool
  /// The member's display name; only a cluster's initial members have one at this point.
  var name: String?

  /// nil for other entries, and for a change of a member's addresses.
  init?(_ entry: WALEntry) {
    // The raftpb values of `EntryConfChange`, `ConfChangeRemoveNode` and `ConfChangeUpdateNode`.
    let changeEntry: Int32 = 1
    let removal: Int32 = 1
    let update: Int32 = 2
    guard entry.type == changeEntry, let change = WALMemberChange(protobuf: [UInt8](entry.data).span),
      change.node != 0, change.type != update
    else { return nil }
    node = change.node
    isRemoval = change.type == removal
    name = try? Self.name(in: [UInt8](change.context).span)
  }

  private static func name(in member: Span<UInt8>) throws(JSONError) -> String? {
    var json = JSONScanner()
    try json.enterObject(member)
    while let key = try json.nextKey(member) {
      if member.extracting(key.range).decoded == "name" {
        let name = member.extracting(try json.string(member).range).decoded
        return name.isEmpty ? nil : name
      }
      try json.skipValue(member)
    }
    return nil
  }
}
