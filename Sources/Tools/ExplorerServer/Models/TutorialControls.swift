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
    var next = [Controls.Button]()
    var others = [Controls.Button]()
    var last = [Controls.Button]()
    let longest = steps.map(\.action.iterations.count).max() ?? 0
    for step in steps {
      guard case .resume = step.action else {
        last.append(model.button("Abandon", for: step, in: state))
        continue
      }
      let order = step.action.iterations.map {
        $0 == thread.server ? "skip itself" : SteppableTutorial.name($0)
      }
      let label = order.isEmpty ? "Next" : "Loop: \(order.joined(separator: ", then "))"
      var button = model.button(label, for: step, in: state)
      // An order that postpones the node's own iteration runs the same statements, so they are not repeated.
      if order.count == longest {
        button.code = code(of: step.action, thread)
        next.append(button)
      } else {
        others.append(button)
      }
    }
    let stuck = "only the node's own iteration is left, and FizzBee takes no step that assigns nothing"
    let finish = Controls.Button(
      step: SteppableTutorial.finishing(thread), label: "Run to end",
      sentence: "Run \(SteppableTutorial.name(thread.server))'s \(thread.action.name) without interruption",
      obstacle: next.isEmpty ? stuck : nil)
    others.append(finish)
    return Controls.Row(
      kind: .thread, label: "\(thread.action.name) is running", buttons: next + others + last)
  }

  /// The statements of a step, each with the node that runs it if that is another one.
  private func code(of step: TutorialStep, _ thread: TutorialThreadName) -> [String] {
    let lines = model.system.sourceLines(of: step, in: state).map {
      ($0.server == thread.server ? "" : "\(SteppableTutorial.name($0.server)): ") + $0.text
    }
    return lines.isEmpty ? ["# passes a condition or ends"] : lines
  }
}
