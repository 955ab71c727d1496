import RaftModel
import TraceFormat
import TraceRendering

/// A search for a violation from the state of an address, which one thread runs while others watch or cancel it.
final class Search: Sendable {
  enum Phase: String {
    case running, found, notFound, cancelled
  }

  struct Status {
    var phase = Phase.running
    /// The progress while the search runs, and then its result.
    var text = "Starting"
    /// The steps to take from the state at which the search began.
    var steps: [String] = []
  }

  static let secondsRange = 1...120

  private let state = Locked(Status())
  private let start = ContinuousClock.now
  private let limit: Duration
  private let work: @Sendable (Search) -> Status

  /// Prepares a search.
  ///
  /// - Parameter target: a property's name, `guarantees` for those of Figure 3, or nil for any. Properties that the run has
  ///   already violated are left out.
  convenience init(from address: BoardAddress, target: String?, seconds: Int) throws(WhiteboardError) {
    self.init(limit: .seconds(seconds), work: try Self.work(address.setup.model, address, target))
  }

  private init(limit: Duration, work: @escaping @Sendable (Search) -> Status) {
    self.limit = limit
    self.work = work
  }

  var status: Status { state.withLock { $0 } }

  /// Searches on the calling thread.
  func run() {
    let result = work(self)
    state.withLock { if $0.phase == .running { $0 = result } }
  }

  func cancel() {
    state.withLock { if $0.phase == .running { $0 = Status(phase: .cancelled, text: "Search cancelled.") } }
  }

  private static func work(_ model: some SteppableModel, _ address: BoardAddress, _ target: String?)
    throws(WhiteboardError) -> @Sendable (Search) -> Status
  {
    let run = try ModelRun(model, steps: address.steps).prefix(address.position)
    let chosen = run.statuses.filter {
      target == nil || $0.summary.name == target || (target == "guarantees" && $0.isGuarantee)
    }
    guard !chosen.isEmpty else {
      throw WhiteboardError("The model has no property \(WhiteboardError.quote(target ?? "")).")
    }
    let properties = Set(chosen.filter { $0.violation == nil }.map(\.summary.name))
    guard !properties.isEmpty else {
      throw WhiteboardError("That is already violated. Undo some steps, or choose another property.")
    }
    return { $0.search(from: run, for: properties) }
  }

  /// Runs the model's stages in order.
  ///
  /// Each gets an equal share of the remaining time.
  private func search<Model>(from run: ModelRun<Model>, for properties: Set<String>) -> Status {
    let stages = run.model.searchStages(from: run.lastState, after: run.actions)
    var sentences: [String] = []
    for (k, stage) in stages.enumerated() where status.phase == .running {
      let deadline = ContinuousClock.now + (start + limit - .now) / (stages.count - k)
      let outcome = stage.run(properties) { progress in
        state.withLock { status in
          if status.phase == .running { status.text = progress }
          return status.phase == .running && ContinuousClock.now < deadline
        }
      }
      if outcome.actions != nil { return Self.status(of: outcome, from: run, for: properties) }
      sentences.append(outcome.sentence)
    }
    return Status(phase: .notFound, text: (["No violation found."] + sentences).joined(separator: " "))
  }

  /// Executes a counterexample on the whiteboard's own model, which names its steps and confirms the violation.
  private static func status<Model>(
    of outcome: SearchStage<Model.System.Action>.Outcome, from start: ModelRun<Model>,
    for properties: Set<String>
  ) -> Status {
    var run = start
    do {
      // The search knows no faults, so its steps may need every server and link.
      for repair in run.faults.repairs { try run.append(repair) }
      for action in outcome.actions ?? [] { try run.append(action) }
    } catch {
      return Status(phase: .notFound, text: "A counterexample was found but cannot be played: \(error).")
    }
    let violated = run.statuses.filter { $0.violation != nil && properties.contains($0.summary.name) }
    guard let name = violated.first?.summary.name else {
      return Status(phase: .notFound, text: "The search was inconclusive.")
    }
    let steps = Array(run.names.dropFirst(start.names.count))
    return Status(
      phase: .found,
      text:
        "Found a run of \(Numerals.count(steps.count, "step")) that violates \(name). \(outcome.sentence)",
      steps: steps)
  }

  /// The status as `SearchStatus` in `api.js`.
  func json(id: Int) -> [UInt8] {
    let status = status
    var json = JSONWriter()
    json.object { json in
      json.member("id", id)
      json.member("phase", status.phase.rawValue)
      json.member("text", status.text)
      json.member("steps", status.steps)
      json.member("percent", min(100, Int((ContinuousClock.now - start) / limit * 100)))
    }
    return json.bytes
  }
}
