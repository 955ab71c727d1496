import TraceEvents
import TraceIO
import TraceReading

/// Finds the run of lines at the start of a block that neither the mapping nor the error log needs.
///
/// Such a line states a level below warning, and has no keyword of the mapping or of a cause. One search covers many lines and
/// the keywords of both.
struct BlockScan {
  /// What the mapping and the error log both need to know about a line that is not skipped.
  struct Hit: Equatable {
    let header: LineHeader?
    let hasMappingWord: Bool
    /// Whether it has a word of a cause that counts below level warning; nil for a warning or an error, which needs none.
    let hasCauseWord: Bool?
    /// Set for a warning or an error, whose time the error log needs.
    var stamp: LineHeader.Stamp?
  }

  private static let sampleLength = 32 << 10
  /// The bits that stand for the two sets of words in `search`.
  private static let mappingWords: UInt8 = 1
  private static let causeWords: UInt8 = 2

  private let filter: LineFilter
  private let search: BlockSearch
  private var headers = RecentHeaders()

  /// - Parameter block: lines of the file, to which the search is tuned.
  init(_ filter: LineFilter, _ causes: CauseFilter, tunedTo block: Span<UInt8>) {
    var sample = KeywordSearch.Sample()
    sample.add(block.extracting(first: Self.sampleLength))
    self.filter = filter
    search = BlockSearch([filter.words, causes.routineKeywords], sample: sample)
  }

  mutating func irrelevantLines(in block: Span<UInt8>) -> LineRun {
    var run = LineRun()
    // Each step covers at most as many lines as all before it, so that little is searched in vain if hits are frequent.
    while true {
      var next = run
      let wanted = max(2 * run.lineCount, 1)
      while next.lineCount < wanted, let newline = block.offset(of: "\n", from: next.length),
        isRoutine(next.length..<newline, in: block)
      {
        next.addLine(endingAt: newline)
      }
      if let hit = search.firstHit(in: block.extracting(run.length..<next.length)).map({ $0 + run.length }) {
        while let newline = block.offset(of: "\n", from: run.length), newline < hit {
          run.addLine(endingAt: newline)
        }
        return run
      }
      run = next
      if run.lineCount < wanted { return run }
    }
  }

  /// Examines a line that is not part of a run.
  mutating func examine(_ line: Span<UInt8>) -> Hit {
    let header = headers.header(atStartOf: line) ?? parseHeader(of: line)
    if let header, header.level > .routine {
      return Hit(
        header: header, hasMappingWord: search.sets(in: line, among: Self.mappingWords) != 0,
        hasCauseWord: nil,
        stamp: LineHeader.Stamp(line))
    }
    let sets = search.sets(in: line, among: Self.mappingWords | Self.causeWords)
    return Hit(
      header: header, hasMappingWord: sets & Self.mappingWords != 0, hasCauseWord: sets & Self.causeWords != 0
    )
  }

  private mutating func isRoutine(_ range: Range<Int>, in block: Span<UInt8>) -> Bool {
    let line = block.extracting(range)
    guard !line.byte(line.count - 1).is("\r"), !filter.mayBeDamaged(line) else { return false }
    if let header = headers.header(atStartOf: block.extracting(range.lowerBound...)) {
      return header.level == .routine
    }
    return !Self.isSpecial(line) && parseHeader(of: line)?.level == .routine
  }

  private mutating func parseHeader(of line: Span<UInt8>) -> LineHeader? {
    guard let header = LineHeader(line) else { return nil }
    if !Self.isSpecial(line) { headers.insert(header, of: line) }
    return header
  }

  /// A heading or a comment may name a server, and a tester's remark is counted.
  private static func isSpecial(_ line: Span<UInt8>) -> Bool {
    line.byte(0).isOne(of: "=#") || ReadingTally.mayBeRemark(line)
  }
}

/// Whole lines at the start of a block.
struct LineRun: Equatable {
  var lineCount = 0
  /// The range of the last line, without its newline.
  var last = 0..<0

  init() {}

  var length: Int { lineCount == 0 ? 0 : last.upperBound + 1 }

  mutating func addLine(endingAt newline: Int) {
    last = length..<newline
    lineCount += 1
  }
}
