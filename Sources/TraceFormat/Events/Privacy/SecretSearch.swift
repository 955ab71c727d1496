/// Asks at each word of one text whether a secret begins in it or follows it.
///
/// It takes the text as it is spelled, and hands the ranges of its secrets to `SecretMask`. The recognizers are tried in
/// the order of `secrets(at:)`, and the first that finds something wins. They run for every word, so must not allocate
/// unless they find a secret. Tested by `SecretMaskTests` and `SecretShapeTests`.
struct SecretSearch {
  private let text: ScannedText
  private var context: SecretContext
  private var positions: SecretPosition
  private var statements: SQLPassword
  private var encoded: EncodedSecret
  /// The arguments that are secret after the latest program that the text names.
  private var arguments: [SecretArgument] = []
  /// The secrets that do not directly follow their names, in no order.
  private var paired: [Range<Int>] = []

  private init(_ bytes: [UInt8]) {
    text = ScannedText(bytes)
    context = SecretContext(text: text)
    positions = SecretPosition(text: text)
    statements = SQLPassword(text: text)
    encoded = EncodedSecret(text: text)
  }

  /// - Returns: the secrets in the order of the text, and those of pairs and commands, which may overlap them.
  static func secrets(in bytes: [UInt8]) -> (ordered: [Range<Int>], paired: [Range<Int>]) {
    var search = SecretSearch(bytes)
    var ranges: [Range<Int>] = []
    var offset = 0
    while offset < bytes.count {
      let beginsWord = bytes[offset].isAlphanumeric || bytes[offset] == UInt8(ascii: "-")
      guard beginsWord else {
        offset += max(search.text.escapeLength(at: offset), 1)
        continue
      }
      let word = offset..<search.text.endOfWord(from: offset, with: "_-.")
      offset = word.upperBound
      if let (starts, field) = SecretPair(text: search.text).values(ofKeyLabelled: word) {
        search.addPaired(at: starts, of: field)
      }
      search.addPaired(SecretPair(text: search.text).value(afterVerb: word))
      search.addPaired(SecretPair(text: search.text).item(afterKeyWithColon: word))
      search.addPaired(RedisPassword(text: search.text).password(after: word))
      guard let secrets = search.secrets(at: word) else { continue }
      // A key may begin before its first word, but not inside the previous secret.
      let previousEnd = ranges.last?.upperBound ?? 0
      let found = secrets.map { $0.clamped(to: previousEnd..<bytes.count) }
      ranges += found.filter { !$0.isEmpty && !search.values.isPlaceholder($0) }
      if let last = found.last { offset = max(offset, last.upperBound) }
    }
    return (ranges, search.paired)
  }

  private var values: SecretValues { SecretValues(text: text, blockEnd: context.blockEnd) }

  /// The ranges of the secrets that begin in a word, or that follow it as its value.
  ///
  /// Most words get nil, for which nothing is allocated or released.
  private mutating func secrets(at word: Range<Int>) -> [Range<Int>]? {
    if let known = SecretArgument.all(ofProgram: word, in: text) { arguments = known }
    context.note(word)

    if let secret = positions.secret(at: word) { return [secret] }
    if let secret = statements.password(after: word) { return [secret] }
    if let parts = ErlangSecret(text: text).password(at: word), !parts.isEmpty { return parts }
    if let secret = secretByForm(at: word) { return [secret] }
    for i in arguments.indices {
      if let secret = arguments[i].secret(after: word, in: text) { return [secret] }
    }
    if let secret = encoded.base64(at: word) { return [secret] }
    if let (start, separator) = text.valueStart(ofName: word) ?? valueOfPair(named: word) {
      return secrets(ofField: word, valueStart: start, separator)
    }
    if let secret = values.inSentence(after: word) { return [secret] }
    return SecretPair(text: text).item(after: word).map { [$0] }
  }

  private func secretByForm(at word: Range<Int>) -> Range<Int>? {
    if let token = TokenShape.token(in: word, of: text) { return token }
    if let hash = TokenShape.passwordHash(afterScheme: word, of: text) { return hash }
    if let key = encoded.privateKey(after: word) { return key }
    if let password = URLPassword(text: text).password(after: word) { return password }
    return encoded.credentials(afterScheme: word)
  }

  private mutating func secrets(ofField name: Range<Int>, valueStart: Int, _ separator: ScannedText.Separator)
    -> [Range<Int>]?
  {
    guard !namesMissingObject(name, valueStart: valueStart) else { return nil }
    let isQuoted = text.quoteEnd(at: valueStart) != nil
    guard let field = field(named: name, isQuoted: isQuoted, separator) else { return nil }
    // In `SET secret:db [masked]`, the name and what follows it are a key.
    var keyEnd: Int { text.bareValue(at: name.upperBound, lengthMaximum: 128).upperBound }
    if field == .token, text.has(":", at: name.upperBound), text.has(" [masked]", at: keyEnd) { return nil }
    if text.has("/", at: name.lowerBound - 1) {
      // Get "https://host/v1/acl/token/self": context deadline exceeded
      let endsURL = text.has("\": ", at: valueStart - 3) && text.isInURL(name.lowerBound)
      if endsURL, !isQuoted { return nil }
      // {"secret/db":{"user":"bob"}}
      if field == .password, text.has("{", at: valueStart) { addPaired(text.object(at: valueStart)) }
    }
    // {"password":{"kind":"text","value":"abc"}}
    let mayBeWrapped = field == .password || field == .token
    if mayBeWrapped, text.has("{", at: valueStart) {
      addPaired(at: SecretPair(text: text).values(ofObjectAt: valueStart), of: field)
    }
    let secrets = values.secrets(at: valueStart, of: field, separator)
    let mayHaveSpaces = field == .password && !isWordOfShell(name, valueStart: valueStart)
    return mayHaveSpaces ? secrets.map { values.phrase(beginningWith: $0, at: valueStart) } : secrets
  }

  /// Whether a field is an option or a variable of the environment, whose value a space ends.
  private func isWordOfShell(_ name: Range<Int>, valueStart: Int) -> Bool {
    let isVariable = text.has("=", at: valueStart - 1) && !text.bytes[name].contains(where: \.isSmallLetter)
    return isVariable || text.has("-", at: name.lowerBound)
  }

  /// The kind of secret that a name announces; the context overrules a name that says little by itself.
  private mutating func field(named name: Range<Int>, isQuoted: Bool, _ separator: ScannedText.Separator)
    -> SecretField?
  {
    let mayBeProse = !isQuoted && separator == .colon
    let named =
      SecretField(name: name, in: text, mayBeProse: mayBeProse)
      ?? SecretPair(text: text).field(ofPathEndingIn: name, mayBeProse: mayBeProse)
    switch named {
    case nil, .random, .uuid: return context.field(named: name, isQuoted: isQuoted) ?? named
    case .password, .token, .key, .pin, .authorization, .cookie, .login: return named
    }
  }

  /// Whether the text is Kubernetes' `secret "etcd-client-tls" not found`, which quotes only a name.
  private func namesMissingObject(_ word: Range<Int>, valueStart: Int) -> Bool {
    guard text.has("secret ", at: word.lowerBound),
      let name = text.quotedValue(at: valueStart),
      let end = text.quoteEnd(at: name.upperBound)
    else { return false }
    return text.has(" not found", at: end)
  }

  /// Where the value begins if a name is itself a value.
  ///
  ///     EnvVar{Name:DB_PASSWORD,Value:…,ValueFrom:nil,}
  ///     <name>ssl.server.keystore.password</name><value>…</value>
  ///     {"variable-name":"ETCD_DISCOVERY_PASSWORD","variable-value":"…"}
  private func valueOfPair(named name: Range<Int>) -> (offset: Int, separator: ScannedText.Separator)? {
    var nameEnd = name.upperBound
    if text.has("</name>", at: nameEnd) { nameEnd += "</name>".utf8.count }
    let label = text.end(from: nameEnd) { text.has(oneOf: "\\\"', <", at: $0) }
    var start = label
    if text.has("variable-", at: label) { start += "variable-".utf8.count }
    guard text.has(letters: "value", at: start) else { return nil }
    return text.valueStart(ofName: label..<start + "value".utf8.count)
  }

  @inline(__always)
  private mutating func addPaired(_ secret: Range<Int>?) {
    if let secret, !values.isPlaceholder(secret) { paired.append(secret) }
  }

  private mutating func addPaired(at starts: [Int], of field: SecretField) {
    let values = values
    let text = text
    let secrets = starts.flatMap { start -> [Range<Int>] in
      if let object = text.object(at: start) { return [object] }
      return values.secrets(at: start, of: field, .explicit).map {
        values.phrase(beginningWith: $0, at: start)
      }
    }
    paired += secrets.filter { !values.isPlaceholder($0) }
  }
}
