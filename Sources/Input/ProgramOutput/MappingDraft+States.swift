package import ServerLogs
package import TraceEvents
package import TraceIO
package import TraceReading

extension MappingDraft {
  /// Drafts the mapping of printed states, with the fields that a check reads.
  package init(
    statesIn files: [LineReader], stating patterns: [LinePattern], options: RecordOptions,
    judge makeJudge: (TraceSymbols) -> any DraftJudge
  ) throws(ReadingError) {
    let states = PrintedStates(options, patterns: patterns)
    let symbols = TraceSymbols()
    let names = ServerAliases(symbols: symbols)
    var readers = files.map { PrintedStateReader($0, among: states, names: names) }
    var judge = makeJudge(symbols)
    for file in readers.indices { try Self.read(&readers[file], file: file, into: &judge) }
    self.init(
      statesReadBy: RecordOptions(fields: states.readFields).adding(options), stating: patterns,
      unmatched: states.unmatchedPatterns, suggestions: states.unread.suggestions, objections: judge.finish(),
      symbols)
  }

  private static func read(_ reader: inout PrintedStateReader, file: Int, into judge: inout any DraftJudge)
    throws(ReadingError)
  {
    var hasMore = true
    while hasMore {
      var events: [TraceEvent] = []
      do throws(ReadingError) {
        hasMore = try reader.read(into: &events)
      } catch {
        // A malformed record is for the check to report.
        guard error.line != nil else { throw error }
      }
      for event in events { judge.consider(event, dialect: SourceDialect(), file: file) }
    }
  }
}
