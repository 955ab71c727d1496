import TraceEvents
import TraceIO

/// A named value that a logger wrote: a member of a JSON object, or a `key=value` pair.
struct FrameField {
  /// The dotted path, including the names of the enclosing objects.
  let path: String
  let key: String
  /// Strings are decoded; other values are verbatim.
  let value: [UInt8]
  /// Where the key and the value are in the line.
  let range: Range<Int>
  let isJSON: Bool

  /// The key in lower case and without punctuation, so that `node_id`, `node-id` and `nodeID` are one.
  var plainKey: String {
    String(decoding: key.utf8.filter(LineEnvelope.isPartOfWord).map(\.lowercased), as: UTF8.self)
  }

  /// Finds the fields anywhere in a line, which need not be valid JSON or logfmt as a whole: its start may have been trimmed.
  static func all(in line: [UInt8]) -> [FrameField] {
    var scanner = Scanner(line: line)
    scanner.scan(line.indices, parents: [])
    return scanner.fields
  }

  /// Decodes the string whose opening quotation mark is at an offset; `end` is after the closing one, nil if there is none.
  static func string(in line: [UInt8], at start: Int) -> (value: [UInt8], end: Int)? {
    var value: [UInt8] = []
    var i = start + 1
    while i < line.count, line[i] != UInt8(ascii: "\"") {
      guard line[i] == UInt8(ascii: "\\"), i + 1 < line.count else {
        value.append(line[i])
        i += 1
        continue
      }
      switch line[i + 1] {
      case UInt8(ascii: "n"): value.append(UInt8(ascii: "\n"))
      case UInt8(ascii: "r"): value.append(UInt8(ascii: "\r"))
      case UInt8(ascii: "t"): value.append(UInt8(ascii: "\t"))
      case UInt8(ascii: "u") where i + 5 < line.count:
        let code = UInt32(String(decoding: line[i + 2...i + 5], as: UTF8.self), radix: 16)
        value += String(code.flatMap(Unicode.Scalar.init) ?? "\u{fffd}").utf8
        i += 4
      default: value.append(line[i + 1])
      }
      i += 2
    }
    return i < line.count ? (value, i + 1) : nil
  }

  private struct Scanner {
    private static let depthMaximum = 3

    let line: [UInt8]
    var fields: [FrameField] = []

    mutating func scan(_ range: Range<Int>, parents: [String]) {
      var i = range.lowerBound
      while i < range.upperBound {
        let next =
          line[i] == UInt8(ascii: "\"")
          ? member(at: i, parents: parents) : parents.isEmpty ? pair(at: i) : nil
        i = next ?? i + 1
      }
    }

    /// Parses `"key": value` and returns its end.
    private mutating func member(at start: Int, parents: [String]) -> Int? {
      let keyEnd = endOfKey(from: start + 1)
      guard keyEnd > start + 1, line.span.matches("\":", at: keyEnd) else { return nil }
      let key = String(decoding: line[start + 1..<keyEnd], as: UTF8.self)
      let valueStart = byte(at: keyEnd + 2) == UInt8(ascii: " ") ? keyEnd + 3 : keyEnd + 2
      guard let (value, end) = value(at: valueStart, before: ",} ") else { return line.count }
      let path = (parents + [key]).joined(separator: ".")
      fields.append(FrameField(path: path, key: key, value: value, range: start..<end, isJSON: true))
      if byte(at: valueStart) == UInt8(ascii: "{"), parents.count < Self.depthMaximum {
        scan(valueStart..<end, parents: parents + [key])
      }
      return end
    }

    /// Parses `key=value` and returns its end.
    private mutating func pair(at start: Int) -> Int? {
      let before = start == 0 ? UInt8(ascii: " ") : line[start - 1]
      guard before.isOne(of: " \t[{") else { return nil }
      let keyEnd = endOfKey(from: start)
      guard keyEnd > start, byte(at: keyEnd) == UInt8(ascii: "=") else { return nil }
      guard let (value, end) = value(at: keyEnd + 1, before: " \t]}") else { return line.count }
      let key = String(decoding: line[start..<keyEnd], as: UTF8.self)
      fields.append(FrameField(path: key, key: key, value: value, range: start..<end, isJSON: false))
      return end
    }

    /// Parses a string, a bracketed value, or the text up to a byte of `ends`; nil if a string is not closed.
    private func value(at start: Int, before ends: String) -> (value: [UInt8], end: Int)? {
      guard byte(at: start) != UInt8(ascii: "\"") else { return FrameField.string(in: line, at: start) }
      var end = start
      var depth = 0
      var isQuoted = false
      while end < line.count, depth > 0 || !ends.utf8.contains(line[end]) {
        switch line[end] {
        case UInt8(ascii: "\\") where isQuoted: end += 1
        case UInt8(ascii: "\"") where depth > 0: isQuoted.toggle()
        case UInt8(ascii: "{"), UInt8(ascii: "["): depth += isQuoted ? 0 : 1
        case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= isQuoted ? 0 : 1
        default: break
        }
        end += 1
      }
      end = min(end, line.count)
      return (Array(line[start..<end]), end)
    }

    private func endOfKey(from start: Int) -> Int {
      line.span.skipping(from: start) { LineEnvelope.isPartOfWord($0) || $0.isOne(of: "_-.@") }
    }

    private func byte(at offset: Int) -> UInt8 { offset < line.count ? line[offset] : 0 }
  }
}
