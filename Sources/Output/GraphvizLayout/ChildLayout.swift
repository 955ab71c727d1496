#if Graphviz

  import CGraphviz

  /// Runs a layout in a child process, which can be stopped and whose crash does not end the caller.
  ///
  /// The parent writes the DOT text and a NUL to the child's standard input, and then keeps that pipe open. The child ends when the pipe
  /// closes, so it never outlives the parent, even a killed one. The child answers with a line that holds the length of the image,
  /// followed by the image.
  package struct ChildLayout {
    /// Why a child delivered no image.
    package enum Failure: Error, Hashable {
      case notStarted
      case timedOut
      /// The child crashed, or Graphviz reported an error.
      case aborted
    }

    private let command: [String]
    private let timeLimit: Duration

    /// - Parameter command: a program that calls `serve`, and its arguments.
    package init(command: [String], timeLimit: Duration) {
      self.command = command
      self.timeLimit = timeLimit
    }

    /// Returns the bytes of the image; the child is gone when this call ends.
    package func render(dot: String) throws(Failure) -> [UInt8] {
      let deadline = ContinuousClock.now + timeLimit
      // The parent holds the reading end of the request too, so writing to a dead child raises no SIGPIPE.
      let request = try Self.pipe()
      defer { for end in request { close(end) } }
      let answer = try Self.pipe()
      defer { close(answer[0]) }
      let arguments = command.map { strdup($0) }
      defer { for argument in arguments { free(argument) } }
      let child = rt_spawn(arguments + [nil], request[0], answer[1])
      close(answer[1])
      guard child > 0 else { throw .notStarted }
      defer { rt_end_child(child) }
      return try Self.image(
        in: Self.exchange(Array(dot.utf8) + [0], to: request[1], from: answer[0], until: deadline))
    }

    /// Does the child's part, and returns the answer for standard output.
    package static func serve(_ format: PictureFormat) throws(GraphvizError) -> [UInt8] {
      rt_crash_quietly()
      var request: [UInt8] = []
      while request.last != 0 {
        guard receive(from: STDIN_FILENO, into: &request) else {
          throw .unusableText("the DOT text does not end with a NUL")
        }
      }
      guard rt_end_with_input() == 0 else { throw .reported("could not start a thread") }
      let dot = String(decoding: request.dropLast(), as: UTF8.self)
      let image = try GraphvizLayout.render(dot: dot, as: format).bytes
      return Array("\(image.count)\n".utf8) + image
    }

    private static func pipe() throws(Failure) -> [CInt] {
      var ends: [CInt] = [-1, -1]
      guard rt_pipe(&ends) == 0 else { throw .notStarted }
      return ends
    }

    /// Writes the request while it reads the answer, until the child closes its output.
    private static func exchange(
      _ request: [UInt8], to input: CInt, from output: CInt, until deadline: ContinuousClock.Instant
    ) throws(Failure) -> [UInt8] {
      rt_never_block(input)
      var unsent = request[...]
      var answer: [UInt8] = []
      while true {
        let milliseconds = (deadline - ContinuousClock.now) / Duration.milliseconds(1)
        guard milliseconds > 0 else { throw .timedOut }
        var pipes = [
          pollfd(fd: output, events: Int16(POLLIN), revents: 0),
          pollfd(fd: unsent.isEmpty ? -1 : input, events: Int16(POLLOUT), revents: 0),
        ]
        guard poll(&pipes, 2, CInt(min(milliseconds + 1, 1000))) > 0 else { continue }
        if pipes[0].revents != 0, !receive(from: output, into: &answer) { return answer }
        if pipes[1].revents != 0 {
          let count = unsent.withUnsafeBytes { write(input, $0.baseAddress, $0.count) }
          unsent = unsent.dropFirst(max(count, 0))
        }
      }
    }

    /// Appends the next bytes; returns false at the end of the pipe.
    private static func receive(from descriptor: CInt, into bytes: inout [UInt8]) -> Bool {
      var buffer = [UInt8](repeating: 0, count: 1 << 16)
      let count = read(descriptor, &buffer, 1 << 16)
      if count < 0 { return rt_may_retry() != 0 }
      bytes += buffer[..<count]
      return count > 0
    }

    private static func image(in answer: [UInt8]) throws(Failure) -> [UInt8] {
      guard let end = answer.firstIndex(of: UInt8(ascii: "\n")),
        Int(String(decoding: answer[..<end], as: UTF8.self)) == answer.count - end - 1
      else { throw .aborted }
      return Array(answer[(end + 1)...])
    }
  }

#endif
