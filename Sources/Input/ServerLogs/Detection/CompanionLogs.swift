extension LogMapping {
  /// Whether a text without a line about Raft is the log of one of the programs that write this format.
  package func isFromOwnProgram(_ prefix: [UInt8]) -> Bool {
    guard let programs = errors.programs, LogEvidence.hasErrors(prefix) else { return false }
    var signs = ProgramSigns(among: Program.all)
    for line in prefix.nonEmptyLines { signs.read(line.span) }
    return signs.program.map(programs.contains) == true
  }
}
