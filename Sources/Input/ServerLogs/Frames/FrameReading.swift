/// The state of reading one file whose messages may be inside another logger's frame.
struct FrameReading {
  /// The search for frames ends after this many lines in the mapping's own formats, unless a framed message was found.
  private static let plainLineLimit = 20

  /// Nil while no frames are searched.
  private(set) var library: LibraryMessages?
  /// Whether JSON or logfmt lines have a time, group or server under keys that the mapping does not know.
  private(set) var hasForeignFields = false
  private var plainLines = 0
  private var framedLines = 0
  /// The frame of the latest line; nil if it is in one of the mapping's own formats.
  var frame: LineFrame?
  /// Nil as long as every framed line has named both its server and its group.
  var owners: HiddenOwners?
  /// Nil unless the file has folded lines.
  private(set) var folds: FoldedLines?

  var wereFound: Bool { framedLines > 0 }

  /// Whether all recognized lines so far were framed.
  var areAllFramed: Bool { wereFound && plainLines == 0 }

  init() {}

  /// Decides from the first bytes of a file how its lines are read.
  init(_ mapping: LogMapping, prefix: [UInt8]) {
    guard mapping.library != nil else { return }
    var survey = FrameSurvey(mapping, of: prefix)
    if let folded = FoldedLines(prefix), case let joined = FrameSurvey(mapping, of: folded.text),
      joined.plainLines + joined.framedLines > survey.plainLines + survey.framedLines
    {
      (folds, survey) = (folded, joined)
    }
    (plainLines, framedLines, hasForeignFields) = (
      survey.plainLines, survey.framedLines, survey.hasForeignFields
    )
    if framedLines > 0 || plainLines == 0 { library = mapping.library }
  }

  /// Counts a line in one of the mapping's own formats.
  mutating func notePlainLine() {
    plainLines += 1
    if framedLines == 0, plainLines >= Self.plainLineLimit, library != nil { library = nil }
  }

  /// Whether to read a message; a generic one counts only in a file that consists mostly of framed messages.
  mutating func accepts(_ message: FramedMessage) -> Bool {
    if message.evidence > 0 { framedLines += 1 }
    return message.evidence > 0 || framedLines > plainLines
  }
}
