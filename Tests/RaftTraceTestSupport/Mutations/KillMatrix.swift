package import RaftModel
package import RaftTraceChecker

/// Which layer sees which mutation, and after how many steps: one row for each mutation.
package struct KillMatrix: Sendable {
  /// How one view sees a mutation.
  package struct Kill: Sendable {
    package var view: LayeredModel.View
    /// The number of steps; nil where nothing was found.
    package var depth: Int?
    package var isShortest: Bool
    package var searchedDepth: Int?
    /// What fires in that step.
    package var firing: [String]
  }

  /// How soon the replay of a trace refutes it.
  package struct Refuted: Sendable {
    /// How many steps after the first wrong one; nil where no kept run is refuted.
    package var distance: Int?
    package var requirement: Rule?
    /// Whether no kept run has more than a deviation.
    package var isDeviation: Bool
  }

  package struct Row: Sendable {
    package let mutation: any Mutation.Type
    package var kills: [Kill]
    /// In a trace that shows everything.
    package var blame: Refuted
    /// In the words of etcd's raft library; nil where those cannot tell the run.
    package var blameInEtcd: Refuted?
    /// What `check --complete` finds in the logs that etcd would write.
    package var inEtcdLogs = ""
    /// What `check` finds in a trace that has only starts and messages.
    package var inMessages = ""
    /// The same with the state after each step; nil if it finds nothing.
    package var withState: Recorded?
    /// The deviation in that recording, if it has no violation.
    package var deviationWithState: String?
    /// The kept run that breaks a property of Figure 3.
    package var damagingRun: [ModelStep]?
    /// The run in which the messages alone show a violation.
    package var runOfMessages: [ModelStep]?
    package var distinctCount: Int

    /// How a layer or an invariant sees it.
    package func kill(_ view: LayeredModel.View) -> Kill? { kills.first { $0.view == view } }

    /// Whether no invariant sees it.
    package var survives: Bool { kill(.accounting)?.depth == nil && kill(.figure3)?.depth == nil }
  }

  package let rows: [Row]

  package init(_ rows: [Row]) { self.rows = rows }
}

extension KillMatrix.Row {
  /// Takes the steps of kept counterexamples again, and looks at what fires.
  package init(_ mutation: any Mutation.Type, _ file: CounterexampleFile, withMessages: Bool = false)
    throws(Scenario.Failure)
  {
    self.mutation = mutation
    distinctCount = file.distinctCount
    kills = []
    var runs: [[ModelStep]] = []
    let model = LayeredModel(mutation)
    for counterexample in file.counterexamples {
      guard let view = model.views.firstIndex(of: counterexample.view) else { continue }
      let steps = try Scenario(counterexample.lines, in: mutation.model).steps
      let first = steps.firstIndex { !model.firing(view, in: $0).isEmpty }
      kills.append(
        KillMatrix.Kill(
          view: counterexample.view, depth: first.map { $0 + 1 }, isShortest: counterexample.isShortest,
          searchedDepth: counterexample.searchedDepth,
          firing: first.map { model.firing(view, in: steps[$0]) } ?? []))
      guard !steps.isEmpty else { continue }
      runs.append(steps)
      if counterexample.view == .figure3 { damagingRun = steps }
    }
    blame = KillMatrix.Refuted(runs.map { Blame($0, of: mutation.model) })
    inEtcdLogs = KillMatrix.cellOfEtcdLogs(runs, of: mutation.model)
    if withMessages {
      let cell = KillMatrix.cellOfMessages(runs, of: mutation.model)
      inMessages = cell?.text ?? "–"
      runOfMessages = cell?.run
      withState = KillMatrix.recorded(runs, of: mutation.model)
      if withState == nil, blame.isDeviation {
        deviationWithState = KillMatrix.cellOfDeviation(runs, of: mutation.model)
      }
    }
    guard mutation.model.rules.options.membershipChange == .none else { return }
    blameInEtcd = KillMatrix.Refuted(runs.map { Blame($0, of: mutation.model, as: .etcd) })
  }
}

extension KillMatrix.Refuted {
  /// The violation that comes soonest, or else the deviation.
  init(_ blames: [Blame]) {
    let soonest = blames.filter { $0.distance != nil }.min {
      ($0.isDeviation ? 1 : 0, $0.distance ?? .max) < ($1.isDeviation ? 1 : 0, $1.distance ?? .max)
    }
    isDeviation = soonest?.isDeviation ?? false
    distance = soonest?.distance
    requirement = soonest?.refutation?.rule
  }

  /// `0` where the first wrong step is refuted, `+2` two steps later, `–` where no kept run is.
  package var text: String {
    guard let distance, let requirement else { return "–" }
    return (distance == 0 ? "0" : "+\(distance)") + " \(requirement.name)"
      + (isDeviation ? " (deviation)" : "")
  }
}

extension KillMatrix.Kill {
  /// The depth: `7`, `≤ 17` where only a directed search found it, `> 12` for none in so many steps, `–` for none at all.
  package var depthText: String {
    if let depth { return isShortest ? "\(depth)" : "≤ \(depth)" }
    return searchedDepth.map { "> \($0)" } ?? "–"
  }
}

extension KillMatrix {
  /// The matrix as a table in Markdown, and what it lacks.
  package func report(notes: [String: String]) -> String {
    let survivors = rows.filter { $0.survives }.map { $0.mutation.name }
    var seen: Set<String> = []
    for row in rows {
      for kill in row.kills where kill.view != .conformance { seen.formUnion(kill.firing) }
    }
    let idle = InvariantCatalogue.all.map { $0.name }.filter { !seen.contains($0) }
    return """
      \(markdown(notes: notes))
      Seen by conformance only: \(survivors.isEmpty ? "none" : survivors.joined(separator: ", ")).

      Invariants that do not fire at the end of any of these runs: \(idle.isEmpty ? "none" : idle.joined(separator: ", ")).

      """
  }

  private func markdown(notes: [String: String]) -> String {
    var lines = [
      "| mutation | conformance | accounting | Figure 3 | blame | blame, etcd | etcd logs | messages only | messages and state | expected: here (published) | note |",
      "|---|---|---|---|---|---|---|---|---|---|---|",
    ]
    for row in rows {
      var cells = [row.mutation.name, row.kill(.conformance)?.depthText ?? "?"]
      for layer in [LayeredModel.View.accounting, .figure3] {
        guard let kill = row.kill(layer) else { continue }
        cells.append(
          ([kill.depthText] + [Self.names(kill.firing)]).filter { !$0.isEmpty }.joined(separator: " "))
      }
      cells.append(row.blame.text)
      cells.append(row.blameInEtcd?.text ?? "")
      cells += [row.inEtcdLogs, row.inMessages, row.withState?.text ?? row.deviationWithState ?? "–"]
      let expected = row.mutation.description.expected.map { expectation in
        let here = row.kill(.invariant(expectation.invariant))?.depthText ?? "?"
        return "\(expectation.invariant) \(here)" + (expectation.depth.map { " (\($0))" } ?? "")
      }
      cells.append(expected.joined(separator: ", "))
      cells.append(notes[row.mutation.name] ?? "")
      lines.append("| " + cells.joined(separator: " | ") + " |")
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func names(_ names: [String]) -> String {
    names.count <= 3
      ? names.joined(separator: ", ") : names.prefix(3).joined(separator: ", ") + " + \(names.count - 3)"
  }
}
