/// What the readers of a program's prints learn from all of its files together, by the name of their format.
struct PrintSamples {
  /// What the user states about the fields of the program's records.
  let options: RecordOptions
  private let hasDeclaredVoters: Bool
  private var printedStates: [String: PrintedStates] = [:]
  private var unknownLogs: [String: UnknownLogs] = [:]

  init(_ reading: ReadingOptions) {
    options = reading.table.records
    hasDeclaredVoters = reading.voters != nil
  }

  mutating func states(named name: String, statedBy mapping: LogMapping?) -> PrintedStates {
    let states = printedStates[name] ?? PrintedStates(mapping, options: options)
    states.hasDeclaredVoters = hasDeclaredVoters
    printedStates[name] = states
    return states
  }

  mutating func logs(readBy mapping: LogMapping) -> UnknownLogs {
    let logs = unknownLogs[mapping.name] ?? UnknownLogs(mapping: mapping, options: options)
    unknownLogs[mapping.name] = logs
    return logs
  }

  /// The stated lines that no line has matched so far.
  var unmatchedPatterns: [LinePattern] {
    unknownLogs.values.flatMap(\.unmatchedPatterns)
      + (printedStates[LogMapping.statesName]?.unmatchedPatterns ?? [])
  }
}
