extension TraceEvent {
  /// This line as a witness of a statement about its own server.
  package func witness(_ statement: Statement) -> Witness {
    Witness(position: position, server: server, statement: statement)
  }

  /// This line as a witness of its server's term, which at a start is part of the recovered state.
  package func witness(ofTerm term: Term) -> Witness { isStart ? startWitness : witness(.inTerm(term)) }

  /// This line as a witness that an index is committed.
  package func witness(ofCommit index: LogIndex) -> Witness {
    witness(.committed(index, entryTerm: .unknown))
  }

  /// This line as a witness of the state that its server recovered.
  package var startWitness: Witness { witness(.started(Recovered(observation))) }

  /// This line as a witness of where its server's log ends.
  package var logEndWitness: Witness { witness(.logEnd(observation.logEnd)) }
}
