package import SwiftProtobuf

extension SwiftProtobuf.Message {
  /// The message that the bytes are; nil where they are no protobuf.
  ///
  /// Fields that it does not have are passed over.
  package init?(protobuf bytes: Span<UInt8>) {
    var options = BinaryDecodingOptions()
    options.discardUnknownFields = true
    let bytes = bytes.withUnsafeBufferPointer { Array($0) }
    guard let message = try? Self(serializedBytes: bytes, options: options) else { return nil }
    self = message
  }
}
