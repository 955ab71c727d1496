extension MessageFlow: FlatFact {
  var flat: Finding {
    Finding(
      kind: arrived == nil ? .reachUnknown : arrived == 0 ? .neverArrives : .reaches, others: [destination],
      count: arrived ?? 0, total: sent)
  }
}

extension Isolation: FlatFact {
  var flat: Finding {
    Finding(kind: .isolated, others: asked, count: attempts, duration: duration)
  }
}

extension SelfRejection: FlatFact {
  var flat: Finding {
    Finding(kind: .refusesItself, count: count)
  }
}

extension SilentLeader: FlatFact {
  var flat: Finding {
    Finding(kind: .silentToAll, term: term, count: messages, duration: duration)
  }
}

extension ProblemWithAllPeers: FlatFact {
  var flat: Finding {
    Finding(kind: .troubledWithAll, others: peers, count: count, trouble: trouble)
  }
}
