/// A log without a line about Raft, whose other lines show which program wrote it.
package struct RoutineLog {
  private let program: Program
  private let prefix: [UInt8]

  /// Nil unless the first bytes of a file have log lines with the signs of one program.
  package init?(_ lines: LineReader) {
    let prefix = lines.prefix(LineReader.probeLength)
    guard !BinaryContent.begins(prefix[...]) else { return nil }
    var signs = ProgramSigns(among: Program.all)
    var (count, dated) = (0, 0)
    lines.preview().forEachLine { line, origin in
      if !line.isEmpty { count += 1 }
      if origin.time != nil || LineHeader.timestamp(of: line) != nil { dated += 1 }
      signs.read(line)
      if let tag = origin.source?.program { signs.read(tag: tag) }
      return true
    }
    // Documents and configuration files have the same words, but few timestamps.
    guard let program = signs.program, dated * 2 > count || LogEvidence.hasErrors(prefix) else {
      return nil
    }
    (self.program, self.prefix) = (program, prefix)
  }

  /// Whether its program writes the format of a mapping.
  package func fits(_ mapping: LogMapping) -> Bool {
    program.formats.contains(mapping.name) || mapping.errors.programs?.contains(program) == true
  }

  /// The mapping of its program; nil if a line resembles a message about Raft, which that mapping would miss.
  package var mapping: LogMapping? {
    guard MappingDetection.resemblance(of: prefix) == nil else { return nil }
    let mappings = program.formats.compactMap(LogMappings.mapping(named:))
    return mappings.first { $0.hasLines(in: prefix) } ?? mappings.first
  }
}
