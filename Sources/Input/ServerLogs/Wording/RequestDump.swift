/// A request that Go printed without the names of its fields: `RequestVote args = &{3 1 0 0}`.
///
/// In Figure 2 of the Raft paper, both requests begin with the term and the sender.
struct RequestDump {
  let term: Int
  let sender: Int
  let isForVote: Bool

  init?(_ pieces: [MessagePiece]) {
    let start = pieces.indices.dropLast(6).first { place in
      pieces.text(before: place).hasSuffix("{")
        && [0, 2, 4, 6].allSatisfy { pieces[place + $0].isNumber }
        && [1, 3, 5].allSatisfy { [" ", " -"].contains(pieces[place + $0].text) }
    }
    guard let start else { return nil }
    let before = Phrase(Array(pieces[..<start]))
    let name = before.words.joined()
    isForVote = name.contains("requestvote") || name.contains("voterequest")
    guard isForVote || name.contains("appendentr"), !before.has(Vocabulary.responses) else { return nil }
    term = start
    sender = start + 2
  }
}

extension [MessagePiece] {
  /// Whether a number begins a reply that Go printed without the names of its fields, after both of its servers: `{3 true}`.
  func isTermOfReply(_ place: Int) -> Bool {
    let rest = place + 1 < count ? self[place + 1].text ?? "" : ""
    return self[place].isNumber && text(before: place).hasSuffix("{")
      && (rest.hasPrefix(" true") || rest.hasPrefix(" false")) && self[..<place].count { $0.text == nil } > 1
  }
}
