import LoggedErrors
import TraceCore

/// How a connection to a peer failed, by the words of the operating system or the runtime.
package enum LinkSymptom {
  /// The peer's side closed it, as an operating system does when a process ends.
  case closed
  /// The peer's host is up, and nothing listens at the address.
  case refused
  /// Nothing came back, which does not distinguish a dead host from a partition or a pause.
  case silent
  /// An error with a cause of its own, such as a certificate.
  case other
  /// The line has no error, or the server closed the connection itself.
  case unknown

  package init(error: String) {
    // The table's phrases include the colon that precedes an error in a line.
    switch CauseTable.builtIn.match(": \(error)".utf8)?.cause.effect {
    case .harmless?: self = .unknown
    case .refused?: self = .refused
    case .silent?: self = .silent
    case .closed?: self = .closed
    case .cuts?: self = .other
    default:
      self =
        ["timeout", "timed out", "deadline"].contains(where: error.lowercased().contains) ? .silent : .other
    }
  }
}

/// Remembers the symptom of each error, because a log repeats its errors and classifying one searches all causes.
struct LinkSymptoms {
  private var known: [NameID: LinkSymptom] = [:]

  mutating func symptom(of error: NameID, _ symbols: TraceSymbols) -> LinkSymptom {
    if let symptom = known[error] { return symptom }
    let symptom = LinkSymptom(error: symbols[error])
    known[error] = symptom
    return symptom
  }
}
