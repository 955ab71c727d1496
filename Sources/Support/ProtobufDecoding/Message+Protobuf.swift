// ProtobufDecoding takes bytes, and hands the readers of etcd's data and FizzBee's paths a message of
// SwiftProtobuf. This initializer is the whole target; the schemas are beside those readers.

package import SwiftProtobuf

extension SwiftProtobuf.Message {
  /// Decodes a message and discards unknown fields; nil if the bytes are malformed.
  package init?(protobuf bytes: Span<UInt8>) {
    var options = BinaryDecodingOptions()
    options.discardUnknownFields = true
    let bytes = bytes.withUnsafeBufferPointer { Array($0) }
    guard let message = try? Self(serializedBytes: bytes, options: options) else { return nil }
    self = message
  }
}
