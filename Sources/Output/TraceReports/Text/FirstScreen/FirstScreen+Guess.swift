import RaftTraceChecker
import TraceFormat

/// What a report says about guessed events, a tester's output, and lines that a user's mapping leaves unread.
extension FirstScreen {
  /// The remarks that qualify the verdict.
  package var qualifications: [String] { [guessRemark, unreadSteps].compactMap { $0 } }

  private var guessRemark: String? {
    guard report.isGuess else { return nil }
    guard report.events == 0 else { return GuessNotice.text }
    if context.hasOnlyErrors(report) { return nil }
    guard context.inputs.contains(where: \.tally.tests.isLabOutput) || !testResults.isEmpty else {
      return "No line shows a Raft server's role or errors. Pass the logs of the servers themselves."
    }
    return
      "No line shows a server's role. Print the server and its term at each change, as in “S1 T3 became leader”."
  }

  private var unreadSteps: String? {
    let count = context.inputs.reduce(0) { $0 + $1.tally.unreadSteps.count }
    guard let input = context.inputs.first(where: { $0.tally.unreadSteps.count > 0 }),
      let line = input.tally.unreadSteps.example
    else { return nil }
    return "Not checked: \(Numerals.count(count, "line")) about applying, committing or voting, such as "
      + "\(rows.places.name(input.file)):\(line). Add rules to the mapping (formats --test lists the lines)."
  }

  /// How many tests passed and failed; empty unless a guessed log or MIT's Raft lab reports any.
  var testResults: String {
    let tests = context.inputs.map(\.tally.tests).filter { $0.isLabOutput || report.isGuess }
    let (passed, failed) = (tests.reduce(0) { $0 + $1.passedCount }, tests.reduce(0) { $0 + $1.failedCount })
    guard passed + failed > 0 else { return "" }
    return
      "\(Numerals.count(passed, "test")) passed and \(failed == 0 ? "none" : Numerals.grouped(failed)) failed."
  }
}

extension ReportText {
  /// The command that leads from a guess towards a verdict; nil if the report is no guess.
  var commandAfterGuess: ShellCommand? {
    guard report.isGuess, !context.hasOnlyErrors(report) else { return nil }
    let logs = context.inputs.filter { $0.format == LogGuess.format.name }.map(\.file)
    guard report.events > 0, !logs.isEmpty, !logs.contains(ByteSource.standardInputName) else {
      return .explain("guess")
    }
    return ShellCommand(["raft-trace", "formats", "--draft"], options: [], files: logs)
  }
}

/// The sentences with which an output of guessed events is labelled.
package enum GuessNotice {
  package static let text =
    "No mapping describes this log, so its servers, roles and terms were guessed and may be wrong. A verdict needs a mapping."
}
