extension SpecVocabulary {
  /// The vocabulary with the prefix or suffix that a first state puts on the word for a follower, as in `L_Follower`.
  ///
  /// Only that affix is accepted on the other roles, so `NOT_LEADER` and `RetiredLeader` stay unknown.
  func withAffixes(of state: SpecState) -> SpecVocabulary {
    let all = SpecPlace.all(in: state)
    var mapping = mapping
    for place in all + all.flatMap({ $0.parts(in: state) }) {
      let words = place.values(in: state).compactMap(\.caseName)
      let affixes = words.lazy.filter { role(of: .text($0)) == nil }.map {
        $0.lowercased().split(separator: "follower", omittingEmptySubsequences: false)
      }
      guard let affix = affixes.first(where: { $0.count == 2 }),
        words.allSatisfy({ $0.lowercased().hasPrefix(affix[0]) && $0.lowercased().hasSuffix(affix[1]) })
      else { continue }
      mapping.roles += self.mapping.roles.filter { $0.word.count > 1 }.map {
        (affix[0] + $0.word + affix[1], $0.role)
      }
    }
    return mapping.roles.count == self.mapping.roles.count ? self : SpecVocabulary(mapping)
  }
}
