package import LoggedErrors
package import TraceEvents

extension Attempt {
  /// The last words of a process that failed.
  package struct Failure {
    /// In order; never empty.
    private var words: [FailureLine]
    /// How many processes in a row ended with these words, if the lines of the earlier ones were only counted.
    package private(set) var count = 1

    /// The first line that is fatal, or else the first.
    var main: FailureLine { words.first(where: \.isFatal) ?? words[0] }

    /// False if only its place after the end of a process shows that it was a failure.
    package var isFatal: Bool { main.isFatal }
    var namesCause: Bool { deciding.contains(where: \.namesCause) }

    /// Whether a process may also print it and then start, as it does a banner.
    var mayBeHarmless: Bool { !isFatal && !namesCause }

    /// The fatal lines, or else all.
    package var lines: [SourcePosition] { deciding.map(\.position) }

    /// The most specific cause that the lines name.
    package var cause: Cause? {
      deciding.filter(\.namesCause).compactMap(\.cause).min {
        CauseTable.rank(of: $0) < CauseTable.rank(of: $1)
      }
    }

    private var deciding: [FailureLine] { isFatal ? words.filter(\.isFatal) : words }

    /// Divides some lines among the processes that wrote them.
    ///
    /// - Parameter isLaunched: whether a process began between two lines.
    static func all(in lines: [FailureLine], isLaunched: (Stamp, Stamp) -> Bool) -> [Failure] {
      var failures: [Failure] = []
      for line in lines {
        guard let last = failures.last else {
          failures.append(Failure(words: [line]))
          continue
        }
        if last.continues(with: line), !isLaunched(last.words[0].stamp, line.stamp) {
          failures[failures.count - 1].words.append(line)
          continue
        }
        var next = Failure(words: [line])
        if let omitted = line.omitted, omitted.after == last.main.stamp.position {
          next.count += omitted.count
        }
        failures.append(next)
      }
      return failures
    }

    func hasSameWords(as other: Failure) -> Bool { main.wording != nil && main.wording == other.main.wording }

    /// Whether the process that wrote these words also wrote a later line.
    private func continues(with line: FailureLine) -> Bool {
      let pause = words[words.count - 1].stamp.duration(to: line.stamp)
      // A process says its last words once, although several threads may say them at the same moment.
      // It may also say them both with and without its logger.
      if line.repeats(main) {
        return line.hasOwnTime && pause.isAtMost(Thresholds.instant)
      }
      if line.isBeforeAnyWork, !line.hasOwnTime, !main.isBeforeAnyWork { return false }
      let namesOtherCause = line.namesCause && namesCause && line.cause != cause
      if namesOtherCause, line.hasOwnTime, pause.isOver(Thresholds.jitter) { return false }
      let isComparable = line.wording != nil && main.wording != nil
      return !pause.isOver(isComparable ? Thresholds.shutdown : Thresholds.step)
    }
  }
}
