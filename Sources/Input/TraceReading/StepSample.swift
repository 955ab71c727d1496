/// A line of a program's prints that shows how one kind of step was read, or that is likely of that kind and was not read.
package struct StepSample: Hashable, Sendable {
  /// The kinds on which a verdict depends, by their names for `--line`.
  package enum Kind: String, CaseIterable, Sendable {
    case leader, vote, apply
  }

  package let line: Int
  package let text: String
  /// Nil if the line was checked; otherwise a pattern for `--line` that matches it.
  package let pattern: String?
  /// The sample with the highest rank is shown.
  package let rank: Int
  /// Whether a guess reads the line as such a step, and only lacked the user's trust.
  package var isGuessed = false

  package init(checked text: String, line: Int) {
    self.line = line
    self.text = text
    pattern = nil
    rank = .max
  }

  package init(unread text: String, line: Int, pattern: String, rank: Int) {
    self.line = line
    self.text = text
    self.pattern = pattern
    self.rank = rank
  }

  package var isChecked: Bool { pattern == nil }

  /// The sample of a kind that stands for all files.
  package static func best(_ kind: Kind, in files: [(name: String, tally: ReadingTally)]) -> (
    file: String, sample: StepSample
  )? {
    let all = files.compactMap { file in file.tally.stepSamples[kind].map { (file: file.name, sample: $0) } }
    return all.min { ($1.sample.rank, $0.file) < ($0.sample.rank, $1.file) }
  }
}
