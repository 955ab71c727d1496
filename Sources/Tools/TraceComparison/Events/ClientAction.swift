import TraceEvents

/// What a client requests, as the native format's `action` says it; an operation keeps that in two properties.
enum ClientAction: UInt8, WordCodable {
  case read, write, compareAndSwap, append
}

extension ClientOperation {
  var requested: Observed<ClientAction> {
    get {
      if isAppend { return .known(.append) }
      return action.map { action in
        switch action {
        case .read: .read
        case .write: .write
        case .compareAndSwap: .compareAndSwap
        }
      }
    }
    set {
      isAppend = newValue == .known(.append)
      action =
        switch newValue.value {
        case .read?: .known(.read)
        case .write?: .known(.write)
        case .compareAndSwap?: .known(.compareAndSwap)
        case .append?, nil: .unknown
        }
    }
  }
}
