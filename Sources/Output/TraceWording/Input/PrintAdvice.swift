import RaftTraceChecker
import TraceFormat

/// The advice to print each server's state, where a guess from a program's own lines cannot decide.
package struct PrintAdvice {
  /// Why the print is needed, as the opening of a sentence.
  fileprivate let purpose: String
  /// Nil unless the lines show the program's language.
  package let print: StatePrint?

  /// The sentence without any code.
  package var summary: String { "\(purpose), print each server's state after each step." }

  /// The sentences before the code.
  package func introduction(of print: StatePrint) -> String {
    "\(purpose), add this \(print.language.rawValue) method, and call it after each step "
      + "(raft-trace explain \(StatePrint.topic) says where):"
  }

  /// The sentence between the code and the command.
  package static let conclusion = "Then run the program again, and check its new output:"
}

extension InputAccount {
  /// No test runs this long.
  private static let deploymentDuration = Duration.seconds(3600)

  /// Nil if the guess decides, if an option would, or if the reader cannot change the program.
  package var printAdvice: PrintAdvice? {
    guard report.isGuess, isOwnOutput, let purpose = purposeOfPrint else { return nil }
    let hasFinding = report.findsViolation || report.suspicion != nil
    guard !hasFinding, suggestedOptions.isEmpty else { return nil }
    let survey = LanguageSurvey(joining: context.inputs.map(\.tally.languages))
    return PrintAdvice(purpose: purpose, print: survey.language.map { StatePrint($0) })
  }

  /// Nil if the guess has checked everything, or if other prints would not help.
  private var purposeOfPrint: String? {
    switch report.reservation {
    case nil: break
    case .noLeaderGuessed?, .unusedPromise?: return "For a verdict"
    case .unreadElectionLines(_, _, let lines)?:
      return [.truncated, .unmarkedRun, .parallelTests, .mixedTests].contains(lines.firstCause)
        ? nil : "For a verdict"
    default: return nil
    }
    guard report.showsLeader else { return "For a verdict" }
    guard !report.isRestricted else { return nil }
    let parts = CheckedParts(report, context: context)
    guard parts.words.unchecked != nil || parts.isEmpty else { return nil }
    guard parts.elections else { return "To check elections, logs and commits" }
    let purpose = parts.replication ? "To check commits too" : "To check logs and commits too"
    return report.isConditional
      ? "\(GuessWords.option) gives a verdict on what was read. \(purpose)" : purpose
  }

  /// Whether the files are the output of the reader's own program, and not the logs of a deployed cluster.
  private var isOwnOutput: Bool {
    let printFormats = [LogGuess.format.name, LogMapping.statedLinesName]
    let hasOnlyPrints =
      !context.inputs.isEmpty && context.inputs.allSatisfy { printFormats.contains($0.format) }
    guard hasOnlyPrints, context.emptyJournals.isEmpty else { return false }
    let isTest = context.recording.kind == .test
    if context.recording.declaresKind { return isTest }
    if testResults != nil || context.hasOnlyTestResults(report) { return isTest || report.events == 0 }
    // A file without events and without errors has the kind of a cluster only by default.
    let showsNothing = report.events == 0 && !context.hasOnlyErrors(report)
    return (isTest || showsNothing) && !showsDeployment
  }

  /// Whether the logs come from a known program, from a collector of logs, or from a long run.
  private var showsDeployment: Bool {
    let clusters = diagnosis.statistics?.clusters ?? []
    let isKnownProgram = clusters.contains { $0.situation?.programs.isEmpty == false }
    let isCollected = context.inputs.contains(where: \.tally.isFromCollector)
    let isLong = clusters.flatMap(\.datedLogs).contains { $0.during.length > Self.deploymentDuration }
    return isKnownProgram || !context.olderVersions.isEmpty || isCollected || isLong
  }
}
