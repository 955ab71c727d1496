extension String {
  /// Whether the text has the bytes of a phrase; `contains` compares characters, and takes many times as long.
  package func includes(_ phrase: String) -> Bool {
    let text = utf8.span
    let wanted = phrase.utf8.span
    guard wanted.count <= text.count else { return false }
    for start in 0...text.count - wanted.count {
      var matched = 0
      while matched < wanted.count, text[start + matched] == wanted[matched] { matched += 1 }
      if matched == wanted.count { return true }
    }
    return false
  }
}
