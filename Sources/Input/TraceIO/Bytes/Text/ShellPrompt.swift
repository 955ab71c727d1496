/// A line that a shell printed around a paste, such as `root@n1:~# cat raft.log`.
enum ShellPrompt {
  /// A prompt without a command.
  case idle
  /// A prompt with a program that is commonly used to print logs.
  case knownCommand
  /// A prompt with any other text; a line with a word that begins with "term" is treated as a log line.
  case otherCommand

  private static let lengthMaximum = 512
  private static let commands: Set<Substring> = [
    "cat", "zcat", "zstdcat", "xzcat", "bzcat", "head", "tail", "less", "more", "grep", "rg", "jq", "sed",
    "awk",
    "sudo", "ssh", "cd", "exit", "kubectl", "oc", "docker", "podman", "journalctl", "type", "Get-Content",
    "java",
  ]

  init?(_ line: UnsafeRawBufferPointer) {
    guard line.count <= Self.lengthMaximum, let first = line.first, first != UInt8(ascii: "{"),
      !(0x30...0x39).contains(first)
    else { return nil }
    var words = String(decoding: line, as: UTF8.self).split(whereSeparator: \.isWhitespace)[...]
    // Python's virtual environments put their name before the prompt.
    if let word = words.first, word.hasPrefix("("), word.hasSuffix(")") { words.removeFirst() }
    guard let (length, isComment) = Self.prompt(in: Array(words.prefix(3))) else { return nil }
    let command = words.dropFirst(length)
    if let program = command.first, Self.commands.contains(program) {
      self = .knownCommand
    } else if isComment || command.contains(where: { $0.lowercased().hasPrefix("term") }) {
      return nil
    } else {
      self = command.isEmpty ? .idle : .otherCommand
    }
  }

  /// A quick test that rejects most lines of logs: an idle prompt has at most four words.
  static func mayBeIdle(_ line: UnsafeRawBufferPointer) -> Bool {
    line.indices.count { line[$0] > 0x20 && line[$0] < 0x7f && ($0 == 0 || line[$0 - 1] == 0x20) } <= 4
  }

  /// The number of words of the prompt, and whether it could as well begin a comment.
  private static func prompt(in words: [Substring]) -> (length: Int, isComment: Bool)? {
    guard let first = words.first else { return nil }
    if ["$", "%", "❯", "#"].contains(first) { return (1, first == "#") }
    if first == "➜" { return (2, false) }
    if first == "PS" || first.dropFirst().hasPrefix(":\\") {
      return words.firstIndex { $0.hasSuffix(">") }.map { ($0 + 1, false) }
    }
    // `user@host:~$`, `[user@host dir]#`, `user@host dir %`, `bash-5.2$`, `/data #`.
    guard first.contains("@") || ["bash-", "sh-", "/", "~"].contains(where: first.hasPrefix) else {
      return nil
    }
    return words.firstIndex { $0.hasSuffix("$") || $0.hasSuffix("#") || $0 == "%" }.map { ($0 + 1, false) }
  }
}
