/// A stream with a lookahead window.
///
/// The window starts small, and the upstream is released at its end, so thousands of small inputs cost little. An error of the
/// upstream comes after all bytes before it, and again at each later call.
final class BufferedStream: ByteStream {
  let name: String
  /// Nil after its end or its error.
  private var upstream: (any ByteStream)?
  private var failure: ReadingError?
  private var window: [UInt8] = []
  private var unread = 0..<0
  /// The length up to which the window grows while reads fill it.
  private let windowLength: Int

  private static let firstWindowLength = 4096

  init(_ upstream: any ByteStream, name: String, windowLength: Int = 1 << 16) {
    self.name = name
    self.upstream = upstream
    self.windowLength = windowLength
  }

  init(bytes: [UInt8], name: String) {
    self.name = name
    window = bytes
    unread = bytes.indices
    windowLength = bytes.count
  }

  /// The bytes in the window that are not consumed yet.
  var available: ArraySlice<UInt8> { window[unread] }

  var unreadCount: Int { unread.count }

  /// Returns an unread byte of the window; the offset must be below ``unreadCount``.
  func peek(_ offset: Int) -> UInt8 { window[unread.lowerBound + offset] }

  /// Adds bytes to the window; false at the end of the input.
  func refill() throws(ReadingError) -> Bool {
    if let failure { throw failure }
    guard upstream != nil else { return false }
    let wasFilled = unread.upperBound == window.count
    if unread.isEmpty { unread = 0..<0 }
    if wasFilled, window.count < windowLength || !unread.isEmpty {
      let more = max(window.count, min(Self.firstWindowLength, windowLength))
      window += [UInt8](repeating: 0, count: more)
    }
    let start = unread.upperBound
    let count = try pull { (upstream) throws(ReadingError) in try upstream.read(into: &window, from: start) }
    unread = unread.lowerBound..<start + count
    return count > 0
  }

  /// Fills the window until it has `count` unread bytes or they satisfy a condition; an error is kept for later.
  func lookAhead(_ count: Int, until isEnough: (ArraySlice<UInt8>) -> Bool = { _ in false }) {
    while unread.count < count, !isEnough(available), (try? refill()) == true {}
  }

  /// Whether the next bytes are these; waits for no more bytes than it takes to decide.
  func begins(with magic: [UInt8]) -> Bool {
    lookAhead(magic.count) { !magic.starts(with: $0) }
    return available.starts(with: magic)
  }

  /// Moves bytes out: those of the window first, then straight from the upstream.
  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    if unread.isEmpty {
      return try pull { (upstream) throws(ReadingError) in try upstream.read(into: output) }
    }
    let count = min(unread.count, output.count)
    consume { bytes in
      output.copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes[..<count]))
      return count
    }
    if unread.isEmpty {
      window = []
      unread = 0..<0
    }
    return count
  }

  /// Hands the unread bytes of the window to a body that returns how many of them it consumed.
  func consume(_ body: (UnsafeRawBufferPointer) -> Int) {
    let count = window.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[unread])) }
    unread = unread.lowerBound + count..<unread.upperBound
  }

  private func pull(_ read: (any ByteStream) throws(ReadingError) -> Int) throws(ReadingError) -> Int {
    if let failure { throw failure }
    guard let stream = upstream else { return 0 }
    do throws(ReadingError) {
      let count = try read(stream)
      if count == 0 { upstream = nil }
      return count
    } catch {
      upstream = nil
      failure = error
      throw error
    }
  }
}
