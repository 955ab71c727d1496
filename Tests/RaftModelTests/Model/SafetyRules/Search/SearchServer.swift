/// One of the three servers of the search, with the support that it has received in its term.
///
/// It has no commit index: it may try to commit any entry at any time, as it may after a restart.
struct SearchServer {
  /// A number from 0 to 3 for each server.
  struct Table {
    private var bits = 0

    subscript(server: Int) -> Int {
      get { bits &>> (2 * server) & 3 }
      set { bits += (newValue - self[server]) &<< (2 * server) }
    }

    func code(_ a: Int, _ b: Int, _ c: Int) -> Int { self[a] &<< 4 | self[b] &<< 2 | self[c] }
  }

  static let codeWidth = 24 + PackedLog.bitWidth

  var term = 1
  var vote: Int?
  var isLeader = false
  var log = PackedLog()
  /// One bit for each term in which it has taken office.
  var termsLed = 0
  /// 1 for each server that has ever voted for it in its term.
  var votesReceived = Table()
  /// The last of its entries that each server has ever stored in its term, since it took office.
  var copies = Table()

  var hasLedItsTerm: Bool { termsLed & 1 &<< term != 0 }

  mutating func enter(_ term: Int) {
    self = SearchServer(term: term, log: log, termsLed: termsLed)
  }

  /// All fields as one number, with the servers a, b and c renamed to 0, 1 and 2.
  func code(_ a: Int, _ b: Int, _ c: Int) -> Int {
    var code = log.bits
    code = code &<< 3 | term
    code = code &<< 1 | (isLeader ? 1 : 0)
    code = code &<< 6 | termsLed
    code = code &<< 6 | votesReceived.code(a, b, c)
    code = code &<< 6 | copies.code(a, b, c)
    return code &<< 2 | voteCode(a, b)
  }

  private func voteCode(_ a: Int, _ b: Int) -> Int {
    guard let vote else { return 3 }
    if vote == a { return 0 }
    return vote == b ? 1 : 2
  }
}
