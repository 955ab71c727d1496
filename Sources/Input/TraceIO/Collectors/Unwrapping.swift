package import TraceEvents

/// What was removed from the lines of one file, and what is known about their order and their positions in the file.
package final class Unwrapping: EntryLocator {
  /// Consecutive entry numbers that belong to one line.
  private struct SharedLine {
    let firstNumber: Int
    let line: Int
    var count: Int
  }

  /// The wrappers, the outermost first.
  var wrappers: [Wrapper] = []
  /// Whether the lines are delivered from the file's last to its first.
  package internal(set) var isReversed = false
  /// Whether some lines were reversed before all got new numbers.
  var hasReversedLines = false
  /// Whether pieces of a log were put in order, or its rotated files were given one source name.
  package internal(set) var hasJoinedPieces = false
  /// For each timestamp that contradicts those around it, the time of the line beside it.
  package internal(set) var strayTimes: [Int64: Int64] = [:]
  /// The seams: the numbers of the lines that begin a piece whose position rests only on timestamps.
  var seams: [Int] = []
  /// The number of lines that were dropped because overlapping pieces repeat them.
  package internal(set) var copyCount = 0
  /// The number of further lines that the `CopyFilter` has dropped so far.
  package internal(set) var filteredCopyCount = 0
  /// Whether `restoreOrder` has run.
  var wasExamined = false
  /// The steps that give another reader of the file the same order.
  var orderStages: [(LineReader) -> Void] = []
  /// Whether the timestamps of an export did not determine the order of a source's lines.
  package internal(set) var isOrderUncertain = false
  /// Whether a search result has entries of one source whose order no timestamp confirms.
  package internal(set) var hasTies = false
  /// Whether the lines of a trace came from several sources, whose order among each other is unknown.
  package internal(set) var hasSeveralSources = false
  /// The election lines that were lost while wrappers were removed, by their lines in the file.
  package internal(set) var unread = UnreadElectionLines()
  /// Whether a line was put together from several partial records.
  var hasJoinedLines = false
  /// Whether a stage that has no entry now may have one later.
  var isGrowing = false
  /// Whether colour codes that a wrapper had escaped are removed.
  var removesColours = true

  private var sharedLines: [SharedLine] = []
  /// The latest result of `number(ofEntryIn:)`, and its line.
  private var latest = (number: 0, line: 0)
  /// For each sort, the previous number of every entry.
  private var formerNumbers: [[UInt32]] = []

  /// Whether only prefixes were removed, and no line was joined or renumbered.
  package var keepsLines: Bool {
    !hasJoinedLines && !renumbers && wrappers.allSatisfy { if case .prefix = $0 { true } else { false } }
  }

  /// Whether the lines are the rows of a table, which were rewritten as records.
  package var isTable: Bool { if case .table? = wrappers.first { true } else { false } }

  package var renumbers: Bool { !sharedLines.isEmpty || !formerNumbers.isEmpty }

  /// The number of the next entry of a document: that of its line, plus one for each extra entry of the lines so far.
  func number(ofEntryIn line: Int) -> Int {
    if line == latest.line {
      if sharedLines.last?.line != line {
        sharedLines.append(SharedLine(firstNumber: latest.number, line: line, count: 1))
      }
      sharedLines[sharedLines.count - 1].count += 1
    }
    latest = (latest.number + max(line - latest.line, 1), line)
    return latest.number
  }

  /// Records that the entries with these numbers are now numbered from 1.
  func noteSorted(_ numbers: [UInt32]) {
    formerNumbers.append(numbers)
    isReversed = false
  }

  /// Assigns the next number after `noteSorted` to the entry that was numbered `former`.
  func number(replacing former: Int) -> Int {
    formerNumbers[formerNumbers.count - 1].append(UInt32(clamping: former))
    return formerNumbers[formerNumbers.count - 1].count
  }

  package func place(of number: UInt32) -> (line: UInt32, entry: UInt32) {
    var number = Int(number)
    for former in formerNumbers.reversed() where former.indices.contains(number - 1) {
      number = Int(former[number - 1])
    }
    let next = sharedLines.partitioningIndex { $0.firstNumber > number }
    guard next > 0 else { return (UInt32(clamping: number), 0) }
    let shared = sharedLines[next - 1]
    let entry = number - shared.firstNumber + 1
    return entry <= shared.count
      ? (UInt32(clamping: shared.line), UInt32(clamping: entry))
      : (UInt32(clamping: shared.line + entry - shared.count), 0)
  }

  /// The line of the file that holds an entry.
  package func line(of number: Int) -> Int { Int(place(of: UInt32(clamping: number)).line) }

  /// The error with the line of the file in place of an entry's number.
  package func located(_ error: ReadingError) -> ReadingError {
    guard !wrappers.isEmpty || renumbers, let number = error.line else { return error }
    // A column would count the bytes of the unwrapped text.
    return ReadingError(file: error.file, line: line(of: number), kind: error.kind)
  }
}
