import TraceCore

/// Keeps the key steps of a trace in bounded memory.
///
/// Of a term's replication it keeps the beginning and the end, because that is where logs come to differ.
struct KeyStepRecorder {
  private static let maximum = 8_192
  private static let replicationMaximum = 96
  /// A store of many groups has more servers than this, and only the first are followed.
  private static let slotMaximum = 256

  private var servers = SlotArray(ServerKeySteps())
  /// Each server's replication since its last other key step.
  private var replication = SlotArray<[KeyStep]>([])
  private var progress = SlotArray(KeyStep.Progress())
  private var kept: [KeyStep] = []
  private var ordinal = 0

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    let slot = context.slot
    guard slot < Self.slotMaximum else { return }
    servers[slot].follow(event, context)
    for offset in servers[slot].found.indices where !event.isUnseen {
      add(servers[slot].found[offset], at: event, slot: slot)
    }
  }

  private mutating func add(_ found: ServerKeySteps.Found, at event: TraceEvent, slot: Int) {
    let group = Int(event.group.rawValue)
    switch found.kind {
    case .committed(let index): progress[group].commitIndex = max(progress[group].commitIndex, index)
    case .elected, .led: progress[group].elections += 1
    default: break
    }
    ordinal += 1
    let keyStep = KeyStep(
      kind: found.kind, group: event.group, server: event.server, position: event.position, term: found.term,
      ordinal: ordinal, progress: progress[group])
    switch found.kind {
    case .created, .acknowledged, .committed, .rejected:
      if replication[slot].last?.term != found.term { keepReplication(of: slot) }
      replication[slot].append(keyStep)
      Self.thin(&replication[slot], to: Self.replicationMaximum)
    default:
      keepReplication(of: slot)
      kept.append(keyStep)
    }
    Self.thin(&kept, to: Self.maximum)
  }

  private mutating func keepReplication(of slot: Int) {
    kept += replication[slot]
    replication[slot].removeAll(keepingCapacity: true)
  }

  /// Removes the middle third of a full list.
  private static func thin(_ list: inout [KeyStep], to maximum: Int) {
    if list.count >= maximum { list.removeSubrange(maximum / 3..<2 * maximum / 3) }
  }

  func finish() -> KeySteps {
    var all = kept
    for slot in 0..<Self.slotMaximum { all += replication[slot] }
    return KeySteps(all: all)
  }
}
