import Dispatch
import TraceFormat

/// Runs a limited number of searches in the background, and keeps the latest results.
final class SearchRegistry: Sendable {
  static let runningMaximum = 2
  private static let keptMaximum = 16

  private struct State {
    var searches: [(id: Int, search: Search)] = []
    /// The searches whose threads are busy.
    ///
    /// A cancelled search stays until its thread notices.
    var busy: Set<Int> = []
    var lastID = 0
  }

  private let state = Locked(State())

  /// Starts a search and returns its number.
  func start(_ search: Search) throws(WhiteboardError) -> Int {
    let id: Int? = state.withLock { state in
      guard state.busy.count < Self.runningMaximum else { return nil }
      state.lastID += 1
      state.busy.insert(state.lastID)
      state.searches.append((state.lastID, search))
      let busy = state.busy
      if state.searches.count > Self.keptMaximum,
        let oldest = state.searches.firstIndex(where: { !busy.contains($0.id) })
      {
        state.searches.remove(at: oldest)
      }
      return state.lastID
    }
    guard let id else {
      throw WhiteboardError(
        "\(Self.runningMaximum) searches are already running. Try again in a moment.",
        status: .tooManyRequests)
    }
    DispatchQueue.global().async {
      search.run()
      self.state.withLock { _ = $0.busy.remove(id) }
    }
    return id
  }

  func search(_ id: Int) -> Search? { state.withLock { $0.searches.first { $0.id == id }?.search } }

  func cancelAll() { for entry in state.withLock({ $0.searches }) { entry.search.cancel() } }
}
