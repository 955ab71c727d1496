import ServerLogs

extension InputFormat {
  /// The states that a program prints; a placeholder mapping stands for the format, as for Maelstrom.
  package static let printedStates = InputFormat.mapped(printedStatesName)

  static let printedStatesName = LogMapping(
    standingFor: LogMapping.statesName,
    title: "each server's term, role and log under your own names (JSON, logfmt, CSV, structs)")
}
