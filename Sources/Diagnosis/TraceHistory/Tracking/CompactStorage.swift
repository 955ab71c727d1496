package import TraceEvents

// A long run has many segments and milestones, and a large fleet has many tracks. These wrappers keep them small.

/// Stores the stamp of an event as its position, which has the same time.
@propertyWrapper
package struct Compact: Hashable, Sendable {
  private var position: SourcePosition

  package init(wrappedValue: Stamp) { position = wrappedValue.position }

  package var wrappedValue: Stamp {
    get { Stamp(at: position) }
    set { position = newValue.position }
  }
}

/// What identifies a line; it omits the context and the caller of a position, which only the witnesses of a proof show.
struct LineKey: Hashable {
  private let file: FileID
  private let line: UInt32
  private let state: UInt32

  init(_ position: SourcePosition) {
    file = position.file
    line = position.line
    state = position.state
  }

  var position: SourcePosition { SourcePosition(file: file, line: line, state: state) }
}

/// Stores the stamp of an event, or nil, as its `LineKey` and its time.
@propertyWrapper
package struct CompactOptional {
  /// The smallest value stands for no timestamp, because an optional would take twice the space.
  private var nanoseconds = Int64.min
  private var key: LineKey?

  package init(wrappedValue: Stamp?) { self.wrappedValue = wrappedValue }

  package var wrappedValue: Stamp? {
    get {
      guard var position = key?.position else { return nil }
      if nanoseconds != .min { position.time = WallTime(nanoseconds: nanoseconds) }
      return Stamp(at: position)
    }
    set {
      nanoseconds = newValue?.position.time?.nanoseconds ?? .min
      key = newValue.map { LineKey($0.position) }
    }
  }
}

/// Stores a large value that is usually nil on the heap, with value semantics.
@propertyWrapper
package struct OutOfLine<Value> {
  private final class Box {
    var value: Value

    init(_ value: Value) { self.value = value }
  }

  private var box: Box?

  package init(wrappedValue: Value?) { box = wrappedValue.map(Box.init) }

  package var wrappedValue: Value? {
    get { box?.value }
    set {
      if let newValue, isKnownUniquelyReferenced(&box) {
        box?.value = newValue
      } else {
        box = newValue.map(Box.init)
      }
    }
  }
}

// A box is changed only while it has one owner.
extension OutOfLine: @unchecked Sendable where Value: Sendable {}

extension OutOfLine: Equatable where Value: Equatable {
  package static func == (a: Self, b: Self) -> Bool { a.wrappedValue == b.wrappedValue }
}

extension OutOfLine: Hashable where Value: Hashable {
  package func hash(into hasher: inout Hasher) { hasher.combine(wrappedValue) }
}
