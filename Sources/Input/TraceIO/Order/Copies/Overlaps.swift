import TraceEvents

/// Finds the places at which one log goes back in time and repeats a run of its lines, as after a second download was appended.
///
/// It remembers all recent lines and evenly spaced older ones, so an overlap may be far longer than its memory.
struct Overlaps {
  private struct Mark {
    /// The line's position in the log without copies.
    let position: Int
    let fingerprint: UInt64
    /// That of the line before it, if it has none.
    let time: Int64
  }

  /// A place in the original, and the index of the first mark that is not before it.
  private struct Place {
    var position: Int
    var mark: Int
  }

  private enum Agreement { case equal, unmarked, different }

  /// When there are too many marks, the recent ones and evenly spaced older ones stay.
  private static let markCount = (maximum: 1 << 15, recent: 1 << 12, spaced: 1 << 13)
  /// This many equal lines show a copy whatever follows them; two servers may begin with fewer.
  private static let convincingCount = 32

  private var marks: [Mark] = []
  /// The positions of the first `indexedCount` marks by fingerprint; a log whose times never fall needs none.
  private var positions: [UInt64: Int] = [:]
  private var indexedCount = 0
  /// The position of the next new line.
  private var position = 0
  private var previousTime = Int64.min
  /// What the next line repeats, within an overlap.
  private var original: Place?
  /// The time at which the original of the latest overlap ends, until the log has passed it.
  private var end: Int64?
  /// The time and the position from which the log went back without a copy showing, until it has passed that time.
  private var unexplained: (time: Int64, position: Int)?
  /// The position up to which a search has found no marked line.
  private var searched = 0

  var isActive: Bool { original != nil }

  mutating func skip(_ count: Int) { position += count }

  mutating func isCopy(_ line: CopyFilter.Line, _ lookAhead: () -> CopyFilter.LookAhead) -> Bool {
    if follow(line) { return true }
    findOverlap(at: line, lookAhead)
    if follow(line) { return true }
    previousTime = line.time ?? previousTime
    if marks.count == Self.markCount.maximum { thinMarks() }
    marks.append(Mark(position: position, fingerprint: line.fingerprint, time: previousTime))
    position += 1
    return false
  }

  /// One of two downloads may lack some lines, so an overlap can begin late or resume, until its period is over.
  private mutating func findOverlap(at line: CopyFilter.Line, _ lookAhead: () -> CopyFilter.LookAhead) {
    if let time = line.time, time > end ?? .max { end = nil }
    if let time = line.time, time > unexplained?.time ?? .max { unexplained = nil }
    let latest = end ?? previousTime
    if line.time.map({ $0 < latest }) ?? line.isBanner {
      if let start = findOriginal(of: lookAhead(), before: latest),
        repeats(lookAhead(), from: start, until: latest, isLate: false)
      {
        original = start
        end = latest
      } else if unexplained == nil, line.time != nil {
        unexplained = (latest, position)
      }
    } else if let step = unexplained, let start = findOriginal(of: lookAhead(), before: step.time),
      start.position < step.position, repeats(lookAhead(), from: start, until: step.time, isLate: true)
    {
      original = start
      end = step.time
    }
  }

  /// Whether a line continues the current overlap, which ends otherwise.
  private mutating func follow(_ line: CopyFilter.Line) -> Bool {
    guard var place = original.take() else { return false }
    if compare(line, at: &place) != .different {
      original = place
    } else if place.mark == marks.count {
      position = place.position
    }
    return isActive
  }

  /// Compares a line with the one at a place, and moves on unless they differ.
  private func compare(_ line: CopyFilter.Line, at place: inout Place) -> Agreement {
    guard place.mark < marks.count else { return .different }
    let mark = marks[place.mark]
    if mark.position > place.position {
      guard mark.time.stepBack(from: line.time ?? .min) <= .second else { return .different }
      place.position += 1
      return .unmarked
    }
    guard mark.fingerprint == line.fingerprint else { return .different }
    place = Place(position: place.position + 1, mark: place.mark + 1)
    return .equal
  }

  /// Where the upcoming lines were before, according to the first of them that has a time and a mark.
  private mutating func findOriginal(of lines: CopyFilter.LookAhead, before latest: Int64) -> Place? {
    for mark in marks[indexedCount...] where positions[mark.fingerprint] == nil {
      positions[mark.fingerprint] = mark.position
    }
    indexedCount = marks.count
    let wasSearched = position < searched
    var hasSteppedBack = false
    for (offset, line) in lines.enumerated() {
      if wasSearched, offset > 0 { return nil }
      if let time = line.time {
        guard hasSteppedBack ? time <= latest : time < latest else { return nil }
        hasSteppedBack = true
        if let start = positions[line.fingerprint].map({ $0 - offset }), start >= 0 {
          return place(at: start)
        }
      }
      searched = max(searched, position + offset + 1)
    }
    return nil
  }

  /// Whether the upcoming lines are those from a place on; different lines for the same period are another server's.
  ///
  /// - Parameter isLate: whether other lines came since the step back, as in the log of a second server that ends like the first.
  private func repeats(_ lines: CopyFilter.LookAhead, from start: Place, until latest: Int64, isLate: Bool)
    -> Bool
  {
    var place = start
    var count = 0
    var isDistinctive = false
    for line in lines {
      var agreement = compare(line, at: &place)
      // A copy may be filtered, as by `grep`.
      if agreement == .different, line.time != nil, let later = positions[line.fingerprint],
        later > place.position
      {
        place = self.place(at: later)
        agreement = compare(line, at: &place)
      }
      if agreement == .different {
        guard end != nil || place.mark == marks.count || line.time ?? .min > latest else { return false }
        break
      }
      guard agreement == .equal, let time = line.time else { continue }
      count += 1
      if count == Self.convincingCount { return true }
      // Threads and merged servers log a few equal lines slightly out of order, but not in the same microsecond.
      if !isLate && time.stepBack(from: latest) > .second || time % 1_000_000 != 0 { isDistinctive = true }
    }
    return count >= (end != nil ? 1 : isDistinctive ? 2 : isLate ? Self.convincingCount : 8)
  }

  private func place(at position: Int) -> Place {
    Place(position: position, mark: marks.partitioningIndex { $0.position >= position })
  }

  private mutating func thinMarks() {
    let spacing = position / Self.markCount.spaced + 1
    let recent = marks[marks.count - Self.markCount.recent].position
    var stretch = -1
    marks = marks.filter { mark in
      defer { stretch = mark.position / spacing }
      return mark.position >= recent || mark.position / spacing != stretch
    }
    positions.removeAll(keepingCapacity: true)
    indexedCount = 0
  }
}
