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
      conjunct = Self.conjunct(
        in: try ask("why", about: run.actions.count, property, run, space),
        hiding: Self.secrets(in: run, space))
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

  /// The words that the states mask by their place, which a bound name no longer shows.
  private static func secrets(in run: TLCRun, _ space: TLCStateSpace) -> Set<Substring> {
    var secrets: Set<Substring> = []
    for state in run.states.suffix(2) {
      for (name, value) in zip(space.variables, space[state].map(space.value)) {
        secrets.formUnion(
          words(of: value.shownText).subtracting(words(of: StateComparison.text(value, at: [name]))))
      }
    }
    return secrets
  }

  private static func words(of text: String) -> Set<Substring> {
    Set(text.split { !$0.isLetter && !$0.isNumber })
  }

  private static func conjunct(in lines: [TLCProcess.Line], hiding secrets: Set<Substring>)
    -> FailingConjunct?
  {
    guard let fields = lines.fields(after: "conjunct").first, fields.count == 5 else { return nil }
    func values(_ word: String) -> [FailingConjunct.Value] {
      lines.fields(after: word).filter { $0.count == 2 }.map { fields in
        let printed = Array(fields[1].utf8)
        let text = StateComparison.text(SpecValue(printed: printed.span), at: [fields[0]])
        return .init(SecretMask.masked(fields[0]), secrets.isDisjoint(with: words(of: text)) ? text : "***")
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
