import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Writes the commands to run next for this verdict.
  func writeNext(to page: inout TextPage) {
    let commands = (fullerReading ?? commandAfterGuess).map { [$0] } ?? nextCommands
    page.next { width in commands.flatMap { $0.lines(width: width, fileMaximum: options.fileMaximum) } }
  }

  /// The command that leads from a guess towards a verdict; nil if the report needs none.
  var commandAfterGuess: ShellCommand? {
    guard report.isGuess, !context.hasOnlyErrors(report) else { return nil }
    let isUsable = report.findsViolation || report.showsLeader && report.reservation == nil
    if isUsable, report.guess == .trusted { return nil }
    if isUsable, report.isConditional {
      let isLong = report.suspectsViolation && report.events > ScreenFrame.drawableEvents
      return onInput(isLong ? ["minimize", "-o", "small.ndjson"] : ["check", GuessWords.option]).first
        ?? .explain("guess")
    }
    let logs = context.inputs.filter { $0.format == LogGuess.format.name }.map(\.file)
    guard report.events > 0, !logs.isEmpty, !logs.contains(ByteSource.standardInputName) else {
      return .explain("guess")
    }
    return ShellCommand(["raft-trace", "formats", "--draft"], options: [], files: logs)
  }

  /// The command that decides about a suspected step, and what it declares.
  var decision: (text: String, command: ShellCommand)? {
    guard let suspicion = report.suspicion, let condition = suspicion.condition(by: sentences) else {
      return fullerReading.map { ("With these options:", $0) }
    }
    let fuller = InputAccount(report, context: context).suggestedOptions.filter {
      $0 != GuessWords.option || !suspicion.decidingOptions.contains($0)
    }
    let words = ["check"] + suspicion.decidingOptions + fuller
    let text = fuller.isEmpty ? "\(condition):" : "\(condition), with these options:"
    return (text, onInput(words).first ?? ShellCommand(["raft-trace"] + words))
  }

  /// The check with the options that would read the unread fields and records.
  private var fullerReading: ShellCommand? {
    let options = report.findsViolation ? [] : InputAccount(report, context: context).suggestedOptions
    guard !options.isEmpty else { return nil }
    let files = context.arguments ?? context.inputs.map(\.file)
    return ShellCommand(
      ["raft-trace", "check"], options: context.readingOptions + context.allowingOptions + options,
      files: files)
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
    let isApt = !context.inputs.isEmpty && report.violations.contains(where: \.kind.isAboutBranches)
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
    let requirement = report.conformance?.refutations.first?.nearMisses.first?.rule.displayName
    return [.explain(violated ?? requirement ?? ConformanceDescription.name)]
  }
}
