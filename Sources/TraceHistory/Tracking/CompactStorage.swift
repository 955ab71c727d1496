import TraceCore

// A long run has many segments and milestones, and a large fleet has many tracks. These wrappers keep them small.

/// Stores the stamp of an event as its position, which has the same time.
@propertyWrapper
package struct Compact {
  private var position: SourcePosition

  package init(wrappedValue: Stamp) { position = wrappedValue.position }

  package var wrappedValue: Stamp {
    get { Stamp(at: position) }
    set { position = newValue.position }
  }
}

/// Stores the stamp of an event, or nil, in the space of a position.
@propertyWrapper
package struct CompactOptional {
  private static var absent: SourcePosition { SourcePosition(file: FileID(.max), line: 0) }

  private var position = Self.absent

  package init(wrappedValue: Stamp?) { self.wrappedValue = wrappedValue }

  package var wrappedValue: Stamp? {
    get { position.file == Self.absent.file ? nil : Stamp(at: position) }
    set { position = newValue?.position ?? Self.absent }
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
