package import TraceEvents

/// Recovers the `timeGoesBack` doubts of server logs from a trace that was converted from them.
///
/// The converted trace keeps the timestamps, and has partial coverage where `OrderWatch` found such a doubt.
package struct ConvertedOrder {
  private struct Key: MixedKey {
    let owner: LineOwner
    let file: FileID

    var mixed: UInt64 { owner.mixed ^ UInt64(file.rawValue).mixed }
  }

  package private(set) var doubts = OrderDoubts()
  private var times: [Key: Int64] = [:]

  package init() {}

  package mutating func consider(_ events: ArraySlice<TraceEvent>, dialect: SourceDialect) {
    guard !dialect.isComplete else { return }
    for event in events {
      if event.name == .troubleReported { continue }
      guard let time = event.time.value?.nanoseconds else { continue }
      let key = Key(owner: LineOwner(server: event.server, group: event.group), file: event.position.file)
      if let before = times.updateValue(time, forKey: key), dialect.coverage == .partial,
        time.stepBack(from: before) > .second
      {
        doubts.add(.timeGoesBack, at: event.position, of: event.server)
      }
    }
  }
}
