import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes the members of `behavior` in a JSON report.
struct BehaviorJSON {
  @Indirect private(set) var account: BehaviorAccount
  let symbols: TraceSymbols

  func write(to writer: inout JSONWriter) {
    let behavior = account.behavior
    writer.member("group", symbols[account.group])
    writer.member("checker", behavior.checker)
    writer.member("origin", behavior.origin.rawValue)
    writer.member("states", account.stateCount)
    if let failure = behavior.failure {
      writer.object("failure") {
        $0.member("kind", failure.kind.rawValue)
        $0.member("name", failure.name)
        failure.writeReason(to: &$0)
      }
    }
    if behavior.isCutOff { writer.member("isCutOff", true) }
    writer.member("unreadMembership", behavior.unreadMembership?.variable)
    writer.member("unreadFrom", behavior.unreadMembership?.state)
    if case .loop(let first, _) = behavior.ending { writer.member("loopsTo", first) }
    if behavior.ending == .stuttering { writer.member("stutters", true) }
    if let fault = account.fault {
      writer.object("wrongStep") { write(fault.finding, to: &$0) }
      writer.member("explainsFailure", fault.explainsFailure)
    }
    writer.objects("steps", account.steps) { write(state: $1, to: &$0) }
    writer.member("dependencies", account.told.dependencies)
    writer.objects("otherWrongSteps", account.otherSteps) { write($1, to: &$0) }
    writer.objects("usedVariables", behavior.usedVariables.sorted { $0.key < $1.key }) {
      $0.member("part", $1.key)
      $0.member("variable", $1.value)
    }
    writer.member("unusedVariables", behavior.unusedVariables)
    writer.member("missingParts", behavior.missingParts)
    writer.member("mappingDraft", behavior.mappingDraft)
  }

  /// Writes the members of `story`, which reports of every kind have.
  func writeStory(of fault: Fault, to writer: inout JSONWriter) {
    let wrongState = account.behavior.state(of: fault.finding)
    let evidence = account.behavior.evidence(for: fault.finding)
    let names = UniqueNames(symbols)
    writer.member("cause", account.words.cause(fault.finding))
    writer.member("causeIsCertain", fault.isCertain)
    writer.objects("steps", account.steps.compactMap { account.words[$0] }.filter { !$0.events.isEmpty }) {
      element, state in
      let isWrong = state.number == wrongState
      element.members(of: state.position, symbols)
      element.member("server", names[isWrong ? fault.step.server : state.events[0].server])
      element.member("part", isWrong ? "cause" : evidence.contains(state.number) ? "proof" : "context")
      element.member("role", account.told.steps.first { $0.state == state.number }?.part.rawValue)
      element.member("says", account.words.effect(of: state))
    }
  }

  private func write(_ step: Finding, to writer: inout JSONWriter) {
    write(state: account.behavior.state(of: step), to: &writer)
    writer.member("server", UniqueNames(symbols)[step.lastLine.server])
    writer.member("rule", step.name)
    writer.member("says", account.words.headline(step))
    writer.member("cause", account.words.cause(step))
  }

  private func write(state number: Int, to writer: inout JSONWriter) {
    writer.member("state", number)
    guard let state = account.words[number] else { return }
    if let action = state.action {
      writer.object("action") {
        $0.member("name", action.name)
        $0.member("arguments", action.arguments.map { Redaction.quotation($0) })
        $0.member("module", action.module)
        $0.member("line", action.line)
      }
    }
    writer.member("effect", account.words.effect(of: state))
    writer.objects("differences", state.differences) { $1.write(to: &$0) }
    if state.followsGap { writer.member("followsGap", true) }
    let position = symbols.located(state.position)
    writer.member("file", symbols[position.file])
    writer.member("line", Int(position.line))
  }
}
