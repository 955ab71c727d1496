/// The different prints of the entries at one index, and the command that each stands for.
struct EntryCopies {
  struct Copy {
    let command: PayloadHash
    let term: Observed<Term>
    var writers: CommandWriters
    let file: FileID
    let line: UInt32
    /// The number of times that events had been passed on when it first appeared.
    let round: Int
    /// The print that it stands for; nil until that is decided.
    var meaning: PayloadHash?
    /// False if it cannot be compared with that print.
    var isCompared = true

    var print: PrintedCommands.Print {
      PrintedCommands.Print(command, at: SourcePosition(file: file, line: line))
    }
  }

  /// The most prints of one entry; a value that changes with every print would make more.
  private static let copyMaximum = 12

  private(set) var copies: [Copy] = []
  /// Whether two copies may be of one entry, and one of them is not decided.
  private(set) var isOpen = false

  /// - Returns: whether the entry has a second writer for the first time.
  mutating func add(_ new: Copy) -> Bool {
    if let known = copies.firstIndex(where: { $0.command == new.command && $0.term == new.term }) {
      let hadSeveral = copies[known].writers.hasSeveral
      copies[known].writers.formUnion(new.writers)
      return copies[known].writers.hasSeveral && !hadSeveral
    }
    let rivals = copies.count { $0.term.agrees(with: new.term) && $0.command != new.command }
    guard rivals < Self.copyMaximum else { return false }
    if rivals > 0 { isOpen = true }
    copies.append(new)
    return copies.count > 1 && rivals == 0
  }

  /// Fixes the meaning of the copies that have been passed on as they are.
  mutating func settle(before round: Int) {
    for i in copies.indices where copies[i].meaning == nil && copies[i].round < round {
      copies[i].meaning = copies[i].command
    }
  }

  /// The payload that the analyses see for a print.
  func payload(of entry: LogEntry) -> Observed<PayloadHash> {
    guard let copy = copies.first(where: { .known($0.command) == entry.payload && $0.term == entry.term }),
      copy.isCompared
    else { return .unknown }
    return .known(copy.meaning ?? copy.command)
  }

  /// Compares each copy with those that may be of the same entry.
  func pairs(_ texts: PrintedCommands) -> [(offsets: Set<Int>, pair: PrintingHabits.Pair)] {
    let readings = copies.map { copy in
      texts[copy.command].map { ([$0] + EncodedBytes.decoding($0).asList).map(CommandParts.init) }
    }
    var pairs: [(offsets: Set<Int>, pair: PrintingHabits.Pair)] = []
    for (j, later) in copies.enumerated() {
      for (i, earlier) in copies[...j].enumerated() where earlier.term.agrees(with: later.term) {
        guard let first = readings[i], let second = readings[j], i < j || later.writers.hasSeveral else {
          continue
        }
        // Long texts may differ only in the middle, which is not kept.
        if earlier.command != later.command, texts[earlier.command] == texts[later.command] { continue }
        let pair = PrintingHabits.Pair(
          comparison: CommandComparison(first, second), writers: [earlier.writers, later.writers],
          isVerbatim: earlier.command == later.command)
        pairs.append(([i, j], pair))
      }
    }
    return pairs
  }

  /// Lets each open copy stand for an earlier one, unless it is proven to be another command.
  ///
  /// - Parameter finding: what the copies at two offsets prove, and whether they have a value in common.
  /// - Returns: the mismatches that were set aside.
  mutating func decide(
    at index: LogIndex, by finding: (Int, Int) -> (finding: PrintingHabits.Finding, sharesValue: Bool)
  ) -> [(finding: PrintingHabits.Finding, mismatch: PrintedCommands.Mismatch)] {
    let terms = copies.map(\.term)
    func conflict(_ i: Int, _ j: Int) -> Bool {
      i != j && terms[i].agrees(with: terms[j]) && finding(i, j).finding == .otherCommand
    }
    let all = copies.indices
    let open = all.filter { copies[$0].meaning == nil }
    // The copies that prove a violation keep their own texts, so that a report cites them.
    let contested = open.filter { i in all.contains { conflict(i, $0) } }
    var mismatches: [(finding: PrintingHabits.Finding, mismatch: PrintedCommands.Mismatch)] = []
    for i in (contested + open).uniqued {
      let candidates = all.filter { j in
        copies[j].meaning == copies[j].command && terms[j].agrees(with: terms[i])
          && !all.contains { copies[$0].meaning == copies[j].command && conflict(i, $0) }
      }
      guard let best = candidates.min(by: { finding(i, $0).finding < finding(i, $1).finding }) else {
        copies[i].meaning = copies[i].command
        continue
      }
      // Two prints that each resemble a third may still contradict each other.
      let doubted = all.first { j in
        copies[j].meaning == copies[best].command && terms[j].agrees(with: terms[i])
          && finding(i, j).finding == .doubt
      }
      let other = doubted ?? best
      let found = finding(i, other)
      copies[i].meaning = copies[best].command
      guard found.finding != .sameCommand else { continue }
      copies[i].isCompared = found.finding == .printing && found.sharesValue
      let mismatch = PrintedCommands.Mismatch(
        index: index, first: copies[min(i, other)].print, second: copies[max(i, other)].print,
        sharesParts: copies[i].isCompared)
      mismatches.append((found.finding, mismatch))
    }
    isOpen = false
    return mismatches
  }
}
