/// The kinds of lines that `minimize --output-format logs` writes.
enum ExcerptLine {
  /// The name of a file.
  case heading
  /// A line of that file after its number.
  case numbered
  /// The count of the lines that are omitted.
  case gap

  init?(_ line: String) {
    // A combining character at the start of the quoted line would otherwise join the space before it.
    let number = #/\ *\d+(?:#\d+)?\ \ /#.matchingSemantics(.unicodeScalar)
    let unstamped =
      line.hasSuffix(OutputStamp.ofExcerpt) ? line.dropLast(OutputStamp.ofExcerpt.count + 1) : line[...]
    if line.prefixMatch(of: number) != nil {
      self = .numbered
    } else if line.hasPrefix("==> "), line.hasSuffix(" <==") {
      self = .heading
    } else if unstamped.wholeMatch(of: #/\ {3,}… \d+ lines?/#) != nil {
      self = .gap
    } else {
      return nil
    }
  }
}
