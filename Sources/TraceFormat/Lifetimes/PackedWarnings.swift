/// The warnings of one batch that show no state, in about 25 bytes each, while the batch waits for its lifetimes.
///
/// A log of several days may have thousands of them for each step of Raft.
struct PackedWarnings {
  /// For each warning, its numbers in LEB128.
  private var bytes: [UInt8] = []
  /// The first warning, which supplies the values that all have in common.
  private var first: [TraceEvent] = []

  var byteCount: Int { bytes.count + first.count * MemoryLayout<TraceEvent>.stride }

  /// Removes the warnings from a batch.
  ///
  /// - Parameter spans: the number of each event's span.
  init(from events: inout [TraceEvent], _ spans: inout [Int32]) {
    guard spans.count == events.count else { return }
    let kept = events.indices.filter { !pack(events[$0], at: $0, span: spans[$0]) }
    if kept.count < events.count {
      events = kept.map { events[$0] }
      spans = kept.map { spans[$0] }
    }
  }

  private mutating func pack(_ event: TraceEvent, at place: Int, span: Int32) -> Bool {
    guard case .reported(let report) = event.kind, event.observation.isEmpty, span >= 0
    else { return false }
    if first.isEmpty { first = [event] }
    let start = bytes.count
    append(place)
    append(span)
    var offset = bytes.count
    append(event.group.rawValue)
    append(event.server.rawValue)
    append(event.position.line ^ first[0].position.line)
    append(event.time.value.map { $0.nanoseconds ^ origin })
    append(event.position.caller?.rawValue)
    let context = event.position.context.numbers
    append(context.first)
    append(context.last)
    append(report.topic.rawValue)
    append(report.peer.value?.rawValue)
    append(report.duration.value)
    append(report.count.value)
    append(report.index.value?.rawValue)
    append(report.detail.value?.rawValue)
    if warning(at: &offset) == event { return true }
    bytes.removeSubrange(start...)
    return false
  }

  private func warning(at offset: inout Int) -> TraceEvent {
    var event = first[0]
    event.group = GroupID(number(at: &offset) ?? 0)
    event.server = ServerID(number(at: &offset) ?? 0)
    event.position.line ^= number(at: &offset) ?? 0
    event.time = Observed(number(at: &offset).map { (bits: Int64) in WallTime(nanoseconds: bits ^ origin) })
    if event.position.time != nil { event.position.time = event.time.value }
    event.position.caller = number(at: &offset).map { NameID($0) }
    event.position.context = ContextLines()
    for _ in 0..<2 { event.position.context.add(number(at: &offset) ?? UInt32(0)) }
    var report = Diagnostic(Diagnostic.Topic(rawValue: number(at: &offset) ?? 0) ?? .trouble(.panic))
    report.peer = Observed((number(at: &offset) as UInt32?).map { ServerID($0) })
    report.duration = Observed(number(at: &offset) as UInt64?)
    report.count = Observed(number(at: &offset) as Int?)
    report.index = Observed((number(at: &offset) as UInt64?).map { LogIndex($0) })
    report.detail = Observed((number(at: &offset) as UInt32?).map { NameID($0) })
    event.kind = .reported(report)
    return event
  }

  /// Puts the warnings back in their places.
  func restore(to events: inout [TraceEvent], _ spans: inout [Int32]) {
    guard !bytes.isEmpty else { return }
    var others = events[...]
    var otherSpans = spans[...]
    var offset = 0
    events = []
    spans = []
    while offset < bytes.count {
      let place: Int = number(at: &offset) ?? 0
      while events.count < place {
        events.append(others.removeFirst())
        spans.append(otherSpans.removeFirst())
      }
      spans.append(number(at: &offset) ?? 0)
      events.append(warning(at: &offset))
    }
    events += others
    spans += otherSpans
  }

  private var origin: Int64 { first[0].time.value?.nanoseconds ?? 0 }

  private mutating func append<Number: FixedWidthInteger>(_ number: Number?) {
    var rest = number.map { UInt64(truncatingIfNeeded: $0) &+ 1 } ?? 0
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  private func number<Number: FixedWidthInteger>(at offset: inout Int) -> Number? {
    var value: UInt64 = 0
    var shift: UInt64 = 0
    repeat {
      value |= UInt64(bytes[offset] & 0x7f) << shift
      offset = offset + 1
      shift = shift + 7
    } while bytes[offset - 1] >= 0x80
    return value == 0 ? nil : Number(truncatingIfNeeded: value - 1)
  }
}
