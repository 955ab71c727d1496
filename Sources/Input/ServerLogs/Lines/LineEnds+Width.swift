import TraceEvents
import TraceIO

/// Finds the width at which a terminal or a pager has wrapped or cut the lines of a log.
///
/// A line of that width may lack the end of its last value, as one without a newline may. If a pager has cut all
/// lines about terms in one column, no neighboring line contradicts them, so the width is the only sign.
extension LineEnds {
  /// The short lines of a program often have equal lengths by themselves.
  private static let plausible = 72...400
  /// Two messages, which differ in the columns of their blanks, may be equally long by chance.
  private static let formMinimum = 3

  /// Takes in the first bytes of the log.
  mutating func survey(_ prefix: [UInt8]) {
    terminalWidth = Self.width(of: prefix)
    areWrapped = terminalWidth.map { Self.damages(prefix, at: $0) } ?? false
  }

  /// The length of the longest lines, if they end in different ways or a number goes on in the next line.
  private static func width(of prefix: [UInt8]) -> Int? {
    let lines = prefix.nonEmptyLines.map { $0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0 }
    let width = lines.reduce(0) { longest, line in
      // A character outside ASCII has more bytes than columns.
      line.count > longest && line.allSatisfy { $0 < 0x80 } ? line.count : longest
    }
    guard plausible.contains(width) else { return nil }
    let full = lines.indices.filter { lines[$0].count == width }
    let forms = Set(full.map { lines[$0].map { $0.is(" ") } })
    // The prefix may end within its last line.
    let wholeCount = lines.count - (prefix.last == UInt8(ascii: "\n") ? 0 : 1)
    let splitsNumber = full.contains {
      $0 + 1 < wholeCount && continuesNumber(of: lines[$0], in: lines[$0 + 1])
    }
    return forms.count >= formMinimum || splitsNumber ? width : nil
  }

  /// Whether so many lines of more than a paste have the width that any event may have been lost.
  private static func damages(_ prefix: [UInt8], at width: Int) -> Bool {
    let lines = prefix.nonEmptyLines.map { $0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0 }
    func words(_ line: ArraySlice<UInt8>) -> [[UInt8]] {
      line.split { $0.isOne(of: " :") }.map { $0.map(\.lowercased) }
    }
    // A few repeated messages may be equally long by chance, but they end in whole words.
    let wholeWords = Set(lines.flatMap { words($0).dropLast() }.filter { $0.allSatisfy(\.isLetter) })
    let cutCount = lines.count { $0.count == width && !wholeWords.contains(words($0).last ?? []) }
    return lines.count > ErrorLog.sampleLineCount && 10 * cutCount >= lines.count
  }

  private static func continuesNumber(of line: ArraySlice<UInt8>, in next: ArraySlice<UInt8>) -> Bool {
    guard line.last?.isDigit == true, next.first?.isDigit == true else { return false }
    // The digits of a timestamp are followed by the same mark in each line.
    return line.first?.isDigit != true || line.first { !$0.isDigit } != next.first { !$0.isDigit }
  }
}
