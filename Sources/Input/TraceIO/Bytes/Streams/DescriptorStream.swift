/// The bytes of a descriptor that is already open, such as a pipe.
final class DescriptorStream: ByteStream {
  private let descriptor: CInt
  private let name: String
  private let closesDescriptor: Bool

  init(_ descriptor: CInt, name: String, closesDescriptor: Bool) {
    self.descriptor = descriptor
    self.name = name
    self.closesDescriptor = closesDescriptor
  }

  deinit { if closesDescriptor { try? Platform.close(descriptor) } }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    do { return try Platform.read(descriptor, into: output) } catch { throw ReadingError(error, file: name) }
  }
}
