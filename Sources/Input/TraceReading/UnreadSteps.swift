/// The lines about applying, committing or voting that no rule of a user's mapping reads.
package struct UnreadSteps: Hashable, Sendable {
  package private(set) var count = 0
  /// The line to show: the first about applying or committing, or else the first about voting.
  package private(set) var example: Int?
  private var exampleIsVote = true

  package mutating func note(line: Int, isAboutVote: Bool) {
    count += 1
    if example == nil || exampleIsVote && !isAboutVote {
      example = line
      exampleIsVote = isAboutVote
    }
  }
}
