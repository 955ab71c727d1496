#if Graphviz

  import GraphvizLayout
  import Testing

  @Suite("Layouts in a child process")
  struct ChildLayoutTests {
    /// Longer than a pipe holds, so that it is written in pieces.
    private static let dot = "digraph g { a }" + String(repeating: " ", count: 300_000)

    private static func render(_ script: String, seconds: Double = 600) throws -> [UInt8] {
      try ChildLayout(command: ["sh", "-c", script], timeLimit: .seconds(seconds)).render(dot: dot)
    }

    @Test("The child process gets the whole text and returns its image")
    func image() throws {
      let count = Self.dot.utf8.count
      #expect(try Self.render("echo \(count); head -c \(count)") == Array(Self.dot.utf8))
    }

    @Test("A child that does not answer is stopped")
    func timeLimit() {
      #expect(throws: ChildLayout.Failure.timedOut) { try Self.render("exec sleep 3600", seconds: 0.05) }
    }

    @Test(
      "A crash, an error and half an image are failures",
      arguments: ["kill -KILL $$", "exit 70", "echo 10; printf abc"])
    func failures(_ script: String) {
      #expect(throws: ChildLayout.Failure.aborted) { try Self.render(script) }
    }

    @Test("A missing program is a failure")
    func missingProgram() {
      let layout = ChildLayout(command: ["/no/such/program"], timeLimit: .seconds(600))
      #expect(throws: ChildLayout.Failure.notStarted) { try layout.render(dot: Self.dot) }
    }
  }

#endif
