/// A line that breaks a rule of Raft, provided that its conditions hold when the trace ends.
struct PendingRefutation {
  /// What must also be true, which only later lines or those of other servers can show.
  enum Condition {
    /// The server's acknowledgement reached the leader, and so was on disk before the server restarted.
    case acknowledgementDelivered(Term, LogIndex)
    /// The server's vote reached this candidate.
    case voteDelivered(Term, ServerID)
    /// A vote or an acknowledgement of the server in this term was delivered.
    case consentDelivered(Term)
    /// No leader up to this term can have committed the index.
    case neverCommitted(LogIndex, through: Term)
    /// Responses of this type have lines, although the header does not say so.
    case isRecorded(MessageType, assumesConfiguration: Bool)
    /// The server in this slot has a line for each write.
    case logsEveryWrite(slot: Int)
    /// The trace cannot show it.
    case inDoubt(Needs)

    var awaitsDelivery: Bool {
      switch self {
      case .acknowledgementDelivered, .voteDelivered, .consentDelivered: true
      default: false
      }
    }

    /// Whether the delivery of a vote or an acknowledgement would meet it.
    func isMet(by response: Message, in term: Term) -> Bool {
      let isVote = response.body.type == .requestVoteResponse
      return switch self {
      case .acknowledgementDelivered(term, let index): !isVote && index <= response.body.reachedIndex ?? index
      case .voteDelivered(term, let candidate): isVote && response.destination == .known(candidate)
      case .consentDelivered(term): true
      default: false
      }
    }
  }

  /// A backing that is no quorum by the lines so far; the finding is void if other lines make it one.
  struct Shortfall {
    let backing: Backing
    let slot: Int
    let dialect: SourceDialect
    /// The end of a log that may hold a configuration which the server has not reported.
    var lastLog: LogPosition?
    /// The followers whose replies may have reported the entry, which only their own lines can show.
    var possibleSupporters: [ServerID] = []
    /// Whether the server may report the configuration that it used after the line.
    var awaitsReports = true
    /// Whether the finding only assumes that its server is no sole voter, who leads and commits without messages.
    var rulesOutSolitude = false
    /// Whether the configuration may have changed in a gap.
    var followsGap = false
  }

  var refutation: Finding
  /// The same fault in the terms of the property that repeats the rule.
  var contradiction: Finding?
  /// Whether it rests on the state at its own line; such a finding explains the line better than one from bounds.
  var isDirect: Bool
  /// Whether it counts a quorum among declared voters, which a later line may contradict.
  var countsDeclaredVoters = false
  var input = 0
  var shortfall: Shortfall?
  var condition: Condition?
  /// The dialect parameter that accepts the line if it is harmless.
  var dialectParameter: String?

  init(refutation: Finding, isDirect: Bool = false) {
    self.refutation = refutation
    self.isDirect = isDirect
    dialectParameter = refutation.rule?.dialectParameter
  }

  /// Says in which term the server takes the step, if a cited line shows it.
  func taken(in term: Term?) -> PendingRefutation {
    var finding = self
    if let term { finding.refutation = refutation.taken(by: refutation.server, in: term) }
    return finding
  }

  /// Adds the message on which the server probably acted.
  func triggered(by message: Witness?) -> PendingRefutation {
    var finding = self
    finding.refutation.add(trigger: message)
    return finding
  }

  /// Where lines may be missing, a delivery may be that of a later response.
  var withoutDelivery: PendingRefutation {
    condition?.awaitsDelivery == true ? provided(.inDoubt(.delivery)) : self
  }

  func provided(_ condition: Condition?) -> PendingRefutation {
    var finding = self
    finding.condition = condition
    return finding
  }

  /// Reports the finding to the property that repeats its rule too.
  ///
  /// - Parameter term: that of the step, if the values do not have it.
  func violating(_ values: Values, in term: Term? = nil) -> PendingRefutation {
    let violation = Finding(values, in: refutation.group, [], blaming: refutation.position)
    var finding = self
    finding.contradiction = term.map { violation.taken(by: refutation.server, in: $0) } ?? violation
    return finding
  }
}

extension PendingRefutation: SampledFinding {
  var sort: FindingSort {
    let traits = "\(condition != nil && shortfall == nil) \(contradiction != nil) \(input)"
    return FindingSort(
      rules: [refutation.name, traits], group: refutation.group,
      servers: [refutation.server] + refutation.values.distinctServers)
  }

  var unlistedCount: Int {
    get { refutation.unlistedCount }
    set { refutation.unlistedCount = newValue }
  }
}
