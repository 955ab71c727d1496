/// The kind of secret that the name of a field announces.
enum SecretField {
  /// A password, which may be any word.
  case password
  /// A token, unless it is a number: "token" also names harmless ones, such as a position in a ring.
  case token
  /// Any long word.
  case key
  /// Random text or a UUID; the name is also used for paths and settings.
  case random
  /// A UUID, under one of the ordinary words that name Consul's tokens.
  case uuid
  /// At least four characters; "pin" also ties a process to a CPU.
  case pin
  case authorization
  case cookie
  /// `name:password`, unless it is a name with a prefix.
  case login

  /// Whether most values of such a field are no secrets.
  var isUsuallyHarmless: Bool { self == .login || self == .random || self == .uuid }

  /// The endings of field names, and the secret that each announces.
  private static let endings: NameEndings<SecretField> = {
    let table: [(String, SecretField)] = [
      (
        """
        password passwords passwd passphrase passwordhash saltedhash requirepass masterauth storepass keypass bindpass \
        defaultpass hsmpin userpin pinvalue jetstreamkey jetstreamoldkey rediscliauth
        """, .password
      ),
      (
        """
        token tokens secret secretid credential credentials jwt apikey accesskey accesskeyid secretkey privatekey \
        accountkey authkey unsealkey unsealkeys recoverykey masterkey rootkey encryptionkey gossipkey signingkey \
        sharedkey licensekey sessionkey initialmanagement agentrecovery identityvalue
        """, .token
      ),
      ("signature encrypt keydata keysb keysbase keyshex cookiehash", .key),
      (
        "tlskey sslkey clientkey serverkey storedkey certificatekey aeskey hmackey hmac nkeyseed license otp",
        .random
      ),
      ("authorization", .authorization), ("cookie cookies", .cookie),
      ("user username userinfo userpass login creds httpauth", .login),
    ]
    return NameEndings(table)
  }()

  /// Names that are too short to be recognized inside a word or a sentence.
  private static func field(named word: Range<Int>, in text: ScannedText) -> Self? {
    if text.isWord("pass", word) || text.isWord("pwd", word) || text.isWord("pw", word) { return .password }
    if text.isWord("pin", word) { return .pin }
    if text.isWord("auth", word) || text.isWord("sig", word) { return .key }
    return text.isWord("psk", word) ? .token : nil
  }

  /// The keys of Consul's `tokens` block, which may be on lines of their own.
  private static let consulTokens: [StaticString] = [
    "master", "agent", "agent_master", "default", "replication", "dns", "config_file_service_registration",
  ]

  private static let publicNames = "clustertoken pagetoken nexttoken continuationtoken fencingtoken"
  private static let publicTokens = NameEndings(publicNames)
  private static let descriptions = NameEndings(
    "id ids accessor name type file path dir hash ttl useragent " + publicNames)
  /// The last words of keys that measure or regulate secrets, as `token_count` does.
  private static let settings = ProseWords.words(
    """
    count counter total bucket buckets rate limit quota policy policies rules length size min max age expiry timeout \
    interval attempts enabled required version ring range usage stats
    """)
  private static let secrets = NameEndings("secret secrets")
  private static let blocks = NameEndings("tokens secrets passwords credentials")

  /// Classifies a name by its end; the words before it count too, as in `Unseal Key 1`.
  init?(ending name: Range<Int>, in text: ScannedText) {
    var last = name.upperBound - 1
    // Up to two trailing digits are ignored, so `keys_b64` matches the ending `keysb`.
    while last > name.upperBound - 3, text[last].isDigit { last -= 1 }
    if text.has(oneOf: "_-. ", at: last) { last -= 1 }
    guard let field = Self.endings.meaning(endingAt: last, in: text),
      !Self.publicTokens.hasOne(endingAt: last, in: text)
    else { return nil }
    self = field
  }

  /// Classifies a word by itself, whatever follows it.
  init?(word: Range<Int>, in text: ScannedText) {
    let ending = Self.endings.meaning(endingAt: word.upperBound - 1, in: text)
    guard let field = ending ?? Self.field(named: word, in: text) else { return nil }
    self = field
  }

  /// Classifies the key under which a command stores a value by any of its words, as in `db/password` and `secret/db`.
  init?(ofKey key: Range<Int>, in text: ScannedText) {
    var found = Self.field(lastWordOf: key, in: text, false) == .password ? Self.password : nil
    var start = key.lowerBound
    while start < key.upperBound, found != .password {
      let part = start..<text.end(from: start) { $0 < key.upperBound && !text.has(oneOf: "/:", at: $0) }
      found = Self.field(ofKeyPart: part, in: text) ?? found
      start = part.upperBound + 1
    }
    guard let found else { return nil }
    self = found
  }

  private static func field(ofKeyPart part: Range<Int>, in text: ScannedText) -> Self? {
    if let field = storedField(ending: part, in: text) { return field }
    for end in part.dropFirst() where text.has(oneOf: "_-.", at: end) {
      guard let field = storedField(ending: part.lowerBound..<end, in: text) else { continue }
      let lastSeparator = part.last { text.has(oneOf: "_-.", at: $0) } ?? end
      let isSetting = settings.contains(text.lowercased(lastSeparator + 1..<part.upperBound))
      return isSetting || isDescription(part, in: text) ? nil : field
    }
    return nil
  }

  /// Under `secret`, a number is secret too.
  private static func storedField(ending name: Range<Int>, in text: ScannedText) -> Self? {
    guard !name.isEmpty else { return nil }
    if secrets.hasOne(endingAt: name.upperBound - 1, in: text) { return .password }
    let field = SecretField(ending: name, in: text)
    return field == .password || field == .token ? field : nil
  }

  /// Classifies a name that has a value.
  ///
  /// - Parameter mayBeProse: whether the name may instead end a clause, as in "first pass: done".
  init?(name: Range<Int>, in text: ScannedText, mayBeProse: Bool) {
    guard
      let field = SecretField(ending: name, in: text) ?? Self.field(lastWordOf: name, in: text, mayBeProse)
        ?? Self.field(within: name, in: text)
    else { return nil }
    self = field
  }

  private static func field(lastWordOf name: Range<Int>, in text: ScannedText, _ mayBeProse: Bool) -> Self? {
    var start = name.upperBound
    while start > name.lowerBound, text[start - 1].isAlphanumeric { start -= 1 }
    guard name.upperBound - start <= 4 else { return nil }
    let word = start..<name.upperBound
    if text.isWord("u", word), text.has("-", at: name.lowerBound) { return .login }
    if text.isWord("auth", word), text.has("--auth", at: name.lowerBound) { return .token }
    let field = field(named: word, in: text)
    guard mayBeProse else { return field }
    // The name must not end a clause, as in "first pass: done" and in Go's `--- PASS: TestName`.
    let followsWord =
      text.has(" ", at: start - 1) && text[start - 2].isLetter || text.has("PASS", at: name.lowerBound)
    return field == .password && !followsWord ? .password : nil
  }

  /// Classifies names such as `SECRET_KEY_BASE` and `acl.tokens.agent`.
  private static func field(within name: Range<Int>, in text: ScannedText) -> Self? {
    if name.count > 6,
      text.mentions("token", in: name) || text.mentions("secret", in: name)
        || text.mentions("password", in: name)
    {
      return isDescription(name, in: text) ? nil : .random
    }
    return text.has(oneOf: " \\\"", at: name.upperBound) && consulTokens.contains { text.isWord($0, name) }
      ? .uuid : nil
  }

  /// Whether the value of a name describes a secret or its owner, as that of `token_accessor` or `user_id` does.
  static func isDescription(_ name: Range<Int>, in text: ScannedText) -> Bool {
    descriptions.hasOne(endingAt: name.upperBound - 1, in: text)
  }

  /// Whether all fields are secret in a block with this name.
  static func isBlock(_ name: Range<Int>, in text: ScannedText) -> Bool {
    blocks.hasOne(endingAt: name.upperBound - 1, in: text)
  }

  /// The part of the field's value that is secret.
  ///
  /// - Parameter mayBeProse: whether the name may instead end a clause, as in "cannot renew token: permission denied".
  func secret(in value: Range<Int>, of text: ScannedText, mayBeProse: Bool) -> Range<Int>? {
    let bytes = text.bytes[value]
    let isNumber = bytes.drop { $0 == UInt8(ascii: "-") }.allSatisfy(\.isDigit)
    let isPort = isNumber && value.count <= 5 && text[value.lowerBound - 1] == UInt8(ascii: ":")
    if mayBeProse, isPort || self != .login && isProse(value, of: text) { return nil }
    switch self {
    // `PWD=/…` is the shell's working directory, not a password.
    case .password: return text.has("PWD=/", at: value.lowerBound - 4) ? nil : value
    // Kafka's `apiKey=VOTE, apiVersion=1` names a kind of request.
    case .token where Self.isKindOfRequest(value, in: text): return nil
    case .token, .authorization, .cookie: return isNumber ? nil : value
    case .pin: return value.count >= 4 ? value : nil
    case .key: return value.count >= 16 && !bytes.contains(UInt8(ascii: " ")) ? value : nil
    case .random: return RandomText(bytes).isToken ? value : nil
    case .uuid: return RandomText(bytes).isUUID ? value : nil
    case .login: return Self.password(inLogin: value, of: text)
    }
  }

  private static func isKindOfRequest(_ value: Range<Int>, in text: ScannedText) -> Bool {
    let end = text.end(from: value.lowerBound) { text[$0].isCapital || text[$0] == UInt8(ascii: "_") }
    return text.has("apiKey=", at: value.lowerBound - 7) && text.has(", apiVersion=", at: end)
  }

  private static func password(inLogin value: Range<Int>, of text: ScannedText) -> Range<Int>? {
    let colon = text.endOfWord(from: value.lowerBound, with: "_-.@")
    guard text[value.lowerBound].isLetter, colon + 1 < value.upperBound, text.has(":", at: colon),
      !text.has(oneOf: " :", at: colon + 1), !text.has("//", at: colon + 1)
    else { return nil }
    let user = value.lowerBound..<colon
    let password = colon + 1..<value.upperBound
    let isAddress =
      text.bytes[password].allSatisfy(\.isDigit) && text.bytes[user].contains { $0.isOne(of: ".@") }
    return isAddress || principalPrefixes.contains(text.lowercased(user)) ? nil : password
  }

  /// The prefixes of users' names in Kubernetes, Kafka and cloud providers.
  private static let principalPrefixes: Set<String> = [
    "system", "user", "group", "oidc", "arn", "serviceaccount", "eks",
  ]

  /// Whether the text after `name:` continues a sentence or begins another field, and so is not a value.
  private func isProse(_ value: Range<Int>, of text: ScannedText) -> Bool {
    let end = text.end(from: value.lowerBound) { text[$0].isSmallLetter || text[$0].isCapital }
    // Structured loggers put a colon between a message and its first field.
    if case let name = text.endOfWord(from: value.lowerBound, with: "_-"), name + 1 < value.upperBound,
      text.has(oneOf: "=", at: name), !text.has(oneOf: "=", at: name + 1), self != .cookie
    {
      return true
    }
    if text.has("=\"", at: end) || text.has("=\\", at: end) { return true }
    guard end >= value.upperBound - 1, !text[end].isDigit, value.count < 16 else { return false }
    if ProseWords.openings.contains(text.lowercased(value.lowerBound..<end)) { return true }
    let next = text.endOfWord(from: end + 1, with: "_-")
    let continues = text.has(oneOf: " ", at: end) && next > end + 1 && !text.has(oneOf: "=:", at: next)
    return self != .password && (continues || text.has(oneOf: ":", at: end))
  }
}
