import TraceFormat

/// A run in its specification's own words: the action of each step, and the part of the property that fails.
struct TLCExplanation {
  private(set) var labels: [String]
  private(set) var conjunct: FailingConjunct?
  /// Why something could not be explained; the run is valid all the same.
  private(set) var shortfall: String?

  init(_ run: TLCRun, failing property: String?, in space: TLCStateSpace) {
    labels = run.actions.map { space.labels[$0] }
    do {
      for (i, action) in run.actions.enumerated() {
        let lines = try ask("name", about: i + 1, "\(action)", run, space)
        labels[i] = lines.text(after: "label").first ?? labels[i]
      }
      guard let property else { return }
      conjunct = Self.conjunct(in: try ask("why", about: run.actions.count, property, run, space))
    } catch {
      shortfall = "TLC was stopped"
    }
  }

  private mutating func ask(
    _ word: String, about place: Int, _ subject: String, _ run: TLCRun, _ space: TLCStateSpace
  )
    throws(TLCError) -> [TLCProcess.Line]
  {
    let previous = place > 0 ? run.states[place - 1] : -1
    let lines = try space.process.ask("\(word)\t\(previous)\t\(run.states[place])\t\(place + 1)\t\(subject)")
    shortfall = shortfall ?? lines.text(after: "lacks").first
    return lines
  }

  private static func conjunct(in lines: [TLCProcess.Line]) -> FailingConjunct? {
    guard let fields = lines.fields(after: "conjunct").first, fields.count == 5 else { return nil }
    func values(_ word: String) -> [FailingConjunct.Value] {
      lines.fields(after: word).filter { $0.count == 2 }.map { fields in
        let printed = Array(fields[1].utf8)
        return .init(
          SecretMask.masked(fields[0]),
          StateComparison.text(SpecValue(printed: printed.span), at: [fields[0]]))
      }
    }
    var conjunct = FailingConjunct()
    conjunct.text = SecretMask.masked(fields[0])
    conjunct.holds = fields[1].isEmpty ? nil : fields[1] == "TRUE"
    conjunct.definition = BehaviorState.Action(fields[2], module: fields[3], line: Int(fields[4]))
    conjunct.bindings = values("binding")
    conjunct.operands = values("operand")
    return conjunct
  }
}
