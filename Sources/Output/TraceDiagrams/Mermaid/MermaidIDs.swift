/// Chooses the IDs of participants, which Mermaid can neither quote nor escape.
enum MermaidIDs {
  /// Mermaid finds these in any case, also before a hyphen or a dot.
  private static let keywords = Set(
    """
    accdescr acctitle activate actor alt and as autonumber box break create critical deactivate destroy details else end \
    left link links loop note off opt option over par par_over participant properties rect right sequencediagram title
    """.split(separator: " "))

  /// A distinct ID for each name: the name itself, or else the name with underscores, or else a number.
  static func of(_ names: [String]) -> [String] {
    var unused = Set(names.filter(isSafe))
    var taken = Set(names)
    return names.enumerated().map { i, name in
      if unused.remove(name) != nil { return name }
      let id = name.split { !isWordCharacter($0) }.joined(separator: "_")
      // No safe name begins with an underscore.
      return isSafe(id) && taken.insert(id).inserted ? id : "_\(i + 1)"
    }
  }

  private static func isSafe(_ name: String) -> Bool {
    let parts = name.split(omittingEmptySubsequences: false) { $0 == "-" || $0 == "." }
    return parts.allSatisfy { !$0.isEmpty && $0.allSatisfy(isWordCharacter) } && name.first != "_"
      && !keywords.contains(parts[0].lowercased()[...]) && MermaidText.escaped(name) == name
      // This is the arrow of a lost message.
      && !name.lowercased().contains("-x")
  }

  private static func isWordCharacter(_ character: Character) -> Bool {
    character.isASCII && (character.isLetter || character.isNumber || character == "_")
  }
}
