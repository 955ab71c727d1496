import RaftTraceChecker
import TraceFormat

/// Writes a derivation as the member `why`, a list of `ClaimData`.
struct DerivationJSON {
  let symbols: TraceSymbols
  let lines: SourceLines

  func write(_ derivation: Derivation?, to json: inout JSONWriter) {
    json.objects("why", derivation?.steps ?? []) { write($1, to: &$0) }
  }

  /// Writes the members of `PlaceData`.
  func write(_ position: SourcePosition, to json: inout JSONWriter) {
    let place = symbols.located(position)
    json.member("file", lines.number(of: place.file))
    json.member("line", Int(place.line))
    json.member("part", Int(place.state))
  }

  private func write(_ step: Derivation.Step, to json: inout JSONWriter) {
    json.member("text", step.text)
    if let claim = step.claim { json.member("id", claim) }
    json.member("basis", step.basis)
    json.member("rule", step.rule.map { "\($0.name): \($0.summary)" })
    json.member("assuming", step.assumption?.text)
    json.member("toConfirm", step.assumption?.confirmation)
    if step.isRepeated { json.member("isRepeated", true) }
    if step.isBackground { json.member("isBackground", true) }
    json.objects("lines", step.lines) { write($1, to: &$0) }
    json.objects("premises", step.premises) { write($1, to: &$0) }
  }
}
