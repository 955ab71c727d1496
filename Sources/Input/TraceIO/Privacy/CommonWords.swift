import TraceEvents

/// The words that `--redact` keeps, because they identify nobody.
enum CommonWords {
  /// Whether a word is a number, an ID, a name such as `n1`, a pseudonym, or made of the vocabulary of Raft and its programs.
  static func contains(_ word: ArraySlice<UInt8>) -> Bool {
    let digits = word.drop { !$0.isDigit }
    if word.count - digits.count <= 1, digits.allSatisfy(\.isDigit) { return true }
    if isID(word) || pseudonym(word) != nil { return true }
    return word.split { $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: "_") }
      .allSatisfy { vocabulary.contains(String(decoding: $0.map(\.lowercased), as: UTF8.self)) }
  }

  /// The prefix and the number of a word such as `host3`.
  static func pseudonym(_ word: ArraySlice<UInt8>) -> (prefix: PseudonymPrefix, number: Int)? {
    let letters = word.prefix(while: \.isSmallLetter)
    guard let prefix = PseudonymPrefix(rawValue: String(decoding: letters, as: UTF8.self)),
      word.dropFirst(letters.count).allSatisfy(\.isDigit),
      let number = Int(String(decoding: word.dropFirst(letters.count), as: UTF8.self))
    else { return nil }
    return (prefix, number)
  }

  /// Whether a word is hexadecimal, a UUID or a date; `db01` is a host, and `10-0-0-1` is the address of a pod.
  private static func isID(_ word: ArraySlice<UInt8>) -> Bool {
    let parts = word.split(separator: UInt8(ascii: "-"))
    guard word.count >= 4, parts.allSatisfy({ $0.allSatisfy(\.isHexadecimal) }) else { return false }
    if parts.count > 1 { return parts[0].count >= 4 && parts[0].contains(where: \.isDigit) }
    return word.count >= 8 || !word.starts(with: "db".utf8)
  }

  /// The endings of the names of logs, archives and source files, which are not domains.
  static let fileEndings = words(
    """
    log logs txt text json jsonl ndjson out err csv tsv edn gz zst xz bz2 tar tgz zip wal snap db journal yaml yml itf \
    tla pb html svg png pdf dot mmd md xml old bak tmp go rs c cc cpp cxx h hh hpp java scala kt py erl ex js ts sh swift
    """)

  /// The last labels by which a word is recognized as a domain name.
  static let topLevelDomains = words(
    """
    com net org edu gov mil biz io dev cloud ai co tech xyz local localdomain internal intranet lan corp home svc \
    consul example test invalid arpa us uk de fr nl ch at eu ca au nz jp cn kr ru br se no dk fi pl es cz sg hk tw za
    """)

  /// Domains that appear in stack traces and in the programs' own messages.
  static let publicDomains = words(
    "etcd.io github.com golang.org k8s.io kubernetes.io uber.org rabbitmq.com nats.io")

  private static let vocabulary = fileEndings.union(
    words(
      """
      raft trace traces etcd consul vault nomad nats rabbit rabbitmq kafka kraft tikv ovsdb dqlite hashicorp ccf tlc \
      native server servers node nodes member peer peers host client clients cluster group default meta global pod \
      leader follower candidate learner voter term index vote election commit entry snapshot start stop state event \
      file standard input output stdin stdout stderr dev fd tmp var srv usr etc home data messages syslog main report \
      stats comparison minimization history test run samples localhost http https tcp udp ssl tls unix grpc masked \
      nil null none true false unknown noop read write put get set append delete key value nemesis error info debug warn \
      agent metadata store queue stream vhost partition region shard readme notes small old new a an in of on to for at is
      """))

  private static func words(_ list: String) -> Set<String> {
    Set(list.split(separator: " ").map(String.init))
  }
}

/// The kind of a pseudonym, which is written as this prefix and a number.
enum PseudonymPrefix: String {
  case host, domain, group, client, key, value, user
  /// A word in a path that is not known as a host.
  case name
}
