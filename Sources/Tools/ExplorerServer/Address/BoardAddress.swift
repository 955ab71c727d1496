/// Everything that the whiteboard shows: a model, a run's steps, and a position in the run.
///
/// The page keeps this in its URL and sends it with each request, so the server holds no session.
package struct BoardAddress: Sendable {
  /// The maximum length of a run.
  ///
  /// Each request executes the run again.
  package static let stepMaximum = 1_000

  var setup: ModelSetup
  /// The names of the steps.
  var steps: [String]
  /// How many steps are taken; the others can be redone.
  ///
  /// nil means all.
  var position: Int?
  /// The scenario that guides the user, who may have left its steps.
  var scenario: GuidedScenario?

  init(setup: ModelSetup, steps: [String] = [], position: Int? = nil) {
    self.setup = setup
    self.steps = steps
    self.position = position
  }

  package init(_ fields: FormFields) throws(WhiteboardError) {
    var fields = fields
    let name = fields.take("scenario")
    let scenario = GuidedScenario.all.first { $0.name == name }
    self.scenario = scenario
    if let name, scenario == nil { throw WhiteboardError("Unknown scenario \(WhiteboardError.quote(name)).") }
    if let scenario { setup = scenario.setup } else { setup = try ModelSetup(&fields) }
    let listed = fields.takeList("steps")
    steps = listed ?? scenario?.steps ?? []
    position = try fields.takeNumber("at", in: 0...Self.stepMaximum)
    // A scenario opens after its first beat, which sets the scene.
    if listed == nil, position == nil { position = scenario?.beats.first?.steps.count }
    try fields.finish()
  }

  /// The text before the steps, which names the model or the scenario.
  var base: String { scenario.map { "scenario=\($0.name)" } ?? setup.fields.joined(separator: "&") }

  /// The address as the fragment of a URL.
  var text: String {
    base + (steps.isEmpty ? "" : "&steps=\(steps.joined(separator: ","))")
      + (position.map { "&at=\($0)" } ?? "")
  }

  /// Moves to the state after this many steps.
  package mutating func move(to position: Int) throws(WhiteboardError) {
    guard (0...steps.count).contains(position) else {
      throw WhiteboardError("there is no step \(position); the run has \(steps.count)")
    }
    self.position = position
  }
}
