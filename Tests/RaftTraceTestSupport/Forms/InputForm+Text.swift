/// What terminals, tickets and editors do to text.
extension InputForm {
  static let textForms: [InputForm] = terminalForms + pasteForms + encodingForms

  private static let terminalForms = [
    InputForm(
      "coloured lines", .terminal, logs: { $0.map { $0.mapLines { "\u{1b}[1;32m\($0)\u{1b}(B\u{1b}[m" } } }),
    InputForm(
      "grep --color", .terminal,
      logs: { $0.map { $0.mapLines { $0.replacing("er", with: "\u{1b}[01;31m\u{1b}[Ker\u{1b}[m\u{1b}[K") } } }
    ),
    InputForm(
      "byte order marks after cat", .terminal,
      logs: { logs in
        logs.map { log in
          var log = log
          for i in stride(from: 0, to: log.lines.count, by: 3) {
            log.lines[i].text = "\u{feff}" + log.lines[i].text
          }
          return log
        }
      }),
  ]

  private static let pasteForms = [
    paste("Markdown fence", ["```json"], ["```"]),
    paste("fence of tildes", ["", "~~~"], ["~~~", ""]),
    paste("shell prompt", ["\u{1b}]0;root@db\u{7}root@db:~# cat server.log"], ["root@db:~# "]),
    paste("prompt after the output", [], ["[admin@db logs]$ "]),
    paste("prompt in a fence", ["```console", "$ ./run-cluster --seed 7"], ["$", "```"]),
    paste("PowerShell prompt", [#"PS C:\logs> Get-Content server.log"#], [#"PS C:\logs>"#]),
  ]

  private static let encodingForms = [
    bytes("CRLF", .lineEnds) { $0.flatMap { $0 == 0x0a ? [0x0d, 0x0a] : [$0] } },
    bytes("CR CR LF", .lineEnds) { $0.flatMap { $0 == 0x0a ? [0x0d, 0x0d, 0x0a] : [$0] } },
    bytes("CR", .lineEnds) { $0.map { $0 == 0x0a ? 0x0d : $0 } },
    bytes("UTF-8 with a byte order mark", .encoding) { [0xef, 0xbb, 0xbf] + $0 },
    bytes("UTF-16LE", .encoding) { [0xff, 0xfe] + utf16($0, \.littleEndian) },
    bytes("UTF-16BE", .encoding) { [0xfe, 0xff] + utf16($0, \.bigEndian) },
    bytes("UTF-16LE without a mark", .encoding) { utf16($0, \.littleEndian) },
    bytes("UTF-16BE without a mark", .encoding) { utf16($0, \.bigEndian) },
  ]

  /// A form that changes the bytes of each file.
  static func bytes(_ name: String, _ stage: Stage, _ change: @escaping @Sendable ([UInt8]) -> [UInt8])
    -> InputForm
  {
    InputForm(name, stage, files: { $0.map { $0.mapBytes(change) } })
  }

  private static func paste(_ name: String, _ before: [String], _ after: [String]) -> InputForm {
    InputForm(name, .paste, logs: { $0.map { $0.surrounded(by: before, and: after) } })
  }

  private static func utf16(_ bytes: [UInt8], _ order: (UInt16) -> UInt16) -> [UInt8] {
    String(decoding: bytes, as: UTF8.self).utf16.map(order).withUnsafeBytes { Array($0) }
  }
}
