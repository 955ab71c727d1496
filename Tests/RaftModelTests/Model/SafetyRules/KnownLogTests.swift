import RaftTraceTestSupport
import SafetyRules
import Testing
import TraceEvents

@Suite("A known log agrees with a plain array of terms")
struct KnownLogTests {
  private static let terms = [Term(1), Term(2), Term(3)]

  /// Every log of up to five entries whose terms never decrease.
  private static let logs = (0..<5).reduce([[Term]()]) { shorter, _ in
    [[]] + terms.flatMap { term in shorter.map { $0 + [term] } }.filter { $0 == $0.sorted() }
  }

  private static let positions = terms.flatMap { entries(of: Array(repeating: $0, count: 6)) }

  private static func entries(of terms: [Term]) -> [LogPosition] {
    zip(terms, 1...).map { LogPosition(term: $0, index: LogIndex($1)) }
  }

  @Test("A whole log holds its entries and no others")
  func wholeLog() {
    for terms in Self.logs {
      let log = KnownLog(terms: terms)
      let entries = Self.entries(of: terms)
      #expect(log.last == entries.last ?? .zero)
      #expect(Self.positions.map(log.holds) == Self.positions.map { entries.contains($0) }, "\(terms)")
    }
  }

  @Test("The first missing entry is where two logs part")
  func firstMissingEntry() {
    for later in Self.logs {
      let kept = Self.entries(of: later)
      for earlier in Self.logs {
        let found = KnownLog(terms: earlier).firstEntry(missingFrom: KnownLog(terms: later))
        #expect(found == Self.entries(of: earlier).first { !kept.contains($0) }, "\(earlier), then \(later)")
      }
    }
  }

  @Test("A log that is known by its end denies exactly the entries that no log with that end has")
  func knownByItsEnd() {
    let logs = Self.logs.map(Self.entries)
    for last in Self.positions where last.index <= LogIndex(5) {
      let log = KnownLog(endingAt: last.index, term: last.term)
      let possible = Set(logs.filter { $0.last == last }.joined())
      #expect(log.last == last)
      #expect(Self.positions.filter { log.holds($0) == true } == [last])
      #expect(Set(Self.positions.filter { log.holds($0) != false }) == possible)
    }
  }

  @Test("A log that is known by its length denies only the entries after it")
  func knownByItsLength() {
    let log = KnownLog(endingAt: LogIndex(2), term: nil)
    #expect(log.last == nil)
    #expect(Self.entries(of: Self.terms).map(log.holds) == [nil, nil, false])
  }

  @Test("A log without a known end may go on, but not with an older term")
  func openEnd() {
    var log = KnownLog(terms: [Term(2)])
    log.end = nil
    #expect(log.last == nil)
    #expect(Self.terms.map { log.holds(LogPosition(term: $0, index: LogIndex(2))) } == [false, nil, nil])
  }

  @Test("The oldest terms of a log with too many become unknown")
  func manyTerms() {
    let terms = (1...KnownLog.runMaximum + 2).map { Term(UInt64($0)) }
    let answers = Self.entries(of: terms).map(KnownLog(terms: terms).holds)
    #expect(answers == [nil, nil] + Array(repeating: true, count: KnownLog.runMaximum))
  }

  @Test(
    "Truncating and overwriting give the log of the edited array",
    arguments: TestScale.seeds(quick: 3, full: 50))
  func edits(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var terms: [Term] = []
    var log = KnownLog(terms: [])
    for _ in 0..<100 {
      terms.removeLast(Int.random(in: 0...terms.count, using: &random))
      let first = LogIndex(UInt64(terms.count + 1))
      if random.isOnce(in: 4) {
        log.truncate(from: first)
      } else {
        let lastTerm = terms.last ?? Term(1)
        let term = random.element(of: [lastTerm, lastTerm.next])
        terms += Array(repeating: term, count: random.element(of: [1, 2, 5]))
        log.append(term, from: first, through: LogIndex(UInt64(terms.count)))
      }
      #expect(log == KnownLog(terms: terms))
    }
  }
}
