/// Memberships that a program prints with a line for each member.
struct MembershipBlocks {
  /// What a line is of such a block.
  enum Part: String, Sendable { case begins, continues, ends }

  /// A longer list is no membership, but blocks whose first and last lines no rule takes.
  private static let memberMaximum = 256

  private var blocks: [LineOwner: (members: MemberLists, hasEnded: Bool)] = [:]

  /// Takes note of a line and of the members that it shows itself.
  mutating func add(_ part: Part, _ members: MemberLists, of owner: LineOwner) {
    var block = blocks[owner] ?? (MemberLists(), false)
    if part == .begins || part == .continues && block.hasEnded || block.members.count > Self.memberMaximum {
      block.members.clear()
    }
    block.members.formUnion(members)
    blocks[owner] = (block.members, part == .ends)
  }

  /// Those of the owner's latest block.
  func members(of owner: LineOwner) -> MemberLists { blocks[owner]?.members ?? MemberLists() }
}
