/// A type that judges or follows a `ReplayedStep`; it holds nothing else, and is made where it is called.
protocol StepReader {
  var step: ReplayedStep { get }
}

extension StepReader {
  /// It lacks the fields of a message that would mislead.
  @inline(__always) var event: TraceEvent { step.event }
  /// The state that the event's line shows.
  @inline(__always) var state: Observation { step.event.observation }
  @inline(__always) var dialect: SourceDialect { step.dialect }
  /// What the event's source says about each need.
  @inline(__always) var needs: SourceNeeds { step.needs }
  @inline(__always) var kinds: ShownKinds { step.kinds }
  @inline(__always) var symbols: TraceSymbols { step.symbols }
  @inline(__always) var slot: Int { step.slot }
  @inline(__always) var input: Int { step.input }
  /// The implied state before the line.
  @inline(__always) var prior: TrackedState { step.prior }
  /// Whether an earlier event of the server comes from the same line, so that nothing happened between the two.
  @inline(__always) var isContinued: Bool { step.isContinued }
  /// Whether the rules about states judge how the line's values follow from the earlier ones.
  @inline(__always) var isState: Bool { step.isState }
  @inline(__always) var isCorrected: Bool { step.isCorrected }
  @inline(__always) var isComplete: Bool { dialect.isComplete }
  @inline(__always) var isAfter: Bool { state.moment == .after }
  @inline(__always) var storesAtOnce: Bool { dialect.durability == .atOnce }

  /// Whether the log, the commit index and the last applied entry follow each step, as they do not across a summary.
  @inline(__always) var followsEachStep: Bool { isComplete && event.summarizes == nil }

  /// Whether the line's state precedes any vote that its event gives.
  @inline(__always) var showsEarlierState: Bool { !isAfter || event.isStart }

  /// Whether every message that a server receives has a line before its effects.
  @inline(__always) var showsEveryCause: Bool {
    isComplete && dialect.showsMessages && !has(.untracedMessages)
  }

  /// Whether a message without a line was neither sent nor received.
  @inline(__always) var declaresEveryMessage: Bool {
    dialect.showsMessages && (isComplete || dialect.coverage == .whole)
  }

  @inline(__always) var messagesGiveBounds: Bool {
    !needs.denies(.oneCluster) && dialect.divergences.isDisjoint(with: ReplayedStep.unsupported)
  }

  /// Whether a response binds its sender; that needs no other message to have a line.
  @inline(__always) var keepsPromises: Bool { messagesGiveBounds && needs.grants(.exactMessages) }

  /// Whether a server may drop its uncommitted entries at an election or a step-down.
  @inline(__always) var rollsBack: Bool { has(.rollsBackAtElection) || has(.rollsBackAtStepDown) }

  /// The place of the line, if the order of its input can be trusted.
  var moment: Moment? { dialect.isOrdered ? Moment(input: input, count: step.lineCount) : nil }

  /// The event's message as its line has it.
  var writtenMessage: Message? { isCorrected ? step.uncorrectedMessage : event.message }

  /// The message of the line, as it was sent.
  var sentStatement: Statement { writtenMessage.map { .sent($0) } ?? .stopped }

  @inline(__always) func has(_ divergence: Divergence) -> Bool { dialect.divergences.contains(divergence) }

  func areOne(_ a: ServerID, _ b: ServerID) -> Bool { a == b || symbols.canonical(a) == symbols.canonical(b) }
}

/// The state, from what belongs to the event alone to what belongs to the whole run.
extension StepReader {
  /// Counts the tests of the rules, and keeps what they find.
  @inline(__always) var recorder: Recorder { Recorder(step: step) }
  /// What the rules remember of the event's server until it restarts, and beyond that.
  @inline(__always) var process: ReplayedProcess { step.run.processes[step.slot] }
  @inline(__always) var lasting: ReplayedServer { step.run.servers[step.slot] }
  /// What the servers of its group share.
  @inline(__always) var shared: ReplayedGroup { step.run.groups[step.groupNumber] }

  /// What the server's lines have shown before the event.
  var carried: CarriedState {
    @inline(__always) _read { yield step.carried }
  }

  /// The term, role, vote and configuration that a correct server would have.
  var implied: TrackedState {
    @inline(__always) _read { yield lasting.implied }
    @inline(__always) nonmutating _modify { yield &lasting.implied }
  }

  /// The requests that the event may answer; empty if they are unknown.
  var answered: [OpenRequest] {
    @inline(__always) _read { yield step.answered }
    @inline(__always) nonmutating _modify { yield &step.answered }
  }

  var group: GroupTerms {
    @inline(__always) _read { yield shared.record }
    @inline(__always) nonmutating _modify { yield &shared.record }
  }

  var quorumRecord: QuorumRecord {
    @inline(__always) _read { yield step.run.quorums }
    @inline(__always) nonmutating _modify { yield &step.run.quorums }
  }

  var outdatedTerms: OutdatedTerms {
    @inline(__always) _read { yield step.run.outdatedTerms }
    @inline(__always) nonmutating _modify { yield &step.run.outdatedTerms }
  }

  var sentMessages: SentMessages {
    @inline(__always) _read { yield step.run.sent }
    @inline(__always) nonmutating _modify { yield &step.run.sent }
  }

  var findings: ReplayFindings {
    @inline(__always) _read { yield step.run.findings }
    @inline(__always) nonmutating _modify { yield &step.run.findings }
  }
}
