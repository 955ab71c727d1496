import ArgumentParser
import RaftTraceChecker
import TraceFormat

/// The lines of the original files that a minimized trace consists of, each with its number.
struct LineExcerpts {
  /// The excerpt of one file.
  struct Excerpt {
    var file: String
    var bytes: [UInt8]
  }

  /// One input file: the numbers of its kept lines, and the text of those lines and of the lines before them.
  private struct Source {
    var file: String
    var kept: Set<Int>
    var texts: [Int: [UInt8]] = [:]
    /// For a collector's export, which is numbered by entry, the `line` or `line#entry` of each entry.
    var labels: [Int: String] = [:]
    var lineCount = 0
  }

  /// The most lines before a kept line that may be added as its context.
  private static let contextLength = 256

  private var sources: [Source] = []

  /// The excerpt of each source file.
  var excerpts: [Excerpt] { sources.map { Excerpt(file: $0.file, bytes: Self.text(of: $0)) } }

  /// The same excerpts without secrets, and under `--redact` with pseudonyms.
  var quoted: LineExcerpts {
    var quoted = self
    // The second round replaces the names that later lines have revealed.
    for _ in 0..<2 {
      for (i, source) in sources.enumerated() {
        var lines = QuotedLines()
        for (number, text) in source.texts.sorted(by: { $0.key < $1.key }) {
          guard source.kept.contains(number) else {
            lines.skip(text.span)
            continue
          }
          quoted.sources[i].texts[number] = lines.quotation(of: text.span)
        }
        quoted.sources[i].file = Redaction.path(source.file)
      }
    }
    return quoted
  }

  /// The first kept line, as `file:line`, that has another text in a quoted copy.
  func firstDifference(from quoted: LineExcerpts) -> String? {
    for (source, copy) in zip(sources, quoted.sources) {
      guard let line = source.kept.filter({ source.texts[$0] != copy.texts[$0] }).min() else { continue }
      return "\(ReadingError.escape(source.file)):\(source.labels[line] ?? String(line))"
    }
    return nil
  }

  /// Reads the files again for the lines that the events come from; files without one have no excerpt.
  init(of trace: RecordedTrace, symbols: TraceSymbols, files: RereadableFiles) throws {
    let kept = Self.lines(of: trace, symbols)
    if let stranger = kept.keys.sorted().first(where: { !files.names.contains($0) }) {
      throw Console.fail(
        "the excerpts need lines from \(ReadingError.escape(stranger)), which is not an input file; pass the original logs",
        .missingInput)
    }
    for (number, name) in files.names.enumerated() {
      // A rotated log is read as one only if no file is missing, so its other files get an empty excerpt.
      let log = RotatedName(name).log
      guard let lines = kept[name] ?? (kept.keys.count { RotatedName($0).log == log } > 1 ? [] : nil) else {
        continue
      }
      let reader = LineReader(try files.source(number))
      reader.skipHole()
      if let unwrapping = symbols.entryLocator(ofFile: name) as? Unwrapping, !unwrapping.keepsLines {
        reader.unwrap(like: unwrapping)
        sources.append(try Self.readEntries(reader, numbers: Set(lines)))
      } else {
        sources.append(try Self.read(reader, Source(file: name, kept: Set(lines))))
      }
    }
  }

  /// Adds lines before the kept ones until the excerpts show the violation by themselves.
  ///
  /// For example, a kept line may name the leader while only an earlier line gives the term.
  ///
  /// - Returns: false if no amount of context is enough, in which case no line is added.
  mutating func complete(shows: ([Excerpt]) throws -> Bool) rethrows -> Bool {
    if try shows(excerpts) { return true }
    let needed = sources.map(\.kept)
    var length = 0
    repeat {
      length = min(max(length * 4, 1), Self.contextLength)
      for i in sources.indices {
        sources[i].kept = Set(
          needed[i].flatMap { max($0 - length, 1)...$0 }.filter { sources[i].texts[$0] != nil })
      }
      guard try !shows(excerpts) else {
        try leaveOutNeedless(besides: needed, shows)
        return true
      }
    } while length < Self.contextLength
    for i in sources.indices { sources[i].kept = needed[i] }
    return false
  }

  /// Removes added context in ever smaller chunks, as long as the excerpts still show the violation.
  private mutating func leaveOutNeedless(
    besides needed: [Set<Int>], _ shows: ([Excerpt]) throws -> Bool
  ) rethrows {
    var added = sources.indices.flatMap { i in
      sources[i].kept.subtracting(needed[i]).sorted().map { (source: i, line: $0) }
    }
    var size = max(added.count / 2, 1)
    while !added.isEmpty {
      var start = 0
      while start < added.count {
        let chunk = added[start..<min(start + size, added.count)]
        for one in chunk { sources[one.source].kept.remove(one.line) }
        if try shows(excerpts) {
          added.removeSubrange(start..<start + chunk.count)
        } else {
          for one in chunk { sources[one.source].kept.insert(one.line) }
          start += chunk.count
        }
      }
      if size == 1 { return }
      size /= 2
    }
  }

  /// All excerpts as one text, each after a heading with its file's name.
  var joined: [UInt8] {
    Array(
      excerpts.map { Array("==> \(ReadingError.escape($0.file)) <==\n".utf8) + $0.bytes }
        .joined(separator: [UInt8(ascii: "\n")]))
  }

  /// One file for each excerpt, in a folder and under the name of the original.
  func files(in folder: String) -> [(path: String, bytes: [UInt8])] {
    let names = excerpts.map { Self.baseName($0.file) }
    let logs = sources.map { RotatedName($0.file).log }
    return excerpts.enumerated().map { number, excerpt in
      // The files of a rotated log get the same prefix, so that they are still recognized as one log.
      let own = logs.indices.filter { logs[$0] == logs[number] }
      let isUnique = logs.count { Self.baseName($0) == Self.baseName(logs[number]) } == own.count
      let isCopy = own.contains { $0 < number && names[$0] == names[number] }
      if isUnique, !isCopy { return (folder + names[number], excerpt.bytes) }
      let mark = isCopy ? "\(number + 1)" : Self.ownFolder(of: logs[number], among: logs) ?? "\(own[0] + 1)"
      return ("\(folder)\(mark)-\(names[number])", excerpt.bytes)
    }
  }

  /// The innermost folder that is on no other log's path and begins with a letter, such as `n1` of `n1/raft.log`.
  private static func ownFolder(of log: String, among logs: [String]) -> Substring? {
    let others = Set(logs.filter { $0 != log }.flatMap { $0.split(separator: "/") })
    return log.split(separator: "/").dropLast().last { $0.first?.isLetter == true && !others.contains($0) }
  }

  /// The file name without its folders and without a compression extension such as `.gz`.
  static func baseName(_ path: String) -> String {
    if path == ByteSource.standardInputName { return "standard-input" }
    let name = path.split(separator: "/").last.map(String.init) ?? path
    let ending = RotatedName.compressionEndings.first { name.hasSuffix($0) && name.count > $0.count }
    return ending.map { String(name.dropLast($0.count)) } ?? name
  }

  /// The sorted line numbers of the events by file; for a collector's export, the reader's entry numbers.
  private static func lines(of trace: RecordedTrace, _ symbols: TraceSymbols) -> [String: [Int]] {
    var lines: [String: Set<Int>] = [:]
    for line in trace.lines where line.event.position.line > 0 {
      for place in (symbols.earlierContext(of: line.event.position) + [line.event.position]).map(
        symbols.inOwnFile)
      {
        lines[symbols[place.file], default: []].insert(Int(place.line))
      }
    }
    return lines.mapValues { $0.sorted() }
  }

  /// Reads the program's own lines of an export, oldest first, each after the name of its pod or host.
  private static func readEntries(_ reader: LineReader, numbers: Set<Int>) throws(ReadingError) -> Source {
    var source = Source(file: reader.name, kept: [])
    var latestKept = 0
    while let line = try reader.nextReadable() {
      source.lineCount += 1
      let (number, entry) = reader.unwrapping.place(of: UInt32(clamping: line.number))
      let name = reader.origin.source?.name ?? []
      source.labels[source.lineCount] = entry > 0 ? "\(number)#\(entry)" : "\(number)"
      source.texts[source.lineCount] =
        (name.isEmpty ? [] : name + " | ".utf8) + reader.withBytes(of: line) { $0.copied }
      if numbers.contains(line.number) {
        source.kept.insert(source.lineCount)
        latestKept = source.lineCount
      }
      let distant = source.lineCount - contextLength - 1
      if distant > latestKept {
        source.texts[distant] = nil
        source.labels[distant] = nil
      }
    }
    return source
  }

  /// Reads the kept lines, and up to `contextLength` lines before each of them.
  private static func read(_ reader: LineReader, _ source: Source) throws(ReadingError) -> Source {
    var source = source
    let kept = source.kept.sorted()
    var next = 0
    while true {
      let line: LineReader.Line
      do throws(ReadingError) {
        guard let found = try reader.next() else { return source }
        line = found
      } catch {
        guard error.linesBehindAreReadable else { throw error }
        source.lineCount += 1
        continue
      }
      source.lineCount += 1
      while next < kept.count, kept[next] < line.number { next += 1 }
      // The header of a table shows which cells of the kept lines are secret.
      guard next < kept.count, kept[next] - line.number <= contextLength || line.number == 1 else { continue }
      source.texts[line.number] = reader.withBytes(of: line) { $0.copied }
    }
  }

  /// The kept lines with their numbers, and a count in place of each range of omitted lines; the last count has the stamp.
  private static func text(of source: Source) -> [UInt8] {
    var text: [UInt8] = []
    let lines = source.kept.sorted()
    func label(_ line: Int) -> String { source.labels[line] ?? String(line) }
    let width = lines.map { label($0).count }.max() ?? 1
    var last = 0
    for line in lines {
      text += gap(line - last - 1, width)
      text +=
        Array("\(padded(label(line), width))  ".utf8) + (source.texts[line] ?? []) + [UInt8(ascii: "\n")]
      last = line
    }
    return text + gap(source.lineCount - last, width, remark: " " + OutputStamp.ofExcerpt)
  }

  private static func gap(_ count: Int, _ width: Int, remark: String = "") -> [UInt8] {
    guard count > 0 || !remark.isEmpty else { return [] }
    let lines = count == 1 ? "1 line" : "\(count) lines"
    return Array("\(String(repeating: " ", count: width))  … \(lines)\(remark)\n".utf8)
  }

  private static func padded(_ label: String, _ width: Int) -> String {
    String(repeating: " ", count: max(width - label.count, 0)) + label
  }
}
