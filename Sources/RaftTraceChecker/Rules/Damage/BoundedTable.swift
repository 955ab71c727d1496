/// A four-way set-associative table with a fixed capacity, which evicts the least recently used key of a full set.
///
/// It keeps memory independent of the trace's length. Its owner gets each evicted value, so that none is lost unnoticed.
struct BoundedTable<Key: MixedKey, Value> {
  /// Refers to an entry.
  ///
  /// Slots are small, so that a set fits a cache line and growing moves no entry.
  private struct Slot: BitwiseCopyable {
    /// When the key was used last; 0 if the slot is free.
    var used: UInt64 = 0
    /// The low bits of `Key.mixed`.
    var hash: UInt32 = 0
    var entry: UInt32 = 0
  }

  private static var ways: Int { 4 }
  /// The number of values at which memory for the full capacity is reserved.
  private static var smallCount: Int { 4096 }

  private var slots: [Slot]
  private var keys: [Key] = []
  private var values: [Value] = []
  private let capacity: Int
  private var clock: UInt64 = 0

  /// - Parameter capacity: the most keys, a power of two; a small table grows up to it.
  init(capacity: Int) {
    self.capacity = capacity
    slots = Array(repeating: Slot(), count: min(capacity, 256))
  }

  /// The value of a key; nil if the table never had it or has forgotten it.
  subscript(key: Key) -> Value? { slot(holding: key).map { values[Int(slots[$0].entry)] } }

  /// The value of an entry, whose number is valid until the next insertion.
  subscript(entry entry: Int) -> Value {
    @inline(__always) _read { yield values[entry] }
    @inline(__always) _modify { yield &values[entry] }
  }

  /// The number of a key's entry, which counts as a use of the key.
  @inline(__always)
  mutating func entry(for key: Key) -> Int? { slot(holding: key).map { use(slot: $0) } }

  private mutating func use(slot i: Int) -> Int {
    clock += 1
    slots[i].used = clock
    return Int(slots[i].entry)
  }

  private func slot(holding key: Key) -> Int? {
    let hash = UInt32(truncatingIfNeeded: key.mixed)
    return set(for: hash).first {
      slots[$0].hash == hash && slots[$0].used != 0 && keys[Int(slots[$0].entry)] == key
    }
  }

  /// Adds a key, in place of the oldest of its set if the table cannot grow, and returns the number of its entry.
  mutating func insert(_ value: Value, for key: Key, evicting evict: (Key, Value) -> Void) -> Int {
    let hash = UInt32(truncatingIfNeeded: key.mixed)
    while slots[oldestSlot(for: hash)].used != 0, slots.count < capacity { grow() }
    let i = oldestSlot(for: hash)
    if slots[i].used == 0 {
      // Reserved memory costs nothing until it is used, but doubling would copy all values and touch it twice.
      if values.count == Self.smallCount { values.reserveCapacity(capacity) }
      slots[i].entry = UInt32(keys.count)
      keys.append(key)
      values.append(value)
    } else {
      evict(keys[Int(slots[i].entry)], values[Int(slots[i].entry)])
      keys[Int(slots[i].entry)] = key
      values[Int(slots[i].entry)] = value
    }
    slots[i].hash = hash
    return use(slot: i)
  }

  /// A free slot counts as the oldest.
  private func oldestSlot(for hash: UInt32) -> Int {
    let set = set(for: hash)
    return set.reduce(set.lowerBound) { slots[$1].used < slots[$0].used ? $1 : $0 }
  }

  private func set(for hash: UInt32) -> Range<Int> {
    let first = (Int(hash) & (slots.count / Self.ways - 1)) * Self.ways
    return first..<first + Self.ways
  }

  private mutating func grow() {
    let old = slots
    slots = Array(repeating: Slot(), count: old.count * 2)
    for slot in old where slot.used != 0 { slots[oldestSlot(for: slot.hash)] = slot }
  }
}

extension LogIndex {
  /// The bits of a key in a `BoundedTable`, for this index of one of several logs.
  ///
  /// Consecutive indices get consecutive sets, so the table fills evenly and its memory is used in order.
  func spread(inLog log: UInt64) -> UInt64 { rawValue &+ (rawValue >> 12 ^ log.mixed).mixed }
}
