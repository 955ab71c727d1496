import ArgumentParser

extension CompletionKind {
  /// Names that the shell requests from the program when it completes a word.
  ///
  /// A `list` would be built whenever a command line is parsed, which slows the start of every command.
  ///
  /// - Parameter inLists: whether the value can be several names with commas between them.
  static func names(_ names: @autoclosure @escaping @Sendable () -> [String], inLists: Bool = false) -> Self {
    .custom { _, _, typed in
      let earlier = inLists ? typed.lastIndex(of: ",").map { String(typed[...$0]) } ?? "" : ""
      return Set(names()).sorted().map { earlier + $0 }.filter { $0.hasPrefix(typed) }
    }
  }
}
