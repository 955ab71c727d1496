/// Turns the bytes of one encoding or compression into plain ones.
protocol StreamDecoder: AnyObject {
  /// Whether the decoder may keep more than `InputLimits.ordinaryWindowLength` of its output in memory.
  var hasLargeWindow: Bool { get }

  /// Adds decoded bytes to the output from `count` on; adds none at the end.
  ///
  /// `count` is valid also when an error is thrown.
  func decode(_ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int)
    throws(ReadingError)
}

extension StreamDecoder {
  var hasLargeWindow: Bool { false }
}

/// The output of a decoder; an error comes after all bytes that were decoded before it.
final class DecodedStream: ByteStream {
  private let input: BufferedStream
  private let decoder: any StreamDecoder
  private let expansion: Expansion?
  private var failure: ReadingError?

  /// - Parameter expansion: counts the output, if it can be much longer than the input.
  init(_ input: BufferedStream, _ decoder: any StreamDecoder, expansion: Expansion? = nil) {
    self.input = input
    self.decoder = decoder
    self.expansion = expansion
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    if let failure { throw failure }
    var count = 0
    do throws(ReadingError) {
      try decoder.decode(input, into: output, count: &count)
      try expansion?.add(
        UnsafeRawBufferPointer(rebasing: output[..<count]), staysInMemory: decoder.hasLargeWindow)
    } catch {
      failure = error
      if count == 0 { throw error }
    }
    return count
  }
}
