import RaftTraceChecker
package import TraceFormat

/// How a program's own prints were read.
extension InputAccount {
  /// A sample and its place fill one line of this many columns.
  private static let sampleWidth = 80
  private static let quotationMinimum = 30

  static let checkedSampleOpening = "Read as"
  static let sentinelRemark = "The first element of each log was taken for a sentinel."
  static let compactionRemark = "The logs are compacted."

  /// For leaders, votes and applied commands: a line that was read as one, or the likeliest with the option that reads it.
  var stepSamples: [String] {
    let printFormats = [LogGuess.format.name, LogMapping.statedLinesName]
    guard context.inputs.contains(where: { printFormats.contains($0.format) }) else { return [] }
    let files = context.inputs.map { (name: $0.file, tally: $0.tally) }
    var missing: [String] = []
    let sentences = StepSample.Kind.allCases.compactMap { kind -> String? in
      guard let (file, sample) = StepSample.best(kind, in: files) else {
        missing.append(kind.noun)
        return nil
      }
      let isOfOtherProgram = context.hasOnlyErrors(report) && sample.pattern?.contains("{term}") != true
      return isOfOtherProgram ? nil : sentence(sample, of: kind, at: "\(name(file)):\(sample.line)")
    }
    let absence = "No line was read as \(Numerals.list(missing, "or"))."
    return sentences + (missing.isEmpty || report.events == 0 || report.findsViolation ? [] : [absence])
  }

  private func sentence(_ sample: StepSample, of kind: StepSample.Kind, at place: String) -> String {
    let opening =
      sample.isChecked ? "\(Self.checkedSampleOpening) \(kind.noun): \(place)" : "Not checked: \(place)"
    let room = max(Self.sampleWidth - opening.count - 3, Self.quotationMinimum)
    let text = VisibleText.escaped(Redaction.quotation(sample.text))
    guard let pattern = sample.pattern else { return "\(opening) “\(ClippedText.end(text, limit: room))”" }
    let option = VisibleText.escaped(Redaction.quotation(pattern)).replacing("'", with: "'\\''")
    let hasEntryTerm = pattern.contains("{entryTerm}")
    let condition = hasEntryTerm ? "If its term is the entry's" : "If it shows \(kind.noun)"
    let quotation = "\(opening) “\(ClippedText.end(text, limit: Self.sampleWidth))”."
    switch kind {
    case .vote where !pattern.contains("{term}"): return "\(quotation) It shows no term."
    case .apply where !pattern.contains("{command}") && !hasEntryTerm:
      return "\(quotation) If it shows a command, name its field with --field command=NAME"
    default: return "\(quotation) \(condition), add --line '\(kind.rawValue)=\(option)'"
    }
  }

  /// What the reader of printed states has decided or left out.
  var printedStates: [String] {
    let all = context.inputs.compactMap { input in
      input.tally.printedStates.map { remarks($0, of: name(input.file)) }
    }
    guard let first = all.first else { return [] }
    return first.indices.compactMap { topic in all.lazy.compactMap { $0[topic] }.first }
  }

  static let shifts = [
    1: "The program counts entries from 0, so each index here is 1 higher than its own.",
    -1: "The program's first entry has index 2, so each index here is 1 lower than its own.",
  ]

  private func remarks(_ notes: PrintedStateNotes, of file: String) -> [String?] {
    return [
      notes.rival.map { "\(Self.quoted($0.key)) could be the \($0.meaning) too, so this is a guess." },
      notes.leaderCode.map {
        "Role \($0) is probably leader, judging by the entries and votes. Print roles as words."
      },
      notes.stateMachineKey.map {
        "No role was read: \(Self.quoted($0)) probably holds the state machine. To check elections, print the role too."
      },
      Self.shifts[notes.indexShift],
      notes.termRemark,

      notes.ownSeedKey.map {
        "\(Self.quoted($0)) differs between the servers, so it was not taken for a run."
      },
      notes.localKey.map {
        "The entries' field \(Self.quoted($0)) differs between the servers, and was not compared."
      },
      notes.nextAppliedKey.map {
        "\(Self.quoted($0)) is mostly 1 above the commit index, so it probably names the next entry to apply."
      },
      notes.guessedVotersKey.map {
        "\(Self.quoted($0)) may not list just the voters, so quorums were not checked. If it does, add --field \(Self.argument("voters=\($0)"))"
      },
      notes.otherPlaceholderLine.map {
        "Possibly a wrong term in a snapshot: compaction changes an entry's term at \(file):\($0). To have such terms compared, print lastIncludedIndex and lastIncludedTerm."
      },
      notes.cutLine.map { "\(file):\($0) has no newline and may be cut, so its last value was not read." },
      notes.hasSentinel ? Self.sentinelRemark : nil,
      notes.isCompacted ? Self.compactionRemark : nil,
      notes.isCommitOpen
        ? "The commit index may count from 0 or 1; only what holds for both is reported." : nil,
      notes.lacksEntryTerms
        ? "No term was found in the entries, so Log Matching was not checked." : nil,
      notes.hidesCommands
        ? "The entries' commands were not compared. Print their values, or name their field with --field command=NAME."
        : nil,
      notes.takesShortLogAsWhole ? "No record shows a snapshot, so no log was taken to be compacted." : nil,
      notes.firstOtherLine.map {
        "Not read: \(Numerals.count(notes.otherLineCount, "line")) without a state, such as \(file):\($0)."
      },
    ]
  }
}

extension StepSample.Kind {
  fileprivate var noun: String { self == .apply ? "an applied command" : "a \(rawValue)" }
}

extension PrintedStateNotes {
  /// How the numbers of a report differ from the program's own.
  package var numberingRemarks: [String] { [InputAccount.shifts[indexShift], termRemark].compactMap(\.self) }

  fileprivate var termRemark: String? {
    termShift > 0
      ? "The program's first leader can have term 0, so each term here is 1 higher than its own." : nil
  }
}
