extension WarningKind {
  /// A peer's address is wrong.
  public static let wrongAddress = WarningKind(
    name: "WrongAddress", category: .noLeader,
    summary: "a peer's address is wrong",
    meaning: "A server's messages to a peer come back to itself, or a peer has a loopback address.",
    causes:
      "Usually a server advertises 127.0.0.1 or the address of another server, or two servers have one ID.",
    remedy: "Give each server a unique ID and an advertised address that its peers can reach.",
    rule: { [any Fact](joining: $0.all(SelfRejection.self), $0.all(LoopbackAddress.self)) })
}
