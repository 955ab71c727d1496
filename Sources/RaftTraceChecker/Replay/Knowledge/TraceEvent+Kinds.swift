extension TraceEvent {
  var isRoleChange: Bool { kind.name == .roleChanged }
  var isReceipt: Bool { kind.name == .messageReceived }

  /// Whether the event changes no term, vote, role or log entry, and so can happen while a message is being handled.
  var isBackground: Bool {
    switch kind {
    case .persisted, .observed, .applied, .snapshotTaken: true
    default: changesNoServer
    }
  }

  var changesNoServer: Bool {
    switch kind {
    case .serverNamed, .clientCalled, .clientReturned, .leaseHeld, .reported, .messageDropped,
      .messageDuplicated:
      true
    default: false
    }
  }
}
