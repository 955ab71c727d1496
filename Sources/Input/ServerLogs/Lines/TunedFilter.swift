/// A mapping's filter for one file, which adapts its search to the file's text once the file turns out to be long.
struct TunedFilter {
  /// The numbers of the lines, among those that are filtered, that serve as the sample.
  private static var sampled: Range<Int> { 2000..<2500 }

  private var filter: LineFilter
  private var lineCount = 0
  private var sample: KeywordSearch.Sample?

  init(_ filter: LineFilter) { self.filter = filter }

  var rejectsOtherShapesOnly: Bool { filter.rejectsOtherShapesOnly }

  /// Whether the line can be skipped.
  mutating func rejects(_ line: Span<UInt8>) -> Bool {
    if Self.sampled.contains(lineCount) { learn(line) }
    lineCount += 1
    return filter.rejects(line)
  }

  private mutating func learn(_ line: Span<UInt8>) {
    if sample == nil { sample = KeywordSearch.Sample() }
    sample?.add(line)
    guard lineCount == Self.sampled.last, let complete = sample.take() else { return }
    filter = LineFilter(filter, tunedTo: complete)
  }
}
