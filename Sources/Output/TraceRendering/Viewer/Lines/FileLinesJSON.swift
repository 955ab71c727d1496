import RaftTraceChecker
import TraceFormat

/// Writes the lines of one file as `FileLinesData` of Sources/Support/ViewerAssets/Page/data.js.
struct FileLinesJSON {
  /// An entry is a repetition if one of this many entries before it has its wording, because messages often alternate.
  private static let repetitionReach = 8
  /// An entry that comes this many nanoseconds later is no repetition.
  private static let pauseMaximum: UInt64 = 300_000_000_000
  /// A message begins within this many bytes.
  private static let headerMaximum = 400

  let file: SourceFile

  func write(to json: inout JSONWriter) {
    let lines = file.lines
    var numbered = NumberedValues<SourceLine.Stream>()
    let streams = lines.map { numbered.number($0.stream) }
    let skipped = zip([-1] + lines.map(\.ordinal), lines.map(\.ordinal) + [file.entryCount])
      .map { max($1 - $0 - 1, 0) }
    json.member("total", file.total)
    json.member("cutCount", lines.count { $0.length > SourceFile.lengthMaximum })
    json.member("line", zip([0] + lines.map(\.place.line), lines).map { Int($1.place.line) - Int($0) })
    json.member("part", lines.map { Int($0.place.part) })
    json.member("level", lines.map { Int($0.level.rawValue) })
    json.member("server", lines.map { $0.server ?? -1 })
    json.member("stream", streams)
    json.member("skipped", skipped)
    json.member("repeats", repetitions(streams: streams, skipped: skipped))
    json.array("time") { json in
      var latest: Int64 = 0
      // A timestamp that contradicts its neighbours is ignored, as on the timeline.
      let times = StrayTimes.repaired(lines.map { $0.time.map(WallTime.init(nanoseconds:)) }, of: streams)
      for (time, line) in zip(times.lazy.map(\.?.nanoseconds), lines) {
        guard let time, time == line.time else {
          json.null()
          continue
        }
        json.value(time / 1000 - latest)
        latest = time / 1000
      }
    }
    var starts = RecentShapes<Int>()
    json.member(
      "message", lines.map { file.isLog && $0.time != nil ? Self.startOfMessage(in: $0.text, &starts) : 0 })
    json.array("text") { json in for line in lines { json.value(line.text) } }
  }

  /// In UTF-16 units, as JavaScript counts.
  private static func startOfMessage(in text: String, _ starts: inout RecentShapes<Int>) -> Int {
    var text = text
    return text.withUTF8 { utf8 in
      let header = utf8.span.extracting(first: headerMaximum)
      return starts.value(for: header) {
        header.extracting(first: LogLineScanner.startOfMessage(in: header.copied)).decoded.utf16.count
      }
    }
  }

  /// For each line, the distance to the earlier line that it repeats, or 0.
  ///
  /// An entry is a line with its continuations, and repeats another only as a whole.
  private func repetitions(streams: [Int], skipped: [Int]) -> [Int] {
    let lines = file.lines
    var distances = [Int](repeating: 0, count: lines.count)
    for indices in Dictionary(grouping: lines.indices, by: { streams[$0] }).values {
      var rest = indices[...]
      var recent = [ArraySlice<Int>]()
      while let head = rest.first {
        let length = 1 + rest.dropFirst().prefix { lines[$0].isContinuation && skipped[$0] == 0 }.count
        let entry = rest.prefix(length)
        rest = rest.dropFirst(length)
        if skipped[head] > 0 { recent = [] }
        let original = recent.last { $0.elementsEqual(entry) { Self.isRepeated(lines[$0], by: lines[$1]) } }
        for (earlier, later) in zip(original ?? [], entry) { distances[later] = later - earlier }
        if recent.count == Self.repetitionReach { recent.removeFirst() }
        recent.append(entry)
      }
    }
    return distances
  }

  private static func isRepeated(_ earlier: SourceLine, by later: SourceLine) -> Bool {
    guard earlier.wording == later.wording, later.wording != 0, earlier.server == later.server else {
      return false
    }
    guard let begin = earlier.time, let end = later.time else { return earlier.time == later.time }
    return (end &- begin).magnitude <= pauseMaximum
  }
}
