import TraceFormat

/// One line of an input file, or one entry or state of a line that holds several.
struct SourceLine {
  struct Place: Hashable {
    var line: UInt32
    /// The entry or state, from 1; 0 for a whole line.
    var part: UInt32 = 0

    /// A number in which neighbouring lines differ by one, and so do neighbouring parts.
    var key: Int64 { part == 0 ? Int64(line) : Int64(line & 0x3fff_ffff) << 32 + Int64(part) }
  }

  /// A source of a collector's export, and one of the logs that were joined in it.
  struct Stream: Hashable {
    var source: UInt32 = 0
    var piece: UInt32 = 0
  }

  var place: Place
  /// The number of earlier lines in the file, oldest first.
  var ordinal: Int
  /// The length of the text, in bytes.
  var length: Int
  /// In nanoseconds, by the server's own clock.
  var time: Int64?
  var level = LogLevel.routine
  /// Whether the line has neither a time nor a level, like those of a stack trace.
  var isContinuation = false
  /// Equal for lines that repeat each other; 0 for a line that is never collapsed.
  var wording: UInt64 = 0
  /// The number of the server's name; nil if the writer is unknown.
  var server: Int?
  /// The lines of a stream keep their order when the logs are merged.
  var stream = Stream()
  /// The lines with the highest ranks are left out first; one of rank 0 never is.
  var rank: UInt64 = 0
  var text = ""
  /// What `--redact` knew before the text was quoted.
  var revision = 0

  var shownLength: Int { min(length, SourceFile.lengthMaximum) }
}

extension SourceLine.Place {
  init(_ located: SourcePosition) { self.init(line: located.line, part: located.state) }
}
