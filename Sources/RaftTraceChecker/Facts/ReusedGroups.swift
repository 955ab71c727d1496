import TraceFormat

/// Groups that a server deleted and had again: the name may be of two, whose terms and indices both count from the beginning.
struct ReusedGroups {
  private struct Replica: Hashable {
    var member: GroupMember
    var file: FileID
  }

  private var deleted: Set<Replica> = []
  private(set) var groups: Set<GroupID> = []

  mutating func consider(_ event: TraceEvent) {
    let replica = Replica(
      member: GroupMember(group: event.group, server: event.server), file: event.position.file)
    switch event.kind {
    case .troubleReported(let report): if report.trouble == .groupDeleted { deleted.insert(replica) }
    // A member that ends may still say so, and step down.
    case .stop, .roleChanged(.follower): break
    default: if deleted.contains(replica) { groups.insert(event.group) }
    }
  }
}
