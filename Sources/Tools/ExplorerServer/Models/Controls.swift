/// The buttons with which a person takes the next step.
struct Controls {
  struct Button {
    /// The name of the step, or of a shortcut.
    var step: String
    var label: String
    /// What the step is, in full.
    var sentence: String
    /// The precondition that fails; nil if the step is enabled.
    var obstacle: String?
    /// The statements that a step of the tutorial runs.
    var code: [String] = []
  }

  /// Buttons that belong together, such as the three of one message.
  struct Row {
    /// The server's own actions, its faults, a message addressed to it, or a running action of the tutorial.
    enum Kind: String {
      case own, fault, message, thread
    }

    var kind = Kind.own
    var label = ""
    var detail = ""
    var buttons: [Button] = []
  }

  /// The rows of each server.
  var rows: [[Row]]
  /// Buttons that concern the whole cluster.
  var shortcuts: [Button] = []
}
