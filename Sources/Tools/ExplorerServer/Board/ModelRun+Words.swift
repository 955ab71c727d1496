import TraceRendering

/// The steps of a run in words.
extension ModelRun {
  /// What happens in a step, counted from 1.
  func sentence(ofStep number: Int) -> String {
    let step = steps[number - 1]
    return step.change.map(faults(after: number - 1).sentence)
      ?? step.action.map { model.sentence($0, in: state(after: number - 1)) } ?? ""
  }

  func account(ofStep number: Int) -> StepAccount {
    let before = state(after: number - 1)
    let step = steps[number - 1]
    let faults = faults(after: number - 1)
    let reason =
      step.change.map(faults.reason)
      ?? step.action.flatMap { model.reason(for: $0, from: before, to: step.after, faults) }
    return StepAccount(effects: effects(ofStep: number), reason: reason)
  }

  /// One sentence for each server whose state differs from that after an earlier step.
  func changes(since position: Int) -> [String] {
    zip(model.servers(in: lastState), model.servers(in: state(after: position))).compactMap { new, old in
      let phrases = new.changes(since: old)
      return phrases.isEmpty ? nil : "\(new.name) \(Numerals.list(phrases, "and"))"
    }
  }

  /// One sentence for each server that a step changes or that sends a message.
  func effects(ofStep number: Int) -> [String] {
    let before = state(after: number - 1)
    let step = steps[number - 1]
    let messages = step.action.map { model.messages(sentBy: $0, from: before, to: step.after) } ?? []
    let old = model.servers(in: before)
    let new = model.servers(in: step.after)
    // A caller is named before the server that it calls.
    let first = messages.first?.server ?? 0
    return ([first] + new.indices.filter { $0 != first }).compactMap { i in
      let phrases = new[i].changes(since: old[i]) + messages.filter { $0.server == i }.map(\.phrase)
      return phrases.isEmpty ? nil : "\(new[i].name) \(Numerals.list(phrases, "and"))"
    }
  }

  /// Two facts that explain a violation for which the trace checker has no proof.
  ///
  /// The first had been true since an earlier step, and the second is what the violating step did.
  func facts(of property: String, at number: Int) -> [Board.Fact] {
    let before = state(after: number - 1)
    let step = steps[number - 1]
    let old = model.servers(in: before)
    let new = model.servers(in: step.after)
    let sentence = sentence(ofStep: number)
    let changed: Int? = old.indices.first { old[$0] != new[$0] }
    let named: Int? = old.firstIndex { sentence.hasPrefix($0.name) }
    let i = changed ?? named ?? 0
    if InvariantStatus.aboutCommittedEntries.contains(property),
      let commit = commit(lackedBy: new[i], before: number)
    {
      return [commit, Board.Fact(step: number, text: new[i].sentence)]
    }
    let premise = old[i].sentence(about: property)
    var since = number - 1
    while since > 0, model.servers(in: state(after: since - 1))[i].sentence(about: property) == premise {
      since -= 1
    }
    let effects = effects(ofStep: number).joined(separator: "; ")
    return [
      Board.Fact(step: since, text: premise),
      Board.Fact(step: number, text: effects.isEmpty ? sentence : "\(sentence): \(effects)"),
    ]
  }

  /// The first step before step `number` that committed an entry which `server` lacks; nil if there is none.
  private func commit(lackedBy server: ServerSummary, before number: Int) -> Board.Fact? {
    for step in 1..<number {
      for other in model.servers(in: state(after: step)) {
        for index in stride(from: server.snapshotIndex + 1, through: other.commitIndex, by: 1) {
          guard let entry = other.entry(at: index), entry != server.entry(at: index) else { continue }
          return Board.Fact(step: step, text: "\(other.name) commits entry \(index) (term \(entry.term))")
        }
      }
    }
    return nil
  }
}
