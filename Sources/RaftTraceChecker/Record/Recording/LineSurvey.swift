/// Finds the lines which show that an input is not the whole record of one run.
struct LineSurvey {
  private(set) var lineCount = 0
  private var killedInstances = KilledInstances()
  private var separateRuns = SeparateRuns()
  private(set) var guessedFiles: Set<FileID> = []
  /// For each file that does not grant `oneRun`, whether all its lines declare it.
  private var declaresOneRun: [FileID: Bool] = [:]
  private var showsLeader = false
  private var isExcerpt = false
  private var firstAssignedState: SourcePosition?
  /// The first line of a program's own trace that appends an entry at index 0.
  private var entryZero: [GroupID: SourcePosition] = [:]

  /// Takes in any line.
  mutating func consider(_ line: SourceLine) {
    lineCount += 1
    if line.dialect.isExcerpt { isExcerpt = true }
    if line.dialect.isGuess { guessedFiles.insert(line.event.position.file) }
    if !line.dialect.needs.grants(.oneRun), declaresOneRun[line.event.position.file] != false {
      declaresOneRun[line.event.position.file] = line.dialect.declaresOneRun
    }
    if !showsLeader { line.event.forEachLeadership { _ in showsLeader = true } }
  }

  /// The files that may have the lines of more than one run.
  func filesOfSeveralRuns(given recording: Recording) -> Set<FileID> {
    Set(declaresOneRun.filter { !$0.value || recording.hasServerLogs }.keys)
  }

  /// Takes in a line again that shows what a server did.
  mutating func consider(change line: SourceLine, slot: Int) {
    if !line.dialect.needs.grants(.oneProcess) {
      killedInstances.consider(line.event, slot: slot, dialect: line.dialect)
    }
    if line.event.appendsEntryZero, !line.dialect.needs.grants(.firstIndex) {
      entryZero[line.event.group] = entryZero[line.event.group] ?? line.event.position
    }
    separateRuns.consider(line.event, slot: slot, dialect: line.dialect)
  }

  /// Takes in a line again that stands for several steps.
  mutating func consider(summary line: SourceLine) {
    let isFromRecorder = line.dialect.isComplete && !line.dialect.isExcerpt
    guard isFromRecorder else { return isExcerpt = true }
    firstAssignedState = firstAssignedState ?? line.event.position
  }

  /// Sets aside the findings that those lines would explain.
  func object(in ruling: inout Ruling, outdatedTerms: OutdatedTerms) {
    ruling.object(toCountingFromZeroAt: entryZero)
    ruling.object(by: outdatedTerms)
    ruling.object(by: killedInstances.found)
    if let files = separateRuns.files(ruling.symbols) { ruling.object(toComparing: files) }
  }

  func describe(in report: inout CheckReport) {
    report.showsLeader = showsLeader
    report.isExcerpt = isExcerpt
    report.firstAssignedState = firstAssignedState
  }
}

extension TraceEvent {
  /// A placeholder at index 0 has term 0.
  fileprivate var appendsEntryZero: Bool {
    guard case .entriesAppended(let batch) = kind, let first = batch.entries.first else { return false }
    return first.index == .zero && first.term.value.isKnownAbove(.zero)
  }
}
