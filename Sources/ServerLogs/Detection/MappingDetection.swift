/// Chooses the built-in mapping for a log, and loads only the mappings that could win.
///
/// The number of lines with a mapping's keywords limits how many lines it can recognize. Mappings are tried in the order of that
/// number, on those lines only, until no other one can overtake the best.
package struct MappingDetection {
  private struct Line {
    let bytes: ArraySlice<UInt8>
    let hits: MappingKeywords.Hits
  }

  private struct Candidate {
    /// The number of the mapping's file.
    let number: Int
    /// How many lines have one of its long keywords.
    let bound: Int
  }

  private var lines: [Line] = []
  /// The mappings with any keyword in the log, the most promising first.
  private var candidates: [Candidate] = []

  /// Looks at the first bytes of a log; the mappings named in `excluded` are not considered.
  package init(_ prefix: [UInt8], excluding excluded: Set<String> = []) {
    var wrapped = WrappedLines()
    var bounds = [Int](repeating: 0, count: LogMappings.files.count)
    var present: UInt64 = 0
    for line in prefix.nonEmptyLines {
      let bytes = wrapped.contents(of: line.span).map { $0[...] } ?? line
      let hits = MappingKeywords.builtIn.hits(in: bytes.span)
      guard hits.any != 0 else { continue }
      lines.append(Line(bytes: bytes, hits: hits))
      present |= hits.any
      var long = hits.long
      while long != 0 {
        bounds[long.trailingZeroBitCount] += 1
        long &= long - 1
      }
    }
    candidates = bounds.indices.filter { present >> $0 & 1 == 1 && !excluded.contains(LogMappings.names[$0]) }
      .map { Candidate(number: $0, bound: bounds[$0]) }
      .sorted { ($0.bound, $1.number) > ($1.bound, $0.number) }
  }

  /// The mapping that recognizes the most lines, and of equals the first; nil if none recognizes any.
  package var mapping: LogMapping? {
    var best: (number: Int, lines: Int)?
    for candidate in candidates {
      if let best, (candidate.bound, best.number) < (best.lines, candidate.number) { break }
      let count = recognizedLines(by: candidate.number)
      guard count > 0 else { continue }
      if let best, (count, best.number) < (best.lines, candidate.number) { continue }
      best = (candidate.number, count)
    }
    return best.map { LogMappings.mapping(at: $0.number) }
  }

  private func recognizedLines(by number: Int) -> Int {
    var matcher = LineMatcher(LogMappings.mapping(at: number), searches: 300)
    return lines.count { $0.hits.any >> number & 1 == 1 && matcher.follows($0.bytes.span) }
  }
}
