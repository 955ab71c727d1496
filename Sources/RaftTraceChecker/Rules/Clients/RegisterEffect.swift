/// What an operation does to a register, with its values as digests or as the numbers that a search gives them.
enum RegisterEffect<Value: Hashable, Piece: Hashable>: Hashable {
  case read(Value)
  case write(Value)
  case swap(from: Value, to: Value)
  case append(Piece)

  /// The value that a read returns or a compare-and-swap expects.
  var found: Value? {
    switch self {
    case .read(let value), .swap(let value, _): value
    case .write, .append: nil
    }
  }

  /// The value that a write or a compare-and-swap stores.
  var written: Value? {
    switch self {
    case .write(let value), .swap(_, let value): value
    case .read, .append: nil
    }
  }

  /// The same effect on other values.
  func map<NewValue: Hashable, NewPiece: Hashable>(values: (Value) -> NewValue, pieces: (Piece) -> NewPiece)
    -> RegisterEffect<NewValue, NewPiece>
  {
    switch self {
    case .read(let value): .read(values(value))
    case .write(let value): .write(values(value))
    case .swap(let old, let new): .swap(from: values(old), to: values(new))
    case .append(let piece): .append(pieces(piece))
    }
  }
}
