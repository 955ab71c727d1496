import RaftModel
import TraceFormat

/// Names for the servers of a run: n1 for the one that acts first, then by first appearance.
struct CanonicalNames {
  /// The servers that have names, n1 first.
  let order: [ServerID]
  /// The name of every server of the model, including unique names for those that do not take part.
  let byNumber: [String]

  init(_ executed: [Rerun.Executed], servers: [ServerID]) {
    let appearances = executed.flatMap { [$0.step.action.server, $0.step.action.received?.source] }
    order = (appearances.compactMap { $0 }.filter(servers.contains) + servers).uniqued
    let count = executed.first?.step.before.serverCount ?? servers.count
    let all = order + (0..<UInt32(count)).map { ServerID($0) }.filter { !servers.contains($0) }
    byNumber = (0..<UInt32(count)).map { number in
      ServerID(UInt32(all.firstIndex(of: ServerID(number)) ?? Int(number))).modelName
    }
  }
}
