/// The properties of a catalogue with their findings; a copy continues independently.
struct PropertySet {
  private final class Storage {
    let checks: [Check]
    /// Parts of `checks`, which keeps them alive.
    ///
    /// They are unmanaged to avoid a retain for each property and event.
    let ofServers: [Unmanaged<Check>]
    let ofClients: [Unmanaged<Check>]

    init(_ checks: [Check]) {
      self.checks = checks
      ofServers = checks.filter { !$0.kind.isAboutClients && $0.kind.checker != nil }.map {
        .passUnretained($0)
      }
      ofClients = checks.filter(\.kind.isAboutClients).map { .passUnretained($0) }
    }
  }

  private var storage: Storage

  init(_ catalogue: [PropertyKind]) {
    func check<Property: FactProperty>(_: Property.Type, _ kind: PropertyKind) -> Check {
      Checked(Property(), Findings(of: kind))
    }
    storage = Storage(
      catalogue.map { kind -> Check in
        if let checker = kind.checker { check(checker, kind) } else { Check(Findings(of: kind)) }
      })
  }

  /// Stops sharing the checks with a copy of this set.
  private mutating func makeUnique() {
    if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.checks.map { $0.copy() }) }
  }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    makeUnique()
    for check in storage.ofServers { check._withUnsafeGuaranteedRef { $0.consider(event, context) } }
  }

  /// Passes a client's call or return to the properties about clients.
  mutating func considerClients(_ event: TraceEvent, _ context: EventContext, followsGap: Bool) {
    makeUnique()
    for check in storage.ofClients {
      check._withUnsafeGuaranteedRef {
        $0.prepare(followsGap: followsGap)
        $0.consider(event, context)
      }
    }
  }

  /// Whether a violation was found whose report prints the payloads of entries or states.
  var hasViolationWithPayloads: Bool {
    storage.checks.contains { $0.findings.violationCount > 0 && $0.kind.quotesPayloads }
  }

  /// Lets each property judge a tree.
  ///
  /// - Parameter findings: one for each property, as `finish` returns them.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout [Findings]) {
    for (i, check) in storage.checks.enumerated() {
      findings[i].assuming(tree.habits.premises) { check.judge(tree, names, &$0) }
    }
  }

  /// Ends every property, in the order of the catalogue.
  mutating func finish(_ names: ServerNames) -> [Findings] {
    makeUnique()
    return storage.checks.map { check in
      check.finish(names)
      return check.findings
    }
  }
}

/// The findings of a property of any type; `Checked` adds the property.
///
/// An existential would test at each event whether its box is shared. The set tests once for all properties.
private class Check {
  final var findings: Findings
  final var kind: PropertyKind { findings.property }

  init(_ findings: Findings) { self.findings = findings }

  func copy() -> Check { Check(findings) }
  func prepare(followsGap: Bool) {}
  func consider(_ event: TraceEvent, _ context: EventContext) {}
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {}
  func finish(_ names: ServerNames) {}
}

private final class Checked<Property: FactProperty>: Check {
  private var property: Property

  init(_ property: Property, _ findings: Findings) {
    self.property = property
    super.init(findings)
  }

  override func copy() -> Check { Checked(property, findings) }
  override func prepare(followsGap: Bool) { property.prepare(followsGap: followsGap) }
  override func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    property.judge(tree, names, &findings)
  }
  override func finish(_ names: ServerNames) { property.finish(names, &findings) }

  override func consider(_ event: TraceEvent, _ context: EventContext) {
    property.consider(event, context, &findings)
  }
}
