import RaftModel
import TraceFormat

/// A model whose steps a person can name, read and take one by one.
///
/// A conforming type only presents its model. The model decides what is enabled and what a step does.
protocol SteppableModel: Sendable {
  associatedtype System: TransitionSystem where System.Action: Equatable

  var system: System { get }
  var title: String { get }
  /// What distinguishes the model, in one sentence.
  var summary: String { get }

  /// All actions that are offered in a state, enabled or not.
  func actions(in state: System.State) -> [System.Action]
  /// The first word of an action's name.
  func verb(of action: System.Action) -> String
  /// The other words of an action's name. They describe the action, so they do not change when others come and go.
  func arguments(of action: System.Action) -> [String]
  /// The actions that a shortcut such as `deliver-all` stands for; nil if the name is not a shortcut.
  func actions(ofShortcut name: String, in state: System.State, _ faults: Faults) -> [System.Action]?
  /// Returns the state after an action, or throws the precondition that fails.
  func take(_ action: System.Action, in state: System.State) throws(WhiteboardError) -> System.State

  /// The buttons of a state, by server.
  func controls(in state: System.State, _ faults: Faults) -> Controls

  /// The servers that can be kept down or partitioned.
  var faultableServers: ServerSet { get }

  /// The model's action for a change of the faults, such as a restart for `stop`; nil if it has none.
  func action(of change: Faults.Change) -> System.Action?

  /// The fault that prevents an action; nil if none does.
  func obstacle(to action: System.Action, _ faults: Faults) -> String?

  /// The actions that would happen without a user, enabled or not, in groups of falling urgency.
  func urgencies(in state: System.State, _ faults: Faults, after actions: [System.Action]) -> [[System
    .Action]]

  /// Why a step has its result, in complete sentences.
  func reason(for action: System.Action, from before: System.State, to after: System.State, _ faults: Faults)
    -> String?
  func servers(in state: System.State) -> [ServerSummary]
  func sentence(_ action: System.Action, in state: System.State) -> String
  /// The messages that a step sends, as phrases for the server with the given number.
  func messages(sentBy action: System.Action, from before: System.State, to after: System.State) -> [(
    server: Int, phrase: String
  )]
  /// How a mutant's step differs from Raft's; nil if it does not.
  func departure(of action: System.Action, from before: System.State, to after: System.State) -> String?

  var dialect: SourceDialect { get }
  /// The events of the initial state, followed by those of each step.
  func events(of steps: [(action: System.Action, after: System.State)], symbols: TraceSymbols)
    -> [[TraceEvent]]

  /// The searches for a violation from the state after these actions, in the order in which they are tried.
  func searchStages(from state: System.State, after actions: [System.Action]) -> [SearchStage<System.Action>]
}

/// An action with the name under which a URL holds it, such as `deliver.n1.n2.vote.t1`.
struct NamedAction<Move> {
  let name: String
  let action: Move
}

extension SteppableModel {
  /// Names the offered actions, or only those of one verb.
  ///
  /// Actions with the same words get `~2`, `~3` and so on.
  func namedActions(in state: System.State, verb wanted: String? = nil) -> [NamedAction<System.Action>] {
    var counts: [String: Int] = [:]
    return actions(in: state).compactMap { action in
      let verb = verb(of: action)
      guard wanted == nil || verb == wanted else { return nil }
      let name = ([verb] + arguments(of: action)).joined(separator: ".")
      counts[name, default: 0] += 1
      return NamedAction(
        name: counts[name] == 1 ? name : "\(name)~\(counts[name, default: 0])", action: action)
    }
  }

  /// Finds an action by its name, or by the first words of its name if they identify it.
  func action(named name: String, in state: System.State) throws(WhiteboardError) -> NamedAction<
    System.Action
  > {
    let words = name.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    let wanted = words[0]
    let rest = Array(words.dropFirst())
    // Every request resolves all steps of its run, so a full name is found without naming the other actions.
    for action in actions(in: state) where verb(of: action) == wanted && arguments(of: action) == rest {
      return NamedAction(name: name, action: action)
    }
    let offered = namedActions(in: state, verb: wanted)
    if let exact = offered.first(where: { $0.name == name }) { return exact }
    let matches = offered.filter { $0.name.hasPrefix(name + ".") }
    guard let match = matches.first else { throw WhiteboardError("the model offers no such step here") }
    guard matches.count == 1 else {
      throw WhiteboardError("it could mean \(matches[0].name) or \(matches[1].name)")
    }
    return match
  }

  /// The precondition of an action that fails; nil if the action is enabled.
  func obstacle(to action: System.Action, in state: System.State, _ faults: Faults? = nil) -> String? {
    if let fault = faults.flatMap({ obstacle(to: action, $0) }) { return fault }
    do {
      _ = try take(action, in: state)
      return nil
    } catch {
      return error.description
    }
  }

  func button(
    _ label: String, for step: NamedAction<System.Action>, in state: System.State, _ faults: Faults? = nil
  )
    -> Controls.Button
  {
    Controls.Button(
      step: step.name, label: label, sentence: sentence(step.action, in: state),
      obstacle: obstacle(to: step.action, in: state, faults))
  }
}
