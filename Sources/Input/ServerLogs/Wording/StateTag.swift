import TraceEvents
import TraceIO

/// The role and the term that a line shows directly after its server, without words: `p2(L,4)`, `S0(4,Leader)`, `[2-4]`.
struct StateTag {
  private static let openings = Set("([{<:|/_-@,".utf8)

  /// The position of a number that may be the term.
  private(set) var number: Int?
  /// The role, if all lines of the shape show the same one.
  private(set) var role: Role?
  /// The position of a word that may be the role: `S1 [Leader]`.
  private(set) var roleWord: Int?

  init(_ pieces: [MessagePiece], server: Int) {
    roleWord = pieces.indices.dropFirst(server + 1).prefix(4).first {
      if case .word(let word) = pieces[$0] { Role(word: word) != nil } else { false }
    }
    guard server + 2 < pieces.count, case .text(let gap) = pieces[server + 1], pieces[server + 2].isNumber,
      gap.utf8.count <= 16, gap == " at " || gap.utf8.contains(where: Self.openings.contains),
      !gap.contains(">"),
      !gap.contains("<-")
    else { return }
    let letters = gap.filter(\.isLetter)
    let rest = if server + 3 < pieces.count, case .text(let text) = pieces[server + 3] { text } else { "" }
    let isFiller = letters.isEmpty || letters == "at" || LogLevel(named: Array(letters.utf8).span) != nil
    guard isFiller || Role(word: letters) != nil && rest.first?.isWhitespace != true else { return }
    number = server + 2
    let inside = rest.prefix { !")]}".contains($0) }
    role = Role(word: letters) ?? (inside.count < rest.count ? Role(word: inside.filter(\.isLetter)) : nil)
  }
}

extension Role {
  /// The role that a word or its initial stands for.
  init?(word: String) {
    guard let role = Lexicon.role(word: word) else { return nil }
    self = role
  }
}
