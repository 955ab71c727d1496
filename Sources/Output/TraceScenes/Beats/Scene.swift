package import RaftTraceChecker
import TraceFormat

/// What all pictures of a run show: its turning points, and every server's state at each.
///
/// The points of a violation are the chain of its cause, and lead to a comparison. Those of a correct run are its faults,
/// elections and repairs.
package struct Scene: Sendable {
  /// The turning points, in order.
  package var all: [Beat] = []
  /// The cluster before the first point and at the end; nil for a violation.
  package var opening: Beat?
  package var closing: Beat?
  /// What happens between the points, by the index of the point that follows.
  package var interludes: [Int: [Beat]] = [:]
  /// Nil unless a part of a correct run is only counted.
  package var overview: RoleOverview?
  /// In natural order.
  package var servers: [ServerID] = []
  /// The servers that are not among `servers`.
  package var hiddenServerCount = 0
  package var argument = StoryArgument()
  /// What the wrong step led to, as a sentence.
  package var damage: String?
  /// A model's variables that are drawn beside the servers, with a value for each beat.
  package var variables: [(path: String, cells: [(text: String, isNew: Bool)?])] = []
  /// Sentences on where the values come from.
  package var sources: [String] = []
  var blame = Story.Blame.nobody
  /// Whether the numbers are those of a model checker's states.
  package var areStates = false
  /// Whether the beats are all states of a stretch, whose captions include their lines.
  package var isWhole = false
  /// Whether the wrong step depends on a message that other steps have overtaken, which only a space-time diagram shows.
  package var dependsOnOrder = false

  package init(all: [Beat] = [], servers: [ServerID] = [], isWhole: Bool = false) {
    self.all = all
    self.servers = servers
    self.isWhole = isWhole
  }

  /// The opening, the points with the interludes between them, and the closing.
  package var rows: [Beat] {
    let middle = all.indices.flatMap { interludes[$0, default: []] + [all[$0]] }
    return opening.asList + middle + interludes[all.count, default: []] + closing.asList
  }

  /// Whether it tells a whole run in which no step is blamed.
  package var isCorrectRun: Bool { closing != nil }

  /// The beats of the first ranks.
  package func limited(to count: Int) -> Scene {
    let kept = all.indices.reversed().sorted { all[$0].rank < all[$1].rank }.prefix(count).sorted()
    var fewer = self
    fewer.all = kept.map { all[$0] }
    if kept.count < all.count { fewer.interludes = [:] }
    fewer.variables = variables.map { path, cells in (path, kept.map { cells[$0] }) }
    for offset in fewer.all.indices where !areStates { fewer.all[offset].number = offset + 1 }
    return fewer
  }

  /// The red caption of the wrong step.
  package var verdict: String? {
    argument.reason.map {
      "\(blame.label) \($0.withoutFullStop)" + (argument.trigger.map { ". \($0)" } ?? "")
    }
  }

  /// Gives the values that the check has established to the beat at a place.
  mutating func establish(at place: Int) {
    guard let i = all.firstIndex(where: { $0.place == place }) else { return }
    for side in argument.sides where side.isNow {
      guard let server = side.server, let value = side.value else { continue }
      all[i].values[server, default: ServerValues()].take(value)
    }
  }
}
