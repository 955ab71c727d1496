import TraceEvents

/// Splits a log into pieces, such as concatenated files, where its timestamps jump back.
///
/// Threads log slightly out of order, and a message may quote any date. Neither begins a piece.
struct PieceFinder {
  /// A line with a stamp that is trusted.
  private struct Anchor {
    /// The position among the lines of the log.
    let position: Int
    let time: Int64
    /// Whether the lines from here on repeat earlier ones.
    let beginsCopy: Bool
  }

  /// The number of lines that are compared to recognize a copy, and that are examined for a direction.
  private static let lookAhead = (copy: 8, direction: 64)

  /// The indices of single lines whose time does not fit between those of their neighbours.
  private(set) var strays: Set<Int> = []

  let indices: [Int]
  let all: [TimedLines.Line]
  private var anchors: [Anchor] = []

  /// - Parameter indices: the lines of one log.
  init(_ indices: [Int], _ all: [TimedLines.Line]) {
    self.indices = indices
    self.all = all
    var steps = TimeSteps()
    var latest = Int64?.none
    for index in indices {
      steps.add(from: latest, to: all[index].time)
      latest = all[index].time ?? latest
    }
    guard steps.falls > 0 else { return }
    var stamped: [(position: Int, time: Int64)] = []
    stamped.reserveCapacity(indices.count)
    for (position, index) in indices.enumerated() {
      if let time = all[index].time { stamped.append((position, time)) }
    }
    anchors.reserveCapacity(stamped.count)
    let copies = Self.copyStarts(stamped.map(\.time), stamped.map { all[indices[$0.position]].fingerprint })
    for (k, line) in stamped.enumerated() {
      if let before = anchors.last?.time, k + 1 < stamped.count, !copies.contains(k), !copies.contains(k + 1),
        StrayTimes.contradicts(
          WallTime(nanoseconds: line.time), between: WallTime(nanoseconds: before),
          WallTime(nanoseconds: stamped[k + 1].time), by: .zero)
      {
        strays.insert(indices[line.position])
      } else if k + 1 == stamped.count, k >= 2, stamped[k - 2].time < stamped[k - 1].time,
        line.time < stamped[k - 1].time
      {
        // A single last line cannot distinguish an older piece from a clock that was set back.
        strays.insert(indices[line.position])
      } else {
        anchors.append(Anchor(position: line.position, time: line.time, beginsCopy: copies.contains(k)))
      }
    }
  }

  /// The positions at which time goes back and the following lines repeat earlier ones.
  private static func copyStarts(_ times: [Int64], _ fingerprints: [UInt64]) -> Set<Int> {
    let steps = times.indices.dropFirst().filter { times[$0] < times[$0 - 1] }
    var originals: [UInt64: Int] = [:]
    for step in steps { originals[fingerprints[step]] = step }
    for k in fingerprints.indices where originals[fingerprints[k]] ?? 0 > k { originals[fingerprints[k]] = k }
    return Set(
      steps.filter { step in
        guard let original = originals[fingerprints[step]], original < step else { return false }
        let length = min(step - original, times.count - step, lookAhead.copy)
        return length > 1
          && (0..<length).allSatisfy { fingerprints[original + $0] == fingerprints[step + $0] }
      })
  }

  /// The positions of each piece's lines, and whether the piece is newest first.
  func pieces() -> [(range: Range<Int>, isReversed: Bool)] {
    guard !anchors.isEmpty else { return [(indices.indices, false)] }
    var pieces: [(range: Range<Int>, isReversed: Bool)] = []
    var first = 0
    var start = 0
    while first < anchors.count {
      let isReversed = descends(from: first)
      let next = isReversed ? endOfDescent(from: first) : endOfAscent(from: first)
      let end = next < anchors.count ? boundary(before: next) : indices.count
      pieces.append((start..<end, isReversed))
      first = next
      start = end
    }
    return pieces
  }

  /// The anchor that begins the next piece, after a piece that is oldest first.
  private func endOfAscent(from first: Int) -> Int {
    var latest = anchors[first].time
    for k in first + 1..<anchors.count {
      let step = anchors[k].time.stepBack(from: latest)
      // Even a small step back ends the piece if it goes back before the piece's first line.
      let precedesPiece = k - first >= 2 && anchors[k].time.stepBack(from: anchors[first].time) > 0
      if anchors[k].beginsCopy || step > .second || precedesPiece || step > 0 && descends(from: k) {
        return k
      }
      latest = max(latest, anchors[k].time)
    }
    return anchors.count
  }

  private func endOfDescent(from first: Int) -> Int {
    (first + 1..<anchors.count).first { anchors[$0].time > anchors[$0 - 1].time } ?? anchors.count
  }

  /// Whether the times fall from an anchor on, more often or further than logging threads can explain.
  private func descends(from first: Int) -> Bool {
    var falls = 0
    for k in first + 1..<min(first + 1 + Self.lookAhead.direction, anchors.count) {
      if anchors[k].time > anchors[k - 1].time { return false }
      if anchors[k].time < anchors[k - 1].time { falls += 1 }
      if falls >= 6 || falls >= 3 && anchors[k].time.stepBack(from: anchors[first].time) > .second {
        return true
      }
    }
    return false
  }

  /// The position at which the piece of an anchor begins: a banner before the anchor belongs to it.
  private func boundary(before anchor: Int) -> Int {
    let between = anchors[anchor - 1].position + 1..<anchors[anchor].position
    return between.first { all[indices[$0]].isBanner } ?? between.upperBound
  }
}
