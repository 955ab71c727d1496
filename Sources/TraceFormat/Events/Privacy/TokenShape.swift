/// A kind of token that is recognized by its form, wherever it appears.
struct TokenShape {
  private let prefix: StaticString
  /// The number of characters after the prefix.
  private let length: ClosedRange<Int>
  /// The characters besides letters and digits.
  private let punctuation: StaticString
  /// Whether the prefix also begins ordinary words, so that the rest must mix capitals and digits.
  private let needsMixture: Bool

  private init(
    _ prefix: StaticString, _ length: ClosedRange<Int> = 12...Int.max, punctuation: StaticString = "_-",
    needsMixture: Bool = false
  ) {
    self.prefix = prefix
    self.length = length
    self.punctuation = punctuation
    self.needsMixture = needsMixture
  }

  private static let all: [TokenShape] = [
    // Vault and OpenBao
    .init("hvs.", 6...Int.max), .init("hvb.", 6...Int.max), .init("hvr.", 6...Int.max), .init("b.AAAAA"),
    .init("s.", 24...24, punctuation: "", needsMixture: true),
    .init("r.", 24...24, punctuation: "", needsMixture: true),
    // AWS, Google and DigitalOcean
    .init("AKIA", 16...16, punctuation: ""), .init("ASIA", 16...16, punctuation: ""), .init("AIza", 30...40),
    .init("ya29.", punctuation: "_-."), .init("GOCSPX-"), .init("dop_v1_"),
    // GitHub, GitLab, npm, Slack and Stripe
    .init("ghp_"), .init("gho_"), .init("ghu_"), .init("ghs_"), .init("ghr_"), .init("github_pat_"),
    .init("glpat-"), .init("npm_", 36...36, punctuation: ""), .init("xoxb-"), .init("xoxp-"), .init("xoxa-"),
    .init("xoxs-"), .init("xapp-"), .init("sk_live_"), .init("rk_live_"), .init("sk_test_"),
    .init("sk-", 20...Int.max, needsMixture: true),
    // Docker Swarm, age, and the seeds of NATS
    .init("SWMTKN-"), .init("SWMKEY-", punctuation: "-+/"), .init("AGE-SECRET-KEY-"),
    .init("SU", 56...56, punctuation: ""), .init("SA", 56...56, punctuation: ""),
    .init("SO", 56...56, punctuation: ""), .init("SN", 56...56, punctuation: ""),
    .init("SC", 56...56, punctuation: ""), .init("SX", 56...56, punctuation: ""),
    // Tailscale, which k3s can join, and the licenses of CockroachDB
    .init("tskey-"), .init("crl-0-", punctuation: "+/="),
  ]

  private static let starts = BytePairs(all.map { ($0.prefix.utf8Start[0], $0.prefix.utf8Start[1]) })

  /// The length of the shortest token in `all`, with its prefix.
  private static let lengthMinimum = 10

  /// The first token that begins in a word, at its start or after punctuation.
  static func token(in word: Range<Int>, of text: ScannedText) -> Range<Int>? {
    guard word.count >= lengthMinimum else { return nil }
    for start in word.lowerBound...word.upperBound - lengthMinimum
    where start == word.lowerBound || !text[start - 1].isAlphanumeric {
      if let token = webToken(at: start, of: text) ?? joinToken(at: start, of: text)
        ?? bootstrapToken(at: start, of: text)
      {
        return token
      }
      guard starts.mayContain(text[start], text[start + 1]) else { continue }
      for shape in all {
        if let token = shape.token(at: start, of: text) { return token }
      }
    }
    return nil
  }

  private func token(at start: Int, of text: ScannedText) -> Range<Int>? {
    guard text.has(prefix, at: start) else { return nil }
    let first = start + prefix.utf8CodeUnitCount
    let rest = text.bytes[first..<text.endOfWord(from: first, with: punctuation)]
    guard length.contains(rest.count),
      !needsMixture || rest.contains(where: \.isCapital) && rest.contains(where: \.isDigit)
    else { return nil }
    return start..<rest.endIndex
  }

  /// A JSON Web Token: encoded JSON, and further parts after dots (RFC 7519).
  private static func webToken(at start: Int, of text: ScannedText) -> Range<Int>? {
    guard text.has("eyJ", at: start) else { return nil }
    let header = text.endOfWord(from: start, with: "_-")
    guard text.has(oneOf: ".", at: header), text[header + 1].isAlphanumeric else { return nil }
    return start..<text.endOfWord(from: header, with: "_-.")
  }

  /// The token of k3s and RKE2: `K10`, the digest of the cluster's CA, `::`, and the credentials.
  private static func joinToken(at start: Int, of text: ScannedText) -> Range<Int>? {
    guard text.has("K10", at: start) else { return nil }
    let end = text.end(from: start + 3) { text[$0].isHexadecimal }
    return end - start > 32 && text.has("::", at: end) ? start..<text.bareValue(at: end).upperBound : nil
  }

  /// The bootstrap token of Kubernetes: six and sixteen lowercase letters or digits around a dot.
  private static func bootstrapToken(at start: Int, of text: ScannedText) -> Range<Int>? {
    let dot = start + 6
    let end = start + 23
    guard text[dot] == UInt8(ascii: "."), !text.has(oneOf: "._-", at: start - 1),
      text.endOfWord(from: start) == dot, text.endOfWord(from: dot + 1, with: "_-") == end,
      !text.has(oneOf: ".:", at: end) || !text[end + 1].isAlphanumeric
    else { return nil }
    let secret = text.bytes[dot + 1..<end]
    // Kubernetes names an event by its object and a hexadecimal time, and hosts end in a number.
    let isRandom =
      secret.allSatisfy { $0.isDigit || $0.isSmallLetter } && !secret.allSatisfy(\.isHexadecimal)
      && secret.drop { !$0.isDigit }.contains(where: \.isSmallLetter)
    return isRandom ? start..<end : nil
  }

  /// The part after the scheme in a password's hash, such as bcrypt's `$2a$…` or `SCRAM-SHA-256$…`.
  static func passwordHash(afterScheme word: Range<Int>, of text: ScannedText) -> Range<Int>? {
    guard text[word.upperBound] == UInt8(ascii: "$") else { return nil }
    let scheme = text.lowercased(word)
    guard
      scheme.hasPrefix("scram-sha-") || text.has("$", at: word.lowerBound - 1) && hashSchemes.contains(scheme)
    else { return nil }
    let hash = word.upperBound + 1..<text.endOfWord(from: word.upperBound, with: "$./+=:,")
    return hash.count >= 20 ? hash : nil
  }

  private static let hashSchemes: Set<String> = [
    "2a", "2b", "2y", "5", "6", "y", "argon2i", "argon2id", "scrypt", "pbkdf2-sha256", "pbkdf2-sha512",
  ]
}
