/// A path that `--each` checks by itself, with the tester's output that belongs to it.
///
/// An output belongs to the nearest trace that has its base name or is named after one of its tests. It remains a run of
/// its own if one of its failures has no trace, so that no failure is dropped.
package struct TestedRun: Sendable {
  package let path: String
  package private(set) var testerOutput: String?

  package var paths: [String] { [path] + (testerOutput.map { [$0] } ?? []) }

  /// The runs in the order of the paths.
  package static func all(among paths: [String], options: ReadingOptions) -> [TestedRun] {
    var runs = paths.map { TestedRun(path: $0) }
    // With a format or a mapping of the user's, a tester's output is read as a log.
    guard paths.count > 1, options.format == nil, !options.table.hasOwnMappings else { return runs }
    let traces = paths.map(traceNames)
    guard traces.contains(where: { !$0.isEmpty }) else { return runs }
    let outputs = zip(paths, traces).filter(\.1.isEmpty).compactMap { Output($0.0, options.table) }
    let owners = zip(paths, traces).map { path, names in Output.nearest(of: outputs, to: path, names: names) }
    var paired: Set<String> = []
    for output in outputs {
      let own = paths.indices.filter { owners[$0] == output.path }
      if let twin = own.first(where: { baseName(paths[$0]) == baseName(output.path) }) {
        runs[twin].testerOutput = output.path
      }
      // A trace that is not named after a test takes all failures of its output.
      let takesAll = own.contains { runs[$0].testerOutput != nil && !baseName(paths[$0]).hasPrefix("Test") }
      var placedCount = 0
      for failure in output.tests.failures {
        // Of the traces of a repeated test, any may be the one that failed.
        let named = own.filter { traces[$0].contains { isName($0, of: failure.function) } }
        guard named.count == 1 else { continue }
        runs[named[0]].testerOutput = output.path
        placedCount += 1
      }
      if !own.isEmpty, takesAll || placedCount == output.tests.failedCount { paired.insert(output.path) }
    }
    return runs.filter { !paired.contains($0.path) }
  }

  /// The base name of a native trace, or those of the traces in a folder; empty for any other path.
  private static func traceNames(_ path: String) -> [String] {
    let files = Platform.isFolder(path) ? Folder.names(in: path) : [path]
    return files.filter { file in [".ndjson", ".jsonl"].contains(where: RotatedName(file).log.hasSuffix) }
      .map(baseName)
  }

  private static func baseName(_ path: String) -> String {
    let name = RotatedName(path).log.split(separator: "/").last ?? ""
    return String(name[..<(name.lastIndex(of: ".") ?? name.endIndex)])
  }

  /// Whether a recorder gives this name to a trace of the test.
  private static func isName(_ name: String, of test: String) -> Bool {
    !test.isEmpty && (name == test || name.hasPrefix(test + "-"))
  }

  /// A file with the output of a tester.
  private struct Output {
    let path: String
    let tests: TesterOutput

    /// Nil for any other file; a pipe is left unread, because it can be read only once.
    init?(_ path: String, _ table: FormatTable) {
      guard path != "-", !InputPath.isPipe(path), !Platform.isFolder(path),
        let source = try? ByteSource(path: path)
      else { return nil }
      let lines = table.lines(of: source)
      guard TesterReader.recognizes(lines.prefix(LineReader.probeLength)),
        (try? table.guess(lines)).map({ $0.mapping != nil && LogGuess.isLabOutput(lines) }) ?? true
      else { return nil }
      var reader = TesterReader(lines)
      var events = [TraceEvent]()
      do throws(ReadingError) {
        while try reader.read(into: &events) {}
      } catch {
        return nil
      }
      self.path = path
      tests = reader.tally.tests
    }

    /// The path of the output that belongs to traces; nil if there is none, or if several fit equally well.
    static func nearest(of outputs: [Output], to path: String, names: [String]) -> String? {
      guard !names.isEmpty else { return nil }
      let twins = outputs.filter { baseName($0.path) == baseName(path) }
      let fitting = twins.isEmpty && names.contains { $0.hasPrefix("Test") } ? outputs : twins
      let folders = path.split(separator: "/").dropLast()
      let depths = fitting.map { output in
        zip(output.path.split(separator: "/").dropLast(), folders).prefix { $0 == $1 }.count
      }
      let deepest = depths.max()
      var nearest = zip(fitting, depths).filter { $1 == deepest }.map(\.0)
      if nearest.count > 1 {
        nearest = nearest.filter { output in
          output.tests.failures.contains { failure in names.contains { isName($0, of: failure.function) } }
        }
      }
      return nearest.count == 1 ? nearest[0].path : nil
    }
  }
}
