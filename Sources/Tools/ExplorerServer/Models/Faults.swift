import RaftModel
import TraceFormat
import TraceRendering

/// The servers that are kept down, and the partition of the network.
///
/// The model already allows any delay or loss, so faults add no behavior to it. They only withhold some of its steps.
struct Faults: Equatable {
  /// A step that changes the faults.
  enum Change: Equatable {
    /// The model's crash, after which the server stays down.
    case stop(ServerID)
    case resume(ServerID)
    /// Moves a server to the other side of the partition.
    case partition(ServerID)
    case heal

    /// The name under which a URL holds it.
    var name: String {
      switch self {
      case .stop(let i): "stop.\(i.modelName)"
      case .resume(let i): "resume.\(i.modelName)"
      case .partition(let i): "partition.\(i.modelName)"
      case .heal: "heal"
      }
    }
  }

  /// Empty for a model that has no network of its own.
  let servers: ServerSet
  private(set) var down = ServerSet()
  /// One side of the partition; empty if there is none.
  private(set) var separated = ServerSet()

  init(servers: ServerSet) { self.servers = servers }

  /// Every change, whether it is possible now or not.
  var changes: [Change] {
    servers.isEmpty ? [] : servers.flatMap { [.stop($0), .resume($0), .partition($0)] } + [.heal]
  }

  /// The changes that end all faults.
  var repairs: [Change] { (separated.isEmpty ? [] : [.heal]) + down.map { .resume($0) } }

  /// The servers on the same side as one, whether they are up or not.
  func side(of i: ServerID) -> ServerSet {
    separated.contains(i) ? separated : servers.subtracting(separated)
  }

  /// The running servers that a server reaches, including itself.
  func reach(of i: ServerID) -> ServerSet { side(of: i).subtracting(down) }

  /// Why a server cannot take a step of the model, or receive a message from a sender; nil if it can.
  func obstacle(at i: ServerID, from sender: ServerID? = nil) -> String? {
    if down.contains(i) { return "\(i.modelName) is down" }
    guard let sender, !side(of: i).contains(sender) else { return nil }
    return "the partition separates \(sender.modelName) from \(i.modelName)"
  }

  func obstacle(to change: Change) -> String? {
    switch change {
    case .stop(let i): obstacle(at: i)
    case .resume(let i): down.contains(i) ? nil : "\(i.modelName) is running"
    case .partition: servers.count > 1 ? nil : "one server cannot be partitioned"
    case .heal: separated.isEmpty ? "the network is not partitioned" : nil
    }
  }

  func applying(_ change: Change) -> Faults {
    var next = self
    switch change {
    case .stop(let i): next.down.insert(i)
    case .resume(let i): next.down.remove(i)
    case .partition(let i):
      next.separated = separated.contains(i) ? separated.removing(i) : separated.inserting(i)
      if next.separated == servers { next.separated = ServerSet() }
    case .heal: next.separated = ServerSet()
    }
    return next
  }

  func sentence(_ change: Change) -> String {
    let next = applying(change)
    switch change {
    case .stop(let i): return "\(i.modelName) crashes and stays down"
    case .resume(let i): return "\(i.modelName) restarts"
    case .partition where !next.separated.isEmpty:
      return "A partition separates \(next.separated.names) from \(servers.subtracting(next.separated).names)"
    case .partition, .heal: return "The partition heals"
    }
  }

  /// What follows from a change, in a sentence.
  func reason(for change: Change) -> String {
    switch change {
    case .stop:
      "Until it is resumed, it takes no step and receives nothing. Its term, vote and log stay on its disk (Figure 2)."
    case .resume:
      "It is a follower with its term, vote and log, and learns from a leader what is committed (Figure 2)."
    case .partition where !applying(change).separated.isEmpty:
      "No message crosses the partition, so only a side with a majority of the voters can elect a leader or commit (§5.2)."
    case .partition, .heal:
      "Messages pass again. A server that sees a higher term adopts it and becomes follower (§5.1)."
    }
  }
}

extension ServerSet {
  /// The servers in running text: "n1, n2 and n3".
  var names: String { Numerals.list(map(\.modelName), "and") }
}
