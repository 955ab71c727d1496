/// Selects the events that form a history of clients, and completes each return with what its call said.
package struct ClientEvents {
  private var calls = OpenCalls()
  private var requests = SeenRequests()
  /// For each file that histories were read from, the first input that names it.
  private var firstInputs: [FileID: Int] = [:]
  private var inputsWithGaps: Set<Int> = []

  package init() {}

  package mutating func noteGap(input: Int) { inputsWithGaps.insert(input) }

  /// Whether a line of this input could not be read so far.
  package func hasGap(input: Int) -> Bool { inputsWithGaps.contains(input) }

  /// Completes a call or a return, and returns whether it belongs to a history.
  ///
  /// The lines of servers form a history only if all of them are present and in one order.
  package mutating func accepts(
    _ event: inout TraceEvent, dialect: SourceDialect, input: Int, _ symbols: TraceSymbols
  ) -> Bool {
    guard event.kind.operation != nil else { return false }
    if symbols.areClients(event.server) {
      // Converted histories may cite the same file but have no common order, so each gets its own file ID.
      let file = event.position.file
      if firstInputs[file] == nil { firstInputs[file] = input }
      if firstInputs[file] != input { event.position.file = symbols.part(of: file, forSource: input) }
    }
    calls.complete(&event)
    return symbols.areClients(event.server)
      || dialect.isOrdered && dialect.showsEveryOperation && requests.isNew(event)
  }
}

extension SourceDialect {
  /// Whether no call or return is missing from the lines of servers.
  var showsEveryOperation: Bool { isComplete || coverage == .whole }
}
