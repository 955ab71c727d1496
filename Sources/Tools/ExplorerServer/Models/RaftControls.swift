import RaftModel
import TraceFormat

/// Arranges the steps of the paper's model as buttons: each server's own steps, then the messages addressed to it.
struct RaftControls {
  let model: SteppableRaft
  let state: ClusterState
  let faults: Faults

  /// Steps that take an argument.
  ///
  /// A family gets a row labelled `row` once one of its steps is enabled. Until then it is one disabled
  /// button labelled `collapsed`.
  private static let families: [(verb: String, row: String, collapsed: String)] = [
    ("append", "Send entries to", "Append"),
    ("heartbeat", "Send heartbeat to", "Heartbeat"),
    ("install", "Send snapshot to", "Send snapshot"),
    ("transfer", "Transfer to", "Transfer"),
    ("configure", "Configuration", "Configure"),
  ]

  private static let labels = [
    "timeout": "Time out", "command": "Command", "crash": "Crash", "step-down": "Step down", "apply": "Apply",
    "snapshot": "Snapshot", "read": "Read", "abort-transfer": "Abort transfer", "leave-joint": "Leave joint",
    "deliver": "Deliver", "drop": "Drop", "duplicate": "Duplicate",
  ]

  var controls: Controls {
    let steps = model.namedActions(in: state)
    let deliverAll = Controls.Button(
      step: SteppableRaft.deliverAll, label: "Deliver all",
      sentence: "Deliver every message in flight, and the replies to them",
      obstacle: state.network.count == 0 ? "no message is in flight" : nil)
    return Controls(
      rows: state.allServers.map { i in
        let own = ownRows(steps.filter { $0.action.server == i && $0.action.received == nil })
        return (faults.down.contains(i) ? [] : own) + [faultRow(of: i)] + inbox(of: i, steps)
      }, shortcuts: (faults.separated.isEmpty ? [] : [button("Heal", for: .heal)]) + [deliverAll])
  }

  private func faultRow(of i: ServerID) -> Controls.Row {
    let move = faults.separated.isEmpty ? "Cut off" : "Change sides"
    return Controls.Row(
      kind: .fault,
      buttons: [
        faults.down.contains(i) ? button("Resume", for: .resume(i)) : button("Stop", for: .stop(i)),
        button(move, for: .partition(i)),
      ])
  }

  private func button(_ label: String, for change: Faults.Change) -> Controls.Button {
    Controls.Button(
      step: change.name, label: label, sentence: faults.sentence(change),
      obstacle: faults.obstacle(to: change))
  }

  private func ownRows(_ steps: [NamedAction<Action>]) -> [Controls.Row] {
    var first = Controls.Row(buttons: steps.compactMap(plainButton))
    var rows: [Controls.Row] = []
    for family in Self.families {
      let buttons = steps.filter { model.verb(of: $0.action) == family.verb }
        .map { model.button(argument(of: $0.action), for: $0, in: state, faults) }
      if buttons.contains(where: { $0.obstacle == nil }) {
        rows.append(Controls.Row(label: family.row, buttons: buttons))
      } else if var collapsed = buttons.first {
        collapsed.label = family.collapsed
        first.buttons.append(collapsed)
      }
    }
    return [first] + rows
  }

  private func inbox(of i: ServerID, _ steps: [NamedAction<Action>]) -> [Controls.Row] {
    SteppableRaft.packets(in: state).filter { $0.destination == i }.map { packet in
      let words = PacketWords(packet)
      let own = steps.filter { $0.action.received == packet || $0.action == .lose(packet) }
      return Controls.Row(
        kind: .message, label: words.title, detail: "from \(packet.source.modelName) · \(words.detail)",
        buttons: own.compactMap(plainButton))
    }
  }

  private func plainButton(_ step: NamedAction<Action>) -> Controls.Button? {
    Self.labels[model.verb(of: step.action)].map { model.button($0, for: step, in: state, faults) }
  }

  /// The peer of an action, or how it changes the configuration: `+n4 −n1`.
  private func argument(of action: Action) -> String {
    guard case .changeMembership(let i, to: let target) = action else {
      return RaftStepWords.peer(of: action)?.modelName ?? ""
    }
    let old = model.system.rules.membershipInUse(by: i, in: state)
    let added = target.voters.subtracting(old.voters).map { "+\($0.modelName)" }
    let learners = target.learners.subtracting(old.learners).map { "\($0.modelName) as learner" }
    let removed = old.members.subtracting(target.members).map { "−\($0.modelName)" }
    let changes = added + learners + removed
    return changes.isEmpty ? "unchanged" : changes.joined(separator: " ")
  }
}
