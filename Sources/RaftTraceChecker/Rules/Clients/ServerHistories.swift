/// Checks the operations of clients in the lines of servers that have no common order.
///
/// Only the operations at one server are in a known order. For that server, every other write may take effect at any moment.
struct ServerHistories {
  /// Lines that are in order.
  private struct Place: Hashable {
    let server: ServerID
    let file: FileID

    init(_ event: TraceEvent) {
      server = event.server
      file = event.position.file
    }
  }

  /// A request in any file.
  private struct Request: Hashable {
    let group: GroupID
    let client: NameID?
    let number: UInt64?

    init(_ event: TraceEvent) {
      group = event.group
      client = event.kind.operation?.client
      number = event.kind.operation?.request
    }
  }

  private static let eventMaximum = 1 << 17

  private var events: [TraceEvent] = []
  /// Whether an operation is missing, which could explain any result.
  private var isPartial = false
  /// The first operation for which there is no room.
  private var unjudged: UnjudgedLine?
  private(set) var unusedEvidence: [UnusedEvidence] = []

  /// Takes in a call or a return that belongs to no ordered history.
  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, followsGap: Bool) {
    guard dialect.showsEveryOperation else {
      isPartial = true
      return unusedEvidence.note(.undeclaredOperations, at: event)
    }
    // In an ordered source, this is a repeated request.
    guard !dialect.isOrdered else { return }
    if !isPartial, events.count == Self.eventMaximum {
      unjudged = UnjudgedLine(subject: .operation, position: event.position)
    }
    isPartial = isPartial || followsGap || unjudged != nil
    if isPartial || events.first.map({ Place($0) != Place(event) }) == true {
      unusedEvidence.note(.unorderedOperations, at: event)
    }
    if !isPartial { events.append(event) }
  }

  /// Adds what each server's order proves to the findings of the properties about clients.
  ///
  /// - Returns: a line that is wrong only if the file's order is that of all servers.
  func add(to findings: inout [Findings], _ names: ServerNames) -> SourcePosition? {
    if let unjudged {
      for i in findings.indices where findings[i].property.isAboutClients {
        findings[i].leaveUnjudged(unjudged)
      }
    }
    guard !events.isEmpty, !isPartial else { return nil }
    let kinds = findings.map(\.property).filter(\.isAboutClients)
    let places = events.map { Place($0) }.uniqued
    let isOneFile = places.allSatisfy { $0.file == places[0].file }
    let asWritten = isOneFile ? check(events, kinds, names) : []
    let suspect = asWritten.lazy.flatMap(\.violations).first
    var found = asWritten
    if places.count > 1 {
      let mayViolate = !isOneFile || suspect != nil
      found = mayViolate ? places.flatMap { check(history(at: $0), kinds, names) } : []
      found.removeAll { $0.violationCount == 0 }
    }
    for i in findings.indices where findings[i].property.isAboutClients {
      for part in found where part.property == findings[i].property { findings[i].add(part) }
      guard places.count > 1, findings[i].violationCount == 0 else { continue }
      findings[i].retract(findings[i].facts, forWantOf: "the order of operations at different servers")
    }
    return found.isEmpty ? suspect?.witnesses.last?.position : nil
  }

  /// The operations at one place, after the calls of all other writes, which never return.
  private func history(at place: Place) -> [TraceEvent] {
    let foreign = Set(events.filter { Place($0) != place }.map { Request($0) })
    let writes = events.filter { event in
      guard case .clientCalled(let operation) = event.kind else { return false }
      return operation.action != .known(.read) && foreign.contains(Request(event))
    }
    return writes + events.filter { !foreign.contains(Request($0)) }
  }

  private func check(_ history: [TraceEvent], _ kinds: [PropertyKind], _ names: ServerNames) -> [Findings] {
    var properties = PropertySet(kinds)
    var requests = SeenRequests()
    for event in history where requests.isNew(event) {
      EventContext.ofClient(in: event.group, dialect: SourceDialect(), symbols: names.symbols) {
        properties.considerClients(event, $0, followsGap: false)
      }
    }
    return properties.finish(names)
  }
}
