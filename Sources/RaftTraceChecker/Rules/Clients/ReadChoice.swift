/// The values that a read could have returned without breaking linearizability.
///
/// A value is possible if the history up to the read's return is linearizable with that value in place of the real one.
package struct ReadChoice: Hashable, Sendable {
  private static let candidateMaximum = 12
  /// The number of steps that all searches together may take, besides a few for each operation.
  private static let stepMaximum = 1 << 20

  package let read: ClientOperation
  /// For each possible value, an operation that wrote or read it.
  package private(set) var possible: [ClientOperation] = []
  /// Whether no other value is possible.
  package private(set) var isComplete: Bool

  /// Nil if the operation is not a read, or if no possible value was found.
  init?(_ call: ClientCall, in register: Register) {
    guard case .read(let found) = call.effect else { return nil }
    read = call.operation
    let earlier = Self.history(before: call, in: register)
    // A write that returned before this moment was certainly overwritten before the read was called.
    let overwritten = earlier.filter { $0.written != nil && $0.returned < call.called }.map(\.called).max()
    // Appends can form more values than the clients have seen.
    let hasAppends = earlier.contains { $0.appended != nil }
    let reads = (hasAppends ? register.calls : earlier).filter { $0.effect == $0.found.map { .read($0) } }
    let sources =
      earlier.filter { $0.written != nil && $0.returned > overwritten ?? .min }
      + (overwritten == nil || hasAppends ? reads : [])
    var seen: Set = [found]
    let candidates = sources.sorted { abs($0.called - call.called) < abs($1.called - call.called) }
      .filter { source in (source.written ?? source.found).map { seen.insert($0).inserted } ?? false }
    isComplete = !hasAppends && candidates.count <= Self.candidateMaximum
    var budget = Self.stepMaximum + 16 * Self.candidateMaximum * earlier.count
    for source in candidates.prefix(Self.candidateMaximum).sorted(by: { $0.called < $1.called }) {
      var changed = call
      changed.effect = .read(source.written ?? source.found ?? found)
      let calls = (earlier + [changed]).sorted { $0.called < $1.called }
      switch Register(calls, texts: register.texts).verdict(budget: &budget) {
      case .linearizable: possible.append(source.operation)
      case .violated: break
      case .gaveUp, .hasUnseenWriter: isComplete = false
      }
    }
    if possible.isEmpty { return nil }
    if overwritten == nil, reads.isEmpty { isComplete = false }
  }

  /// The other operations as they were known when the read returned.
  private static func history(before read: ClientCall, in register: Register) -> [ClientCall] {
    register.calls.prefix { $0.called < read.returned }.compactMap { call in
      guard call.returned >= read.returned else { return call }
      if case .read = call.effect { return nil }
      var open = call
      open.returned = .max
      return open
    }
  }
}
