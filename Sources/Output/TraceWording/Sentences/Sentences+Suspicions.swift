package import RaftTraceChecker
import TraceFormat

/// Sentences for suspected but unproven violations, which JSON reports list under their own keys.
extension Sentences {
  /// The lines that suggest that a new leader lacks earlier writes, each with its sentence.
  package func lines(of loss: AbandonedEntries) -> [(position: SourcePosition, says: String)] {
    let writes = loss.acknowledged.map {
      [($0.at, "\(Numerals.count($0.count, "write")) acknowledged before term \(loss.term)")]
    }
    return (writes ?? []) + [
      (
        loss.held.at,
        "\(name(loss.holder)) had entries up to index \(loss.held.index) (term \(loss.elected.end.term))"
      ),
      (
        loss.elected.at.position,
        "\(name(loss.leader)) was elected in term \(loss.term) with entries only up to index \(loss.elected.end.index)"
      ),
    ]
  }

  /// Names the servers that may have led the same term.
  package func sentence(_ rivals: PossibleRivals) -> String {
    let group = symbols.groups.count > 1 ? " in group \(name(rivals.group))" : ""
    return "\(names(rivals.claims.map(\.leader))) may each have been leader in term \(rivals.term)\(group)"
  }
}
