import TraceEvents
import TraceIO
import TraceReading

/// The output folder of one run of FizzBee, which holds the same path in several forms.
package enum FizzBeeRun {
  /// The files with the path and its calls, the better one first.
  private static let pathNames = ["error-graph.json", "nodes_errors.pb"]
  private static let consoleName = "console.txt"
  /// The link in `out` to the newest run.
  private static let latestName = "latest"
  private static let otherNames = [
    "adjacency_lists_errors.pb", "error-graph.dot", "error-states.html", "graph.dot", "communication.dot",
    "state_config.json", "spec_ast.json",
  ]

  /// The paths with one file for each run; those that FizzBee did not write stay.
  package static func oneFilePerRun(among paths: [String]) -> [String] {
    let runs = Dictionary(grouping: paths.filter(standsForRun), by: folder)
    let chosen = runs.compactMapValues { files in
      pathNames.lazy.compactMap { best in files.first { name(of: $0) == best } }.first ?? files.min()
    }
    return paths.filter { path in
      guard let main = chosen[folder(of: path)], path != main else { return true }
      return !accompanies(path, main)
    }
  }

  /// The newest run with a trace among those in one `out` folder below `root`; nil for any other paths.
  ///
  /// `others` names the remaining runs. It includes those without a trace, such as a simulation that passed.
  package static func newest(among paths: [String], below root: String) -> (
    path: String, folder: String, others: [String]
  )? {
    let isRootARun = paths.contains { [root, root + "/"].contains(folder(of: $0)) }
    let runs = paths.map { (path: $0, folder: runFolder(of: $0)) }.filter {
      name(of: $0.folder) != latestName
    }
    guard !isRootARun, let newest = runs.max(by: { $0.folder < $1.folder }) else { return nil }
    let out = folder(of: newest.folder)
    let areSiblings = runs.allSatisfy { isRunFolder($0.folder) && folder(of: $0.folder) == out }
    guard areSiblings else { return nil }
    let all = Folder.names(in: String(out.dropLast())).filter(isRunFolder)
    return (newest.path, newest.folder, all.filter { $0 != name(of: newest.folder) })
  }

  /// Whether FizzBee writes a file of this name into a run's folder, although it holds no trace.
  package static func isByproduct(_ path: String) -> Bool { otherNames.contains(name(of: path)) }

  /// Whether a name has the form `run_2026-05-06_09-10-00`.
  package static func isRunFolder(_ path: String) -> Bool {
    name(of: path).filter { !$0.isNumber } == "run_--_--"
  }

  /// Whether a file has the name under which FizzBee writes a run's states.
  package static func standsForRun(_ path: String) -> Bool {
    pathNames.contains(name(of: path)) || isStateGraph(path)
  }

  /// Whether a file has the name of the state graph that a passing run writes.
  package static func isStateGraph(_ path: String) -> Bool { isShard(path, of: "nodes") }

  /// Whether a file is the state graph or the output of a run that found no failure.
  static func lacksCounterexample(_ lines: LineReader) -> Bool {
    let prefix = lines.prefix(LineReader.probeLength)
    switch FizzBeeFile(prefix.span) {
    case .nodes: return isStateGraph(lines.name)
    case .console:
      let isWhole = prefix.count < LineReader.probeLength
      let text = String(decoding: prefix, as: UTF8.self).split(whereSeparator: \.isNewline)
      return isWhole && text.contains { $0.hasPrefix("PASSED") } && !text.contains("------")
    case .graph, .links, nil: return false
    }
  }

  /// The failure that the saved output beside a file names, if that output has the same links.
  static func failure(beside path: String, links: [String]) -> CheckedBehavior.Failure? {
    guard pathNames.contains(name(of: path)), let console = try? outline(of: folder(of: path) + consoleName),
      console.links == links
    else { return nil }
    return console.failure
  }

  private static func accompanies(_ path: String, _ main: String) -> Bool {
    guard name(of: path) == consoleName else {
      return standsForRun(path) || isShard(path, of: "adjacency_lists") || otherNames.contains(name(of: path))
    }
    if isStateGraph(main) {
      return (try? lacksCounterexample(LineReader(ByteSource(path: path)))) == true
    }
    guard let links = try? outline(of: main).links else { return false }
    return failure(beside: main, links: links) != nil
  }

  private static func outline(of file: String) throws -> (links: [String], failure: CheckedBehavior.Failure?)
  {
    var tally = ReadingTally()
    var path = try FizzBeeFile.path(in: LineReader(ByteSource(path: file)), file: FileID(0), &tally)
    var links: [String] = []
    while let link = try path.next(&tally) { links.append(link.action) }
    return (links, path.failure)
  }

  /// Whether a name has the form `nodes_000000_of_000002.pb`.
  private static func isShard(_ path: String, of content: String) -> Bool {
    name(of: path).filter { !$0.isNumber } == "\(content)__of_.pb"
  }

  /// The folder of a file's run, under its own name if the path leads through the link to it.
  private static func runFolder(of path: String) -> String {
    let run = String(folder(of: path).dropLast())
    guard name(of: run) == latestName, let target = Platform.absolutePath(of: run) else { return run }
    return folder(of: run) + name(of: target)
  }

  /// The folder with its final slash.
  private static func folder(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
  }

  private static func name(of path: String) -> String { String(path.dropFirst(folder(of: path).count)) }
}
