/// The line that an event was read from; it stays with the event to the report.
public struct SourcePosition: Hashable, Comparable, Sendable, BitwiseCopyable {
  public var file: FileID
  /// The line, counted from 1 in the uncompressed file.
  ///
  /// The count continues through the later files of a rotated log; `TraceSymbols.located` maps it back.
  public var line: UInt32
  /// The number of the state, from 1, if a line holds several states; otherwise 0.
  public var state: UInt32
  /// The other lines that the event takes values from; they take no part in equality.
  package var context = ContextLines()
  // The storage of `caller` and `time`, in which `.max` and `.min` stand for nil.
  private var callerNumber = UInt32.max
  private var nanoseconds = Int64.min

  /// The place in the implementation's source code that produced the line; it takes no part in equality or order.
  package var caller: NameID? {
    get { callerNumber == .max ? nil : NameID(callerNumber) }
    set { callerNumber = newValue?.rawValue ?? .max }
  }

  /// The line's timestamp, which the checker and the statistics attach so that a report can show it.
  ///
  /// It takes no part in equality or order.
  public package(set) var time: WallTime? {
    get { nanoseconds == .min ? nil : WallTime(nanoseconds: nanoseconds) }
    set { nanoseconds = newValue?.nanoseconds ?? .min }
  }

  public init(file: FileID, line: UInt32, state: UInt32 = 0) {
    self.file = file
    self.line = line
    self.state = state
  }

  public static func == (a: SourcePosition, b: SourcePosition) -> Bool {
    a.line == b.line && a.file == b.file && a.state == b.state
  }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(file)
    hasher.combine(line)
    hasher.combine(state)
  }

  public static func < (a: SourcePosition, b: SourcePosition) -> Bool {
    (a.file, a.line, a.state) < (b.file, b.line, b.state)
  }
}
