import TraceFormat

/// Why no schedule can be made of a trace.
package enum UnreadableSchedule: Error, Hashable, Sendable {
  case noServer
  /// A schedule covers only one group.
  case severalGroups(Int)
  /// More servers than a modelled cluster holds.
  case tooManyServers(Int)
  /// A server begins with more entries than a modelled log holds.
  case logTooLong(ServerID, entries: UInt64)
  /// A term or an index that is too large for the model, and the index of its line.
  case numberTooLarge(UInt64, line: Int)
  /// The lines do not say in which order the servers acted, and any may be missing.
  case neitherOrderedNorComplete
}

extension UnreadableSchedule {
  package func sentence(_ symbols: TraceSymbols) -> String {
    switch self {
    case .noServer: "the trace has no events"
    case .severalGroups(let count): "the trace has \(count) Raft groups"
    case .tooManyServers(let count): "the trace has \(count) servers; the model supports at most 7"
    case .logTooLong(let server, let count):
      "\(symbols.displayName(server)) begins with \(count) entries; the model supports at most 16"
    case .numberTooLarge(let number, line: _): "\(number) is too large for a term or an index in the model"
    case .neitherOrderedNorComplete:
      "the trace shows no messages and is declared neither ordered nor complete"
    }
  }
}
