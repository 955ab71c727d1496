import TraceEvents

/// Assembles the member lists that a program logs with one line per member.
struct MembershipBlocks {
  /// A line's position in such a block.
  enum Part: String, Sendable { case begins, continues, ends }

  /// A longer list results from blocks whose first and last lines no rule matches, and is discarded.
  private static let memberMaximum = 256

  private var blocks: [LineOwner: (members: MemberLists, hasEnded: Bool)] = [:]

  /// Adds a line and the members that it lists.
  mutating func add(_ part: Part, _ members: MemberLists, of owner: LineOwner) {
    var block = blocks[owner] ?? (MemberLists(), false)
    if part == .begins || part == .continues && block.hasEnded || block.members.count > Self.memberMaximum {
      block.members.clear()
    }
    block.members.formUnion(members)
    blocks[owner] = (block.members, part == .ends)
  }

  /// The members of the owner's latest block.
  func members(of owner: LineOwner) -> MemberLists { blocks[owner]?.members ?? MemberLists() }
}
