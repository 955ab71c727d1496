import TraceEvents

/// Lines of one log whose order is known, such as one rotated file or one download among several that were joined.
struct LogPiece {
  struct Line {
    /// The index in `TimedLines.lines`.
    let index: Int
    /// The latest time up to this line, which never falls within a piece.
    let time: Int64
    let fingerprint: UInt64
    /// Whether the line follows a seam: a joint between pieces whose order rests only on timestamps.
    var followsSeam = false
  }

  /// A log that splits into more pieces is not a sequence of files, and is left as it is.
  private static let pieceMaximum = 256
  /// Joined files may alternate this often, as `n.log.1`, `n.log.10` and `n.log.2` do, if no block is tiny.
  private static let alternation = (blockMaximum: 8, lineMinimum: 5)

  private(set) var lines: [Line] = []

  /// The lines as they are, whatever their times.
  init(unchanged indices: [Int], _ all: [TimedLines.Line]) {
    self.init(indices, all) { all[$0].time }
  }

  /// - Parameter timeOf: the time of a line; nil if it has none that can be trusted.
  private init(_ indices: some Collection<Int>, _ all: [TimedLines.Line], timeOf: (Int) -> Int64?) {
    var time = indices.lazy.compactMap { all[$0].time }.first ?? .min
    var stamp = time
    for index in indices {
      time = max(time, timeOf(index) ?? time)
      stamp = all[index].time ?? stamp
      // A line without a stamp is a copy only if it follows the same time.
      let context = all[index].time == nil ? UInt64(bitPattern: stamp).mixed : 0
      lines.append(Line(index: index, time: time, fingerprint: all[index].fingerprint ^ context))
    }
  }

  /// One of the pieces that a finder has found, oldest first.
  init(_ range: Range<Int>, isReversed: Bool, of finder: PieceFinder) {
    let own = isReversed ? finder.indices[range].reversed() : Array(finder.indices[range])
    self.init(own, finder.all) { finder.strays.contains($0) ? nil : finder.all[$0].time }
  }

  /// Puts pieces together by their times, with each overlap once.
  ///
  /// Returns nil if two pieces cover the same period with different lines. They are then from different servers, or a clock was set back.
  init?(joining pieces: [LogPiece]) {
    guard let first = pieces.first, pieces.count <= Self.pieceMaximum else { return nil }
    lines = first.lines
    for piece in pieces.dropFirst() {
      guard let merged = Self.merge(lines, piece.lines) else { return nil }
      lines = merged
    }
  }

  private static func merge(_ a: [Line], _ b: [Line]) -> [Line]? {
    guard let aFirst = a.first, let aLast = a.last, let bFirst = b.first, let bLast = b.last else {
      return a + b
    }
    let low = max(aFirst.time, bFirst.time)
    let high = min(aLast.time, bLast.time)
    func overlap(_ lines: [Line]) -> Int { lines.count { $0.time >= low && $0.time <= high } }
    // Copies are removed from the side that may be a filtered version of the other.
    let (whole, other) = (overlap(a), a.count) >= (overlap(b), b.count) ? (a, b) : (b, a)
    var counts: [UInt64: Int] = [:]
    for line in whole where line.time >= low - .second && line.time <= high + .second {
      counts[line.fingerprint, default: 0] += 1
    }
    let rest = other.filter { line in
      guard let count = counts[line.fingerprint], count > 0 else { return true }
      counts[line.fingerprint] = count - 1
      return false
    }
    let copyCount = other.count - rest.count
    let (merged, blocks) = interleave(whole, rest, marksSeams: copyCount == 0)
    // Accept the merge if the shared period has at most one new line per eight copies, or if few blocks
    // alternate. Without copies, three blocks mean that one piece fits into a gap of the other.
    let fillsGaps = rest.count { $0.time > low && $0.time < high } * 8 <= copyCount
    let alternates =
      blocks.count <= alternation.blockMaximum
      && blocks.dropFirst().dropLast().allSatisfy { $0 >= alternation.lineMinimum }
    return fillsGaps && (copyCount > 0 || blocks.count <= 3) || alternates ? merged : nil
  }

  /// Merges by time, and returns the lengths of the blocks that each side gave in turn.
  private static func interleave(_ a: [Line], _ b: [Line], marksSeams: Bool) -> (lines: [Line], blocks: [Int])
  {
    var lines: [Line] = []
    var blocks: [Int] = []
    lines.reserveCapacity(a.count + b.count)
    var i = 0
    var j = 0
    // On equal times the current side continues. If both begin at the same time, the one that ends first is the older.
    var takesA = a.last?.time ?? .min <= b.last?.time ?? .min
    while i < a.count || j < b.count {
      let tookA = takesA
      if i == a.count || j == b.count {
        takesA = j == b.count
      } else if a[i].time != b[j].time {
        takesA = a[i].time < b[j].time
      }
      var line = takesA ? a[i] : b[j]
      if takesA { i += 1 } else { j += 1 }
      if blocks.isEmpty || takesA != tookA {
        if marksSeams, !blocks.isEmpty { line.followsSeam = true }
        blocks.append(0)
      }
      blocks[blocks.count - 1] += 1
      lines.append(line)
    }
    return (lines, blocks)
  }

  /// False if a block that was moved forward has higher terms than the one after it, as after a clock was set back.
  func agreesWithTerms(_ entries: [CollectedEntry]) -> Bool {
    let starts = lines.indices.filter { $0 == 0 || lines[$0].followsSeam }
    let terms = zip(starts, starts.dropFirst() + [lines.count]).map { start, end in
      lines[start..<end].compactMap { entries[$0.index].mentionedTerm }.sorted()
    }
    return starts.indices.dropFirst().allSatisfy { block in
      let earlier = terms[block - 1]
      let later = terms[block]
      let last = lines[starts[block] - 1]
      let first = lines[starts[block]]
      let gap = first.time.stepBack(from: last.time).magnitude
      // A clock is unlikely to be set back by exactly the amount that makes the blocks adjoin.
      guard last.index > first.index, gap > 2 * Int64.second, let low = later.first, let high = later.last
      else {
        return true
      }
      // If the earlier block mentions no term, the move is trusted only across less than five minutes.
      guard let highest = earlier.last else { return gap < 300 * Int64.second }
      // Lines also mention old terms, so the median stands for the earlier block.
      return earlier[earlier.count / 2] < high || highest <= low
    }
  }
}
