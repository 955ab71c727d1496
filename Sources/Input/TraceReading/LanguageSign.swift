import TraceEvents
import TraceIO

/// Text that the runtime, a test runner or a logger of one language writes.
struct LanguageSign: Sendable {
  let language: ProgramLanguage
  /// How the line begins; `#` stands for a digit.
  private let opening: [UInt8]
  /// What the line contains, in any order.
  private let phrases: [[UInt8]]

  private init(_ language: ProgramLanguage, opening: String = "", _ phrases: String...) {
    self.language = language
    self.opening = Array(opening.utf8)
    self.phrases = phrases.map { Array($0.utf8) }
  }

  func occurs(in line: Span<UInt8>) -> Bool {
    guard opens(line) else { return false }
    for phrase in phrases where !line.contains(phrase: phrase) { return false }
    return true
  }

  @inline(__always)
  private func opens(_ line: Span<UInt8>) -> Bool {
    for i in opening.indices {
      let fits = opening[i].is("#") ? line.byte(i).isDigit : line.byte(i) == opening[i]
      guard fits else { return false }
    }
    return true
  }

  /// Whether a line has the opening of any sign; this is cheap enough for every line, and rules out almost all.
  static func hasOpening(_ line: Span<UInt8>) -> Bool {
    let first = line.byte(0)
    let candidates = byFirstByte[Int(first.isDigit ? UInt8(ascii: "#") : first)]
    for i in candidates.indices where candidates[i].opens(line) { return true }
    return false
  }

  /// The signs that the first bytes of a line can rule out.
  static let withOpening = all.filter { !$0.opening.isEmpty }

  private static let byFirstByte = (0...UInt8.max).map { byte in withOpening.filter { $0.opening[0] == byte }
  }

  static let all: [LanguageSign] = [go, python, rust, java, cpp, javaScript].flatMap { $0 }

  private static let go: [LanguageSign] = [
    Self(.go, opening: "=== RUN "), Self(.go, opening: "--- FAIL: "), Self(.go, opening: "--- PASS: "),
    Self(.go, opening: "Test (#"), Self(.go, opening: "goroutine "), Self(.go, ".go:"),
    Self(.go, opening: "####/##/## ##:##:##"),
    Self(.go, "&{"), Self(.go, " map["), Self(.go, "<nil>"), Self(.go, "{Term:"), Self(.go, "} {", "[{"),
  ]

  private static let python: [LanguageSign] = [
    Self(.python, opening: "Traceback (most recent call last)"), Self(.python, opening: "  File \"", ".py"),
    Self(.python, ".py:"), Self(.python, "INFO:root:"), Self(.python, "DEBUG:root:"),
    Self(.python, ":__main__:"), Self(.python, "INFO:raft"), Self(.python, "DEBUG:raft"),
    Self(.python, opening: "####-##-## ##:##:##,### - "), Self(.python, " - INFO - "),
    Self(.python, " - DEBUG - "), Self(.python, "MainThread"),
    Self(.python, "{'", "': "), Self(.python, " object at 0x"), Self(.python, "(term=", "='"),
    Self(.python, "(term=", "=None"), Self(.python, "(term=", "=True"), Self(.python, "(term=", "=False"),
  ]

  private static let rust: [LanguageSign] = [
    Self(.rust, opening: "thread '", "panicked"), Self(.rust, opening: "test result: "), Self(.rust, ".rs:"),
    Self(.rust, "Running `target/"), Self(.rust, opening: "[####-##-##T##:##:##Z "),
    Self(.rust, opening: "[####-##-##T##:##:##.###Z ", "::"), Self(.rust, "Z  INFO ", "::"),
    Self(.rust, "Some("), Self(.rust, " { ", ": None"), Self(.rust, " { term: ", ": \""),
  ]

  private static let java: [LanguageSign] = [
    Self(.java, opening: "\tat ", ".java:"), Self(.java, opening: "    at ", ".java:"),
    Self(.java, opening: "Exception in thread \""), Self(.java, ".java:"), Self(.java, "java.lang."),
    Self(.java, "java.net."), Self(.java, "java.util."), Self(.java, "[main] ", "INFO"),
    Self(.java, "pool-", "-thread-"), Self(.java, "INFO", " com."), Self(.java, "INFO", " org."),
    Self(.java, "Entry[term="), Self(.java, "Entry{term="),
  ]

  private static let cpp: [LanguageSign] = [
    Self(.cpp, opening: "[ RUN      ]"), Self(.cpp, opening: "[       OK ]"),
    Self(.cpp, opening: "[  FAILED  ]"), Self(.cpp, opening: "terminate called "),
    Self(.cpp, ".cc:"), Self(.cpp, ".cpp:"), Self(.cpp, ".cxx:"), Self(.cpp, ".hpp:"),
  ]

  private static let javaScript: [LanguageSign] = [
    Self(.javaScript, opening: "    at ", "js:"), Self(.javaScript, opening: "    at ", ".ts:"),
    Self(.javaScript, opening: "    at ", "node:"), Self(.javaScript, opening: "Node.js v#"),
    Self(.javaScript, ".js:"), Self(.javaScript, "[Object]"), Self(.javaScript, "[object Object]"),
    Self(.javaScript, "{ ", ": undefined"), Self(.javaScript, "{ ", ": '"),
  ]
}
