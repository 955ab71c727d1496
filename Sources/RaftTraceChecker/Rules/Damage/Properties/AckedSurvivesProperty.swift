extension PropertyKind {
  public static let ackedSurvives = PropertyKind(
    name: "AckedSurvives", checkedBy: AckedSurvivesProperty.self,
    sentence: "a write that was acknowledged to a client is never lost",
    reference: "Raft §8; dissertation §6.3",
    why: """
      An acknowledgement promises that a write is committed and will be in the log of every later leader. If a later \
      write or a later leader's entry gets the log index of an acknowledged write, the acknowledged write was lost.
      """,
    needs: ["a client response with the log index of its write"], isAboutClients: true)
}

/// A write that was acknowledged to a client keeps its place in the log.
///
/// Raft §8; dissertation §6.3 · Vanlightly: LeaderHasAllAckedValues.
///
/// Checked if responses give the index, revision or sequence number of the write. A write that is called after another was
/// acknowledged must get a higher index; otherwise the log that it went into lacked the first write.
///
/// Equal indices count only for different writes, because a retry may return the index of the original. Each history is checked
/// in its own order.
struct AckedSurvivesProperty: FactProperty {
  private struct Log: Hashable {
    var file: FileID
    var group: GroupID
  }

  private struct Acknowledged {
    var index: LogIndex
    var operation: ClientOperation
    var position: SourcePosition

    /// Whether this write went into a log that lacked an earlier one.
    func replaces(_ earlier: Acknowledged) -> Bool {
      let mayBeRetry =
        operation.key.agrees(with: earlier.operation.key)
        && operation.value.agrees(with: earlier.operation.value)
      return index < earlier.index || index == earlier.index && !mayBeRetry
    }
  }

  /// The highest index that was acknowledged so far, by log.
  private var highest: [Log: Acknowledged] = [:]
  /// What was acknowledged before a call that has not returned yet.
  private var before: [ClientRequest: Acknowledged] = [:]

  /// The entries of a later leader begin after every write that an earlier one has acknowledged.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    var highest: Cited<ClientOperation>?
    for branch in tree.branches where !findings.hasViolation(in: tree.group) {
      let index = highest?.value.index.value ?? .zero
      if let answer = highest, let first = branch.lowest {
        findings.tested()
        let violation = Finding(
          property: .ackedSurvives, group: tree.group,
          values: .acknowledgedWriteOverwritten(answer.server, index, by: branch.term),
          witnesses: [answer.witness(.clientAnswered(answer.value)), first.witness])
        if first.entry.index <= index { findings.violate(violation) }
      }
      if tree.answers[branch.term]?.value.index.value ?? .zero > index { highest = tree.answers[branch.term] }
    }
  }

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    let log = Log(file: event.position.file, group: event.group)
    switch event.kind {
    case .clientCalled(let operation) where operation.action == .known(.write):
      before[ClientRequest(operation, in: event)] = highest[log]
    case .clientReturned(let operation) where operation.action == .known(.write):
      let earlier = before.removeValue(forKey: ClientRequest(operation, in: event))
      guard operation.outcome == .known(.succeeded), let index = operation.index.value else { return }
      let now = Acknowledged(index: index, operation: operation, position: event.position)
      if earlier != nil { findings.tested() }
      if let earlier, now.replaces(earlier) {
        let first = Witness(
          position: earlier.position, server: event.server, statement: .clientAnswered(earlier.operation))
        findings.violate(
          .acknowledgedWriteLost(earlier.index, earlier.operation.key.value, laterIndex: index), at: event,
          witnesses: [first, event.witness(.clientAnswered(operation))])
        // Compare later writes with the current log, so that each loss is reported once.
        highest[log] = now
        before = before.filter { $0.key.file != log.file }
      } else if index > highest[log]?.index ?? .zero {
        highest[log] = now
      }
    default: return
    }
  }
}
