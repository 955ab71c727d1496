/// One stage between stored bytes and a reader: a file, a decompressor, a member of an archive, a text filter.
package protocol ByteStream: AnyObject {
  /// Moves the next bytes into a buffer that is not empty, and returns their number; 0 means the end.
  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int
}

extension ByteStream {
  /// Reads into an array from an offset on, which must be below its count.
  package func read(into buffer: inout [UInt8], from offset: Int) throws(ReadingError) -> Int {
    precondition(buffer.indices.contains(offset), "the buffer ends before \(offset)")
    return try buffer.withUnsafeMutableBufferPointer { (buffer) throws(ReadingError) in
      try read(into: UnsafeMutableRawBufferPointer(UnsafeMutableBufferPointer(rebasing: buffer[offset...])))
    }
  }
}

/// Stored bytes that can be read from any offset.
protocol SeekableStream: ByteStream {
  /// The offset of the next read.
  var offset: Int { get set }

  /// The number of all bytes; nil if there are more than a maximum.
  func length(upTo maximum: Int) -> Int?
}

/// A stream whose reads are performed by a closure.
final class ClosureStream: ByteStream {
  private let body: (UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int

  init(_ body: @escaping (UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int) { self.body = body }

  /// A stream that has no bytes, only an error.
  convenience init(failingWith error: ReadingError) { self.init { (_) throws(ReadingError) in throw error } }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int { try body(output) }
}
