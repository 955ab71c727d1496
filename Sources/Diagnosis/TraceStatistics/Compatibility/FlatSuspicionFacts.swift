import TraceCore

extension RivalClaims: FlatFact {
  var flat: Finding {
    Finding(kind: .possibleRivals, others: leaders, term: term)
  }
}

extension PossibleSecondVote: FlatFact {
  var flat: Finding {
    Finding(kind: .troubled, trouble: .secondVote)
  }
}

extension Contradiction: FlatFact {
  var flat: Finding {
    Finding(
      kind: isBetweenLeaders ? .possibleRivals : .troubled,
      others: isBetweenLeaders ? [firstServer, secondServer] : [], term: term,
      trouble: subject == nil ? nil : .secondVote, contradiction: witnesses)
  }
}

extension UnloggedStep: FlatFact {
  var flat: Finding {
    Finding(kind: .troubled, trouble: .linesDropped, missingStep: step, statement: shown)
  }
}

extension AssumedRestart: FlatFact {
  var flat: Finding {
    Finding(kind: .restartAssumed)
  }
}

extension TestFailure: FlatFact {
  var flat: Finding {
    Finding(kind: .troubled, failedTest: test)
  }
}
