/// A line from which the servers start again empty, although no tester says that another test begins there.
///
/// The parts before and after it are checked separately. If they are one run, the servers have lost their persistent state.
package struct UnmarkedRun: Hashable, Sendable {
  package let line: Int
  /// The highest term before the line.
  package let lostTerm: Int
  package let losesCommits: Bool

  package init(line: Int, lostTerm: Int, losesCommits: Bool) {
    self.line = line
    self.lostTerm = lostTerm
    self.losesCommits = losesCommits
  }
}
