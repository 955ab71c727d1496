/// Limits the conclusions from lines whose meaning was guessed, or that a reader left out.
extension Ruling {
  private static let monotonic: [PropertyKind] = [.termMonotonic, .commitMonotonic, .applyInOrder]

  /// Decides whether the results rest on a guess; a violation that other files prove needs none.
  mutating func considerGuesses(in guessed: Set<FileID>) {
    let isLate = guessed.isEmpty && frame.recording.denies(.wording)
    let files = isLate ? Set((0..<symbols.fileNames.count).map { FileID(UInt32($0)) }) : guessed
    frame.isGuess = !files.isEmpty || frame.recording.hasGuesses
    guard !files.isEmpty else { return }
    guard !frame.acceptance.trustsGuess else { return frame.guess = .trusted }
    func isGuessed(_ lines: [Witness]) -> Bool { lines.contains { files.contains($0.position.file) } }
    guard !standing.allSatisfy({ isGuessed($0.witnesses) }) else { return frame.guess = .unconfirmed }
    refute(.wording, coversSort: true) { isGuessed($0.witnesses) }
  }

  /// A term that falls in a program's prints is mostly that of an earlier run, whose lines may lie among the others there.
  mutating func object(toFallingTermsIn files: Set<FileID>) {
    let falls = standing.filter {
      $0.property == .termMonotonic && $0.witnesses.contains { files.contains($0.position.file) }
    }
    func overlapsFall(_ lines: [Witness], in group: GroupID) -> Bool {
      falls.contains {
        $0.group == group && $0.witnesses.begins(beforeEndOf: lines)
          && lines.begins(beforeEndOf: $0.witnesses)
      }
    }
    leaveOpen(.oneRun, coversSort: true) { finding in
      let lowersTerm = finding.isRefutation && finding.rule == .termDoesNotFall
      let isFall = falls.contains(finding) || lowersTerm && files.contains(finding.position.file)
      return isFall || overlapsFall(finding.witnesses, in: finding.group)
    }
  }

  /// Withholds the `conforms` of a check that could not use the user's promise.
  mutating func consider(_ promise: PromiseWatch) {
    guard frame.reservation == nil, frame.decisiveDoubt == nil, !hasProof else { return }
    frame.reservation = promise.shortcoming(of: frame, symbols).map { .unusedPromise($0) }
  }

  /// Withholds the `held` and the `conforms` that would rest on what a reader left out.
  mutating func considerIgnoredValues(_ doubts: InputDoubts) {
    for kind in Self.monotonic where frame.recording.hasIgnoredDecrease {
      doubtedProperties[kind] = "whether a lower term or index was printed late"
    }
    // A file that has grown may show the votes that it lacked.
    if doubts.lacksVotes ?? frame.recording.denies(.everyVote) {
      doubtedProperties[.oneVotePerTerm] = "each vote for another server, with its term"
    }
    guard !frame.showsLeader, frame.reservation == nil, frame.events > 0 else { return }
    if let skipped = frame.recording.skippedLeaderLines.min(by: { $0.key < $1.key }) {
      frame.reservation = .skippedLeader(file: skipped.key, line: skipped.value)
    } else if frame.guess == .trusted {
      frame.reservation = .noLeaderGuessed
    }
  }
}

extension [Witness] {
  fileprivate func begins(beforeEndOf others: [Witness]) -> Bool {
    contains { own in others.contains { own.position.file == $0.position.file && own.position < $0.position }
    }
  }
}
