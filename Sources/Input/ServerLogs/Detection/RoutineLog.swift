import LoggedErrors
import TraceEvents
package import TraceIO

/// A log without a line about Raft, whose other lines show which program wrote it.
package struct RoutineLog {
  /// The lines with the signs of programs.
  private struct Sample {
    private static let lineMaximum = 200

    var signs = ProgramSigns(among: Program.all)
    var text: [UInt8] = []
    /// Whether most lines have timestamps, unlike those of a document or a configuration file.
    var isDated = false
    /// Whether a collector names a program, or several lines with signs have a time and a level.
    var hasOwnLines = false
    var isOlder = false

    init(_ lines: LineReader) {
      var count = 0
      var dated = 0
      var signed = 0
      var logged = 0
      var search = FormatSearch()
      lines.forEachLine { line, origin in
        let hasTime = origin.time != nil || LineHeader.timestamp(of: line) != nil
        if !line.isEmpty { count += 1 }
        if hasTime { dated += 1 }
        let hasTag = origin.source.map { signs.read(tag: $0.program) } ?? false
        guard signs.read(line) || hasTag else { return search.goesOn(after: line) }
        if signs.program?.isOlder(line) == true { isOlder = true }
        signed += 1
        if hasTime, LineHeader(line) != nil { logged += 1 }
        if hasTag || logged > 2 { hasOwnLines = true }
        text += line.extracting(first: ErrorMessage.lengthMaximum).copied + [UInt8(ascii: "\n")]
        return signed < Self.lineMaximum
      }
      isDated = dated * 2 > count
    }
  }

  private let program: Program
  private let prefix: [UInt8]
  private var isOlder = false

  /// Nil unless a file has log lines with the signs of one program.
  ///
  /// - Parameter whole: opens the file again, if the lines of other programs fill its first bytes.
  package init?(_ lines: LineReader, whole: () -> LineReader?) {
    let prefix = lines.prefix(LineReader.probeLength)
    guard !BinaryContent.begins(prefix[...]) else { return nil }
    let first = Sample(lines.preview())
    if let program = first.signs.program, first.isDated || first.hasOwnLines || LogEvidence.hasErrors(prefix)
    {
      self.program = program
      self.prefix = prefix
      isOlder = first.isOlder
    } else if let later = whole().map(Sample.init), later.hasOwnLines, let program = later.signs.program {
      self.program = program
      self.prefix = later.text
    } else {
      return nil
    }
  }

  /// Whether its program writes the format of a mapping.
  package func fits(_ mapping: LogMapping) -> Bool {
    program.formats.contains(mapping.name) || mapping.errors.programs?.contains(program) == true
  }

  /// The mapping of its program; nil if a line resembles a message about Raft, which that mapping would miss.
  package var mapping: LogMapping? {
    guard !isOlder else { return LogGuess.format }
    guard MappingDetection.resemblance(of: prefix) == nil else { return nil }
    let mappings = program.formats.compactMap(LogMappings.mapping(named:))
    return mappings.first { $0.hasLines(in: prefix) } ?? mappings.first
  }
}
