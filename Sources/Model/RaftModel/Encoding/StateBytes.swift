/// A buffer for the encoding of a state.
public struct StateBytes: ~Copyable {
  /// The allocation exceeds `capacity` by `StateWriter.capacity`, so a writer can start at any valid `count`.
  private let base: UnsafeMutablePointer<UInt8>
  private let capacity: Int
  public private(set) var count = 0

  public init(capacity: Int = 8192) {
    precondition(capacity >= 0, "a negative capacity")
    self.capacity = capacity
    base = .allocate(capacity: capacity + StateWriter.capacity)
    base.initialize(repeating: 0, count: capacity + StateWriter.capacity)
  }

  deinit { base.deallocate() }

  public mutating func removeAll() { count = 0 }

  /// Appends at most one state through a writer, and checks the capacity once at the end.
  @inline(__always)
  mutating func write(_ body: (inout StateWriter) -> Void) {
    var writer = StateWriter(at: base + count)
    body(&writer)
    count = writer.position - base
    precondition(count <= capacity, "a state needs more than \(capacity) bytes")
  }

  @inline(__always)
  public mutating func append(_ byte: UInt8) { write { $0.append(byte) } }

  /// Appends a number in groups of seven bits, without leading zeros.
  @inline(__always)
  public mutating func append(number: UInt64) { write { $0.append(number: number) } }

  public mutating func append(word: UInt32) { write { $0.append(word: word) } }

  mutating func append(_ other: borrowing StateBytes) {
    precondition(count + other.count <= capacity, "a state needs more than \(capacity) bytes")
    (base + count).update(from: other.base, count: other.count)
    count += other.count
  }

  /// Whether these bytes come first in lexicographical order.
  func isLess(than other: borrowing StateBytes) -> Bool {
    UnsafeBufferPointer(start: base, count: count)
      .precedes(UnsafeBufferPointer(start: other.base, count: other.count))
  }

  /// A 64-bit digest of the bytes, the same in every run and on every machine.
  public var fingerprint: UInt64 {
    var hash = UInt64(truncatingIfNeeded: count) ^ 0x9e37_79b9_7f4a_7c15
    let raw = UnsafeRawPointer(base)
    var i = 0
    while i + 8 <= count {
      hash = Self.mix(hash ^ UInt64(littleEndian: raw.loadUnaligned(fromByteOffset: i, as: UInt64.self)))
      i += 8
    }
    // The last zero to seven bytes, as a big-endian number. The shift discards the bytes after the end.
    let last = UInt64(bigEndian: raw.loadUnaligned(fromByteOffset: i, as: UInt64.self))
    let tail = (last &>> 8) &>> (56 &- 8 &* (count &- i))
    return Self.mix(Self.mix(hash ^ tail) ^ 0xd6e8_feb8_6659_fd93)
  }

  static func mix(_ word: UInt64) -> UInt64 {
    let product = (word ^ 0xa076_1d64_78bd_642f).multipliedFullWidth(by: 0xe703_7ed1_a0b4_28db)
    return product.high ^ product.low
  }

  /// Calls `body` with the bytes.
  public func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
    body(UnsafeBufferPointer(start: base, count: count))
  }
}

extension UnsafeBufferPointer<UInt8> {
  /// Whether these bytes come first in lexicographical order.
  @inline(__always)
  func precedes(_ other: Self) -> Bool {
    var i = 0
    while i < count, i < other.count {
      if self[i] != other[i] { return self[i] < other[i] }
      i += 1
    }
    return count < other.count
  }
}

/// Reads the contents of a `StateBytes`.
public struct StateReader {
  private let bytes: UnsafeBufferPointer<UInt8>
  private var position = 0

  /// - Parameter bytes: must outlive the reader.
  public init(_ bytes: UnsafeBufferPointer<UInt8>) { self.bytes = bytes }

  @inline(__always)
  public mutating func byte() -> UInt8 {
    defer { position += 1 }
    precondition(position < bytes.count, "the bytes of a state end too early")
    return bytes[position]
  }

  @inline(__always)
  public mutating func number() -> UInt64 {
    let first = byte()
    return _fastPath(first < 0x80) ? UInt64(first) : longNumber(after: first)
  }

  @inline(never)
  private mutating func longNumber(after first: UInt8) -> UInt64 {
    var result = UInt64(first & 0x7f)
    var shift: UInt64 = 7
    while true {
      let byte = byte()
      result |= UInt64(byte & 0x7f) << shift
      if byte < 0x80 { return result }
      shift += 7
    }
  }

  /// Calls `body` to read some bytes, and returns those bytes.
  @inline(__always)
  mutating func decoding(_ body: (inout StateReader) -> Void) -> UnsafeBufferPointer<UInt8> {
    let start = position
    body(&self)
    return UnsafeBufferPointer(rebasing: bytes[start..<position])
  }

  @inline(__always)
  public mutating func word() -> UInt32 {
    let a = UInt32(byte())
    let b = UInt32(byte())
    let c = UInt32(byte())
    let d = UInt32(byte())
    return a | b << 8 | c << 16 | d << 24
  }
}
