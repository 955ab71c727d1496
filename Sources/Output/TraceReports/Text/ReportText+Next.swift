import RaftTraceChecker
import TraceFormat
import TraceWording

extension ReportText {
  /// Writes the commands to run next for this verdict.
  func writeNext(to page: inout TextPage) {
    let commands = (decision?.command ?? commandAfterGuess).map { [$0] } ?? nextCommands
    page.next { width in commands.flatMap { $0.lines(width: width, fileMaximum: options.fileMaximum) } }
  }

  /// The command that leads from a guess towards a verdict; nil if the report needs none.
  var commandAfterGuess: ShellCommand? {
    guard report.isGuess, !context.hasOnlyErrors(report) else { return nil }
    let isUsable = report.findsViolation || report.showsLeader && report.reservation == nil
    if isUsable, report.guess == .trusted { return nil }
    if isUsable, report.isConditional {
      return onInput(["check", GuessWords.option]).first ?? .explain("guess")
    }
    let logs = context.inputs.filter { $0.format == LogGuess.format.name }.map(\.file)
    guard report.events > 0, !logs.isEmpty, !logs.contains(ByteSource.standardInputName) else {
      return .explain("guess")
    }
    // The author of a program can change its prints.
    if context.recording.kind == .test { return .explain(StatePrint.topic) }
    return ShellCommand(["raft-trace", "formats", "--draft"], options: [], files: logs)
  }

  /// The check that would decide more than this one, and the condition for running it.
  ///
  /// It has every option that helps, so that one further run is enough.
  var decision: (text: String, command: ShellCommand)? {
    guard !report.findsViolation else { return nil }
    let input = InputAccount(report, context: context)
    let reading = input.suggestedOptions
    guard let condition = input.promise else {
      return reading.isEmpty ? nil : ("With these options:", check(adding: reading))
    }
    let needsTrust = report.isGuess && report.guess != .trusted && !reading.contains(GuessWords.option)
    let options = [EveryStep.option] + (needsTrust ? [GuessWords.option] : []) + reading
    return (reading.isEmpty ? "\(condition):" : "\(condition), with these options:", check(adding: options))
  }

  /// This check with further options; standard input must be given to it again.
  private func check(adding options: [String]) -> ShellCommand {
    ShellCommand(
      ["raft-trace", "check"], options: context.readingOptions + context.allowingOptions + options,
      files: context.arguments ?? context.inputs.map(\.file))
  }

  private var nextCommands: [ShellCommand] {
    switch report.verdict {
    case .violates:
      onInput(["minimize", "-o", "small.ndjson"]) + onInput(["render", "-o", "trace.svg"]) + treeOfEntries
        + explainViolation
    case .conforms: stats + onInput(["render", "-o", "trace.svg"]) + explain(.notObservable)
    case .inconclusive where report.events == 0:
      [ShellCommand(["raft-trace", "formats"])] + (context.isFromLogs ? onInput(["formats", "--draft"]) : [])
    case .inconclusive:
      stats + onInput(["convert", "-o", "trace.ndjson"]) + explain(.notObservable) + [
        ShellCommand(["raft-trace", "formats"])
      ]
    }
  }

  /// Suggests the tree of entries if some are lost or in conflict.
  var treeOfEntries: [ShellCommand] {
    let isApt = !context.inputs.isEmpty && report.violations.contains(where: \.isAboutBranches)
    return isApt ? onInput(["render", "--view", "logs"]) : []
  }

  /// The same as one line below another command.
  func treeOfEntries(width: Int) -> [String] {
    treeOfEntries.flatMap { command in
      let whole = command.lines(width: width, fileMaximum: options.fileMaximum)
      return whole.count == 1 ? whole : command.lines(width: width, fileMaximum: 0)
    }
  }

  /// Suggests `stats` for server logs, whose history is of interest even without a violation.
  private var stats: [ShellCommand] {
    context.isFromLogs && !context.inputs.isEmpty ? onInput(["stats"]) : []
  }

  /// A command on the same input; none if the input includes standard input, which cannot be read again.
  func onInput(_ words: [String]) -> [ShellCommand] {
    let files = context.inputs.map(\.file)
    let judges = ["check", "view", "render", "minimize"].contains(words.first)
    return files.contains(where: InputPath.isFromStandardInput)
      ? []
      : [
        ShellCommand(
          ["raft-trace"] + words, options: context.readingOptions + (judges ? context.allowingOptions : []),
          files: context.arguments ?? files)
      ]
  }

  /// The `explain` command for the first property with this status.
  private func explain(_ status: PropertyStatus) -> [ShellCommand] {
    let property = report.properties.first { $0.status == status }
    if let property { return [.explain(property.kind.name)] }
    return report.layers == [.conformance] ? [.explain(ConformanceDescription.name)] : []
  }

  /// The `explain` command for the first violated property, or else for the requirement of the nearest step.
  private var explainViolation: [ShellCommand] {
    let violated = report.properties.first { $0.status == .violated }?.kind.name
    let requirement = report.conformance?.refutations.first?.rule?.displayName
    return [.explain(violated ?? requirement ?? ConformanceDescription.name)]
  }
}
