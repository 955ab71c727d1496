/// Removes from lines what an editor, a terminal or a ticket has added; a line can become empty but never disappears.
struct LineCleaner {
  private let keepsColours: Bool
  /// Whether a line with content has been seen.
  private var hasContent = false
  /// Whether the text began with a fence or a prompt, so that more of them are expected.
  private var isPaste = false
  private var hasPrompt = false
  /// Whether the previous bytes ended in the middle of a line.
  private var isInsideLine = false
  /// The number of lines from here on that are `LeadingComments`.
  var commentLineCount = 0

  static let byteOrderMark: [UInt8] = [0xef, 0xbb, 0xbf]

  init(keepsColours: Bool) { self.keepsColours = keepsColours }

  /// Cleans in place and returns the new length; only a very long line or the last one may be incomplete.
  mutating func clean(_ bytes: UnsafeMutableRawBufferPointer, isLast: Bool) -> Int {
    guard let base = bytes.baseAddress, !bytes.isEmpty else { return 0 }
    let all = UnsafeRawBufferPointer(bytes)
    let hasColours = !keepsColours && Platform.firstOffset(of: 0x1b, in: all) != nil
    // Ordinary text costs four vectorized searches and is not moved.
    let isOrdinary =
      !hasColours && !isLast && Self.marks.allSatisfy { Platform.firstOffset(of: $0, in: all) == nil }
    var start = 0
    var length = 0
    while start < bytes.count {
      if isOrdinary, hasContent, !isPaste, length == start {
        isInsideLine = bytes[bytes.count - 1] != 0x0a
        return bytes.count
      }
      let newline = Platform.firstOffset(of: 0x0a, in: UnsafeRawBufferPointer(rebasing: all[start...]))
      let end = newline.map { start + $0 } ?? bytes.count
      var line = UnsafeMutableRawBufferPointer(start: base + start, count: end - start)
      if hasColours {
        line = UnsafeMutableRawBufferPointer(rebasing: line[..<ControlSequences.remove(from: line)])
      }
      let kept = content(of: UnsafeRawBufferPointer(line), isWhole: newline != nil || isLast, isLast: isLast)
      if let from = kept.baseAddress { (base + length).copyMemory(from: from, byteCount: kept.count) }
      length += kept.count
      isInsideLine = newline == nil
      if newline != nil {
        bytes[length] = 0x0a
        length += 1
      }
      start = end + 1
    }
    return length
  }

  /// The bytes with which a line end, a byte order mark or a fence begins.
  private static let marks: [UInt8] = [0x0d, 0xef, UInt8(ascii: "`")]

  private mutating func content(of line: UnsafeRawBufferPointer, isWhole: Bool, isLast: Bool)
    -> UnsafeRawBufferPointer
  {
    if commentLineCount > 0 {
      if isWhole { commentLineCount -= 1 }
      return UnsafeRawBufferPointer(start: nil, count: 0)
    }
    var start = 0
    var end = line.count
    while isWhole, end > 0, line[end - 1] == 0x0d { end -= 1 }
    while !isInsideLine, start < end, line[start] == 0xef, line[start..<end].starts(with: Self.byteOrderMark)
    {
      start += Self.byteOrderMark.count
    }
    let text = UnsafeRawBufferPointer(rebasing: line[start..<end])
    if isWhole, !isInsideLine, isDecoration(text, isLast: isLast) {
      if !hasContent { isPaste = true }
      return UnsafeRawBufferPointer(start: nil, count: 0)
    }
    if !hasContent { hasContent = text.contains { $0 != 0x20 && $0 != 0x09 } }
    return text
  }

  /// Whether a line is a Markdown fence or a shell prompt, and not part of the log.
  private mutating func isDecoration(_ line: UnsafeRawBufferPointer, isLast: Bool) -> Bool {
    if Self.isFence(line, of: UInt8(ascii: "`")) { return true }
    guard isPaste || !hasContent || isLast else { return false }
    if Self.isFence(line, of: UInt8(ascii: "~")) { return true }
    guard let prompt = ShellPrompt(line) else { return false }
    defer { hasPrompt = true }
    switch prompt {
    case .idle: return true
    case .knownCommand: return isPaste || !hasContent
    case .otherCommand: return !hasContent && !hasPrompt
    }
  }

  /// Whether a line is three or more marks and at most the name of a language (CommonMark §4.5).
  private static func isFence(_ line: UnsafeRawBufferPointer, of mark: UInt8) -> Bool {
    guard line.count >= 3, line.count <= 40 else { return false }
    let text = line.drop { $0 == 0x20 }
    let rest = text.drop { $0 == mark }
    guard text.count - rest.count >= 3 else { return false }
    let words = rest.split(separator: 0x20)
    return words.count <= 1 && !rest.contains { $0 == mark || $0 == UInt8(ascii: "{") }
  }
}
