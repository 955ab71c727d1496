/// The Chinese words for Raft's roles and steps, in which many students log, with their English equivalents.
enum ChineseWords {
  /// A word must precede any shorter word that is its prefix.
  private static let table: [(bytes: [UInt8], word: String)] = [
    ("成为", "became"), ("变为", "became"), ("变成", "became"), ("转为", "became"), ("转化为", "became"),
    ("转变为", "became"), ("转换为", "became"), ("当选", "became"), ("胜选", "won"), ("领导", "leader"),
    ("候选", "candidate"),
    ("跟随", "follower"), ("追随", "follower"), ("任期", "term"), ("选举", "election"), ("发起", "start"),
    ("开始", "start"), ("投票", "vote"), ("心跳", "heartbeat"), ("节点", "node"), ("服务器", "server"),
    ("拒绝", "reject"), ("失败", "failed"), ("不", "not"), ("未", "not"), ("向", "to"), ("给", "to"),
    ("来自", "from"), ("发送", "send"), ("收到", "received"), ("接收", "received"), ("请求", "request"),
    ("响应", "reply"), ("回复", "reply"), ("同意", "granted"), ("票", "vote"), ("实例", "node"), ("没有", "not"),
    ("，", ","), ("：", ","),
  ].map { (Array($0.utf8), $1) }

  /// The translation and the end of the Chinese word at a position; punctuation translates to a comma.
  static func word(in text: [UInt8], at start: Int) -> (word: String, end: Int)? {
    guard text[start] >= 0xe4 else { return nil }
    return table.first { text[start...].starts(with: $0.bytes) }.map { ($0.word, start + $0.bytes.count) }
  }
}
