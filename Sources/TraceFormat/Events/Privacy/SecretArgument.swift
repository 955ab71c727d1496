/// An argument of a command that is secret because of its position, as in `rabbitmqctl add_user NAME PASSWORD`.
struct SecretArgument {
  /// The subcommand or the short flag, in lower case.
  private let word: StaticString
  /// The number of arguments between that word and the secret.
  private let skipped: Int
  private let field: SecretField
  /// Whether the secret follows the flag without a space.
  private let isAttached: Bool

  private init(
    _ word: StaticString, skipping skipped: Int = 0, _ field: SecretField = .password,
    isAttached: Bool = false
  ) {
    self.word = word
    self.skipped = skipped
    self.field = field
    self.isAttached = isAttached
  }

  /// Only their subcommand `login` takes a password.
  private static let containerTools: [StaticString] = ["docker", "podman", "nerdctl"]

  private static let programs: [(names: [StaticString], arguments: [SecretArgument])] = [
    (
      ["rabbitmqctl"],
      [
        .init("add_user", skipping: 1), .init("change_password", skipping: 1),
        .init("authenticate_user", skipping: 1), .init("hash_password"),
      ]
    ),
    (
      [
        "mongo", "mongosh", "mongodump", "mongorestore", "mongoexport", "mongoimport", "cqlsh",
        "rabbitmqadmin", "rpk",
      ], [.init("-p")]
    ),
    (
      [
        "mysql", "mysqldump", "mysqladmin", "mysqlcheck", "mysqlimport", "mysqlshow", "mysqlbinlog",
        "mysqlpump",
        "mysqlsh", "mariadb", "mariadb-dump", "mariadb-admin",
      ], [.init("-p", isAttached: true)]
    ),
    (["redis-cli", "redis-benchmark", "valkey-cli", "keydb-cli"], [.init("-a")]),
    (containerTools, [.init("-p")]),
    (["etcdctl"], [.init("add", .login)]),
    (["k3s", "rke2"], [.init("-t", .token)]),
    (["vault", "bao"], [.init("login", .random), .init("unwrap", .random), .init("revoke", .random)]),
    (["consul"], [.init("set-agent-token", skipping: 1, .random)]),
    // The functions of MongoDB's shell are called without a program.
    (["db.auth"], [.init("db.auth", skipping: 1)]),
    (["db.changeuserpassword"], [.init("db.changeuserpassword", skipping: 1)]),
  ]

  private static let starts = BytePairs(programs.flatMap(\.names).map { ($0.utf8Start[0], $0.utf8Start[1]) })

  /// The secret arguments of the program that a word names; nil if it names none.
  static func all(ofProgram word: Range<Int>, in text: ScannedText) -> [SecretArgument]? {
    guard starts.mayContain(text[word.lowerBound], text[word.lowerBound + 1]) else { return nil }
    if containerTools.contains(where: { text.isWord($0, word) }), !text.has(" login", at: word.upperBound) {
      return nil
    }
    return programs.first { $0.names.contains { text.isWord($0, word) } }?.arguments
  }

  func secret(after word: Range<Int>, in text: ScannedText) -> Range<Int>? {
    if isAttached {
      guard text.has(self.word, at: word.lowerBound) else { return nil }
      let start = word.lowerBound + self.word.utf8CodeUnitCount
      return text.quotedValue(at: start) ?? text.bareValue(at: start)
    }
    guard text.isWord(self.word, word) else { return nil }
    // In a list of arguments, the word has quotation marks of its own.
    let closed = text.has(oneOf: "\"'", at: word.lowerBound - 1) ? text.quoteEnd(at: word.upperBound) : nil
    var value = word
    var end = closed ?? word.upperBound
    for _ in 0...skipped {
      let start = text.end(from: end) { text.has(oneOf: " ,(", at: $0) }
      guard start > end, !text.has("-", at: start) else { return nil }
      let quoted = text.quotedValue(at: start)
      value = quoted ?? text.bareValue(at: start)
      end = quoted.flatMap { text.quoteEnd(at: $0.upperBound) } ?? value.upperBound
    }
    // `-p` also publishes a container's port, selects a partition and creates a directory.
    let bytes = text.bytes[value]
    let isNumber =
      !bytes.contains(where: \.isLetter) && (bytes.count < 4 || bytes.contains(UInt8(ascii: ":")))
    return isNumber || text.has("/", at: value.lowerBound)
      ? nil : field.secret(in: value, of: text, mayBeProse: false)
  }
}
