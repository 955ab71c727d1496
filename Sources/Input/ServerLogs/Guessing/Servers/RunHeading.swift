import TraceEvents
import TraceIO

/// A line of a program's own tester, such as `--- Trial 2 ---`, which may also begin a further phase of the same run.
package struct RunHeading {
  private static let nouns: Set = [
    "run", "trial", "test", "seed", "simulation", "iteration", "experiment", "scenario",
  ]
  private static let verbs: Set = ["running", "starting"]
  /// Parts of the words with which a test announces that its servers start again.
  private static let restartWords = ["restart", "reboot", "crash", "kill", "recover"]
  private static let lengthMaximum = 200

  /// The noun with its number, as in `Run 2`, or a name such as `test_catch_up`; nil if the line has neither, or speaks of a restart.
  package let name: String?

  package init?(_ line: Span<UInt8>) {
    var start = line.skipping(from: 0) { !$0.isWordByte }
    guard line.byte(start).isOne(of: "RrTtSsIiEe") else { return nil }
    var end = line.skipping(from: start, while: \.isLetter)
    if Self.verbs.contains(line.extracting(start..<end).decoded.lowercased()) {
      start = line.skipping(from: end) { !$0.isWordByte }
      end = line.skipping(from: start, while: \.isLetter)
    }
    guard Self.nouns.contains(line.extracting(start..<end).decoded.lowercased()) else { return nil }
    if line.matches("test_", at: start) {
      let name = line.extracting(start..<line.skipping(from: end, while: \.isWordByte))
      self.name = name.extracting(first: Self.lengthMaximum).decoded
      return
    }
    let number = line.skipping(from: end) { $0.isOne(of: " #=:") }
    let numberEnd = line.skipping(from: number, while: \.isDigit)
    let text = line.extracting(first: Self.lengthMaximum).decoded.lowercased()
    // `Test 2: leader election` is a heading, and `run=2 node=1 term=3` a line of the program.
    let isTitle =
      numberEnd > number && !line.byte(end).is("=") && !text.dropFirst(numberEnd).contains(where: \.isNumber)
    guard isTitle || !RaftWords.occur(in: line) else { return nil }
    let announcesRestart = Self.restartWords.contains { text.contains($0) }
    guard numberEnd > number || !announcesRestart else { return nil }
    name =
      numberEnd > number && !announcesRestart
      ? line.extracting(start..<numberEnd).extracting(first: Self.lengthMaximum).decoded : nil
  }
}
