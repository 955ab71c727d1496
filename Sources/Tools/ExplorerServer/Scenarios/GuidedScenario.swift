/// A run of a model with a commentary.
struct GuidedScenario: Sendable {
  /// Steps that the page plays together, and what it says after them.
  struct Beat: Sendable {
    let steps: [String]
    let text: String

    init(_ steps: [String], _ text: String) {
      self.steps = steps
      self.text = text
    }
  }

  /// The name in URLs.
  let name: String
  let title: String
  let setup: ModelSetup
  /// The scenario opens after the first beat, which sets the scene.
  let beats: [Beat]

  static let all: [GuidedScenario] = [
    .firstElection, .splitVote, .figure7, .figure8, .figure8Committed, .figure8WithoutRule, .tutorialBug,
  ]

  var steps: [String] { beats.flatMap(\.steps) }

  /// The number of leading steps of a run that match the scenario's, whose names may be abbreviated.
  func countFollowed(by names: [String]) -> Int {
    zip(steps, names).prefix { $1 == $0 || $1.hasPrefix($0 + ".") }.count
  }
}

/// The steps of common exchanges in a cluster of the paper's model, whose servers are numbered from 1.
struct ScenarioExchanges {
  let serverCount: Int

  /// A server times out.
  ///
  /// Its requests reach only the given servers, and their replies arrive.
  func campaign(_ i: Int, granted: [Int] = [], refused: [Int] = []) -> [String] {
    let reached = (granted + refused).sorted()
    let lost = (1...serverCount).filter { $0 != i && !reached.contains($0) }
    var steps = ["timeout.n\(i)"]
    steps += lost.map { "drop.n\(i).n\($0).vote" }
    steps += reached.map { "deliver.n\(i).n\($0).vote" }
    steps += reached.map { "deliver.n\($0).n\(i).\(granted.contains($0) ? "granted" : "refused")" }
    return steps
  }

  func commands(_ i: Int, count: Int = 1) -> [String] { Array(repeating: "command.n\(i)", count: count) }

  func crash(_ i: Int) -> [String] { ["crash.n\(i)"] }

  /// A leader sends AppendEntries to each follower in turn, which rejects some requests and then accepts some.
  func replicate(_ i: Int, to followers: [Int], rejected: Int = 0, accepted: Int = 1) -> [String] {
    let replies =
      Array(repeating: "rejected", count: rejected) + Array(repeating: "accepted", count: accepted)
    return followers.flatMap { j in
      replies.flatMap { ["append.n\(i).n\(j)", "deliver.n\(i).n\(j).append", "deliver.n\(j).n\(i).\($0)"] }
    }
  }

  func sequence(_ parts: [String]...) -> [String] { parts.flatMap { $0 } }
}
