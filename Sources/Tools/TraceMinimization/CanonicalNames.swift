import RaftModel
import TraceFormat

/// Names for the servers of a run: n1 for the one that acts first, then by first appearance.
struct CanonicalNames {
  /// The servers that have names, n1 first.
  let order: [ServerID]
  /// The name of every server of the model, including unique names for those that do not take part.
  let byNumber: [String]

  init(_ executed: [Rerun.Executed], servers: [ServerID]) {
    var order: [ServerID] = []
    func name(_ i: ServerID) {
      if servers.contains(i), !order.contains(i) { order.append(i) }
    }
    for step in executed {
      if let i = step.step.action.server { name(i) }
      if let packet = step.step.action.received { name(packet.source) }
    }
    for i in servers { name(i) }
    self.order = order
    let count = executed.first?.step.before.serverCount ?? servers.count
    let all = order + (0..<UInt32(count)).map { ServerID($0) }.filter { !servers.contains($0) }
    byNumber = (0..<UInt32(count)).map { number in
      ServerID(UInt32(all.firstIndex(of: ServerID(number)) ?? Int(number))).modelName
    }
  }
}
