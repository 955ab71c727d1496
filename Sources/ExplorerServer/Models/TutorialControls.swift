import RaftModel

/// Arranges the tutorial's steps as buttons: the actions that each node can start, then its running threads.
struct TutorialControls {
  let model: SteppableTutorial
  let state: TutorialState

  var controls: Controls {
    let steps = model.namedActions(in: state)
    return Controls(
      rows: (0..<TutorialState.serverCount).map { server in
        let threads = (0..<TutorialState.threadMaximum).compactMap { slot in
          threadRow(steps.filter { $0.action.thread?.slot == slot && $0.action.thread?.server == server })
        }
        return [Controls.Row(buttons: steps.compactMap { ownButton($0, of: server) })] + threads
      })
  }

  private func ownButton(_ step: NamedAction<TutorialStep>, of server: Int) -> Controls.Button? {
    switch step.action {
    case .begin(let action, server): model.button(action.name, for: step, in: state)
    case .crash(server): model.button("Crash", for: step, in: state)
    default: nil
    }
  }

  private func threadRow(_ steps: [NamedAction<TutorialStep>]) -> Controls.Row? {
    guard let thread = steps.first?.action.thread else { return nil }
    var (next, others) = ([Controls.Button](), [Controls.Button]())
    for step in steps {
      guard case .resume(_, let iterations) = step.action else {
        others.append(model.button("Abandon", for: step, in: state))
        continue
      }
      let order = iterations.servers.map(SteppableTutorial.name).joined(separator: ", then ")
      var button = model.button(order.isEmpty ? "Next" : "Loop: \(order)", for: step, in: state)
      button.code = code(of: step.action, thread)
      next.append(button)
    }
    let finish = Controls.Button(
      step: SteppableTutorial.finishing(thread), label: "Run to end",
      sentence: "Run \(SteppableTutorial.name(thread.server))'s \(thread.action.name) without interruption")
    return Controls.Row(
      kind: .thread, label: "\(thread.action.name) is running", buttons: next + [finish] + others)
  }

  /// The statements of a step, each with the node that runs it if that is another one.
  private func code(of step: TutorialStep, _ thread: TutorialThreadName) -> [String] {
    let lines = model.system.sourceLines(of: step, in: state).map {
      ($0.server == thread.server ? "" : "\(SteppableTutorial.name($0.server)): ") + $0.text
    }
    return lines.isEmpty ? ["# passes a condition or ends"] : lines
  }
}
