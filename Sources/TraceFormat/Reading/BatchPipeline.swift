import Dispatch

/// Passes batches of events to analyses that each run on a thread of their own, while the caller's thread reads on.
///
/// Every analysis gets every batch, in order. Memory is bounded because the reader waits for a free parcel.
final class BatchPipeline {
  /// Consecutive batches that are handed over together, because waking a thread costs as much as checking many events.
  ///
  /// The reader changes a parcel only while no analysis has it.
  private final class Parcel: @unchecked Sendable {
    /// The first `batches.count` arrays are in use; the others keep their storage for later.
    var events: [[TraceEvent]] = []
    var batches: [TraceInput.Batch] = []
    /// The number of events plus the number of batches; the parcel is full at `parcelWeight`.
    var weight = 0
    let analyses = DispatchGroup()

    func pass(to stage: TraceInput.Stage) -> [TraceInput.Sequel] {
      batches.indices.compactMap { stage(events[$0], batches[$0]) }
    }

    func removeAll() {
      batches.removeAll(keepingCapacity: true)
      weight = 0
    }
  }

  private static let parcelWeight = 1024
  private static let parcelCount = 4

  private let analyses: [(run: TraceInput.Stage, queue: DispatchQueue)]
  private let sequelQueue = DispatchQueue(label: "raft-trace.sequel")
  private let parcels = (0..<parcelCount).map { _ in Parcel() }
  /// The number of the parcel that is being filled.
  private var current = 0
  private var mayBeRunning = false
  /// Whether `drain()` is running an analysis, which calls `drain()` again if it adds a symbol.
  private var isDraining = false

  init(_ analyses: [TraceInput.Stage]) {
    self.analyses = analyses.map { ($0, DispatchQueue(label: "raft-trace.analysis")) }
  }

  /// Takes the events of a batch, and leaves an empty array in their place.
  func add(_ events: inout [TraceEvent], in batch: TraceInput.Batch) {
    var parcel = parcels[current]
    if parcel.weight >= Self.parcelWeight {
      send(parcel)
      parcel = parcels[current]
    }
    parcel.weight += events.count + 1
    if parcel.events.count == parcel.batches.count { parcel.events.append([]) }
    swap(&events, &parcel.events[parcel.batches.count])
    parcel.batches.append(batch)
    events.removeAll(keepingCapacity: true)
  }

  /// Returns when all batches have been analyzed; those that were not handed over yet are analyzed on this thread.
  func drain() {
    if mayBeRunning {
      for parcel in parcels { parcel.analyses.wait() }
      mayBeRunning = false
    }
    let parcel = parcels[current]
    guard !parcel.batches.isEmpty, !isDraining else { return }
    isDraining = true
    // Batch by batch, because an analysis on this thread may change the symbols that the next one sees.
    for i in parcel.batches.indices {
      for analysis in analyses { analysis.run(parcel.events[i], parcel.batches[i])?() }
    }
    parcel.removeAll()
    isDraining = false
  }

  private func send(_ parcel: Parcel) {
    for (run, queue) in analyses {
      nonisolated(unsafe) let run = run
      queue.async(group: parcel.analyses) { [sequelQueue] in
        nonisolated(unsafe) let sequels = parcel.pass(to: run)
        guard !sequels.isEmpty else { return }
        sequelQueue.async(group: parcel.analyses) { for sequel in sequels { sequel() } }
      }
    }
    mayBeRunning = true
    current = (current + 1) % parcels.count
    parcels[current].analyses.wait()
    parcels[current].removeAll()
  }
}

extension TraceInput {
  /// Processes one batch; it may look up symbols, but change them only for client events.
  package typealias Analysis = (_ events: [TraceEvent], _ batch: Batch) -> Void
  /// An analysis that hands on some of its work; the sequels run in the order of their batches, on a further thread.
  package typealias Stage = (_ events: [TraceEvent], _ batch: Batch) -> Sequel?
  package typealias Sequel = () -> Void

  /// Reads the input to its end and passes each batch to the analyses, with the same outcome for any number of threads.
  ///
  /// The positions of the events have their times.
  package mutating func forEachBatch(passTo analyses: [Analysis], and stage: Stage? = nil, usesThreads: Bool)
  {
    let plain = analyses.map { analysis -> Stage in
      { events, batch in
        analysis(events, batch)
        return nil
      }
    }
    let pipeline = BatchPipeline(stage.asList + plain)
    let gate = symbols.gate
    sizeWatch = SizeWatch(options.sizeLimit)
    gate.wait = pipeline.drain
    defer { gate.wait = nil }
    var events: [TraceEvent] = []
    // Another thread cannot reuse this one's memory, so the threads start only after as many events as have waited.
    var waited = 0
    while let batch = read(into: &events) {
      waited = batch.hasWaited ? waited + events.count : max(waited - events.count, 0)
      var hasClients = false
      for i in events.indices {
        events[i].position.time = events[i].time.value
        if events[i].name == .clientCalled || events[i].name == .clientReturned { hasClients = true }
      }
      // Client events are analyzed on this thread, because the reader changes the texts of their values.
      if hasClients { pipeline.drain() }
      pipeline.add(&events, in: batch)
      if hasClients || waited > 0 || !usesThreads { pipeline.drain() }
    }
    pipeline.drain()
  }
}
