import Testing

@testable import ServerLogs

@Suite("Splitting a message by the layout of an earlier one") struct MessageLayoutTests {
  @Test(arguments: [
    "LOG# S# -> S# Sending PLI: ## PLT: # N: #", "S#T## applied index ## cmd x=#",
    "apply command #x#f at index #",
    "node-# term_# peer ##.#.#.#:#### #-##", "S# appends entries=[{# #} {# #}] at T#", "S# log=[] at T#",
    "[alpha] voted for n# in term #", "节点# 成为领导者 T#",
  ])
  func `A splitter that has seen other digits gives the pieces of a new one`(template: String) throws {
    let splitter = LineSplitter(names: [])
    for round in 0..<60 {
      let line = template.utf8.enumerated().map { offset, byte in
        byte == UInt8(ascii: "#") ? UInt8(ascii: "0") + UInt8((round + offset) % 10) : byte
      }
      let statements = splitter.split(line.span)
      let found = try #require(statements.first)
      let expected = MessageSplitter.pieces(of: line)
      #expect(found.pieces == expected)
      #expect(found.shape == MessageShape(expected))
    }
  }
}
