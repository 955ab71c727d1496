import TraceEvents
import TraceIO

/// What all messages that differ only in their values have in common; it is hashed once.
struct MessageShape: Hashable {
  let digest: Int
  private let text: String

  init(_ pieces: [MessagePiece]) {
    text = pieces.shape
    digest = text.hashValue
  }

  func hash(into hasher: inout Hasher) { hasher.combine(digest) }
}

/// Where the values of a message lie, which is the same for each message that differs only in the values of digits.
///
/// It is a class because each line takes it from a table.
final class MessageLayout {
  private struct Value {
    let place: Int
    let bytes: Range<Int>
  }

  let shape: MessageShape
  private let pieces: [MessagePiece]
  private let values: [Value]

  /// Nil if the pieces omit or alter some bytes, or if other digits would give other pieces.
  init?(_ pieces: [MessagePiece], of message: [UInt8]) {
    // `CommandText` tells `0x1` from `1x1`.
    let mayHaveAddress = message.indices.dropFirst().contains {
      message[$0].is("x") && message[$0 - 1].isDigit
    }
    guard !mayHaveAddress, pieces.text.utf8.elementsEqual(message) else { return nil }
    var values: [Value] = []
    var start = 0
    for (place, piece) in pieces.enumerated() {
      let bytes = start..<start + (piece.text ?? piece.value ?? "").utf8.count
      start = bytes.upperBound
      guard message[bytes].contains(where: \.isDigit) else { continue }
      guard piece.value != nil else { return nil }
      values.append(Value(place: place, bytes: bytes))
    }
    self.values = values
    self.pieces = pieces
    shape = MessageShape(pieces)
  }

  func pieces(of message: [UInt8]) -> [MessagePiece] {
    var filled = pieces
    for value in values {
      let text = message.span.extracting(value.bytes).decoded
      switch pieces[value.place] {
      case .number: filled[value.place] = .number(text)
      case .command: filled[value.place] = .command(text)
      default: filled[value.place] = .word(text)
      }
    }
    return filled
  }
}
