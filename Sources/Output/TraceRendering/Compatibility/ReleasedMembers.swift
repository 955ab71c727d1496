// Members that earlier releases added to the types of other modules.

public import RaftTraceChecker
public import TraceFormat

extension EventKind {
  /// The category under which a diagram counts the event if it omits it.
  public var category: EventCategory { countedAs }
}

extension TraceSymbols {
  package static let guessNotice = InputAccount.guessNotice
}

extension ViolationTarget {
  /// The name that `--only` and `explain` accept: the property, or the requirement that no step met.
  public var name: String {
    switch self {
    case .property(let name, _): name.rawValue
    case .step(let requirement): requirement.rawValue
    }
  }
}
