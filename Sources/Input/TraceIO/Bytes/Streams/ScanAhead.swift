import Dispatch

/// Examines blocks of lines; what it finds must depend only on the text.
package protocol BlockScanner: SendableMetatype {
  associatedtype Finding

  /// The run of lines at the start of a block that need no further attention.
  mutating func irrelevantLines(in block: Span<UInt8>) -> LineRun
  /// Examines a line that is not part of a run.
  mutating func examine(_ line: Span<UInt8>) -> Finding
}

/// Whole lines at the start of a block.
package struct LineRun: Equatable {
  package var lineCount = 0
  /// The range of the last line, without its newline.
  package var last = 0..<0

  package init() {}

  package var length: Int { lineCount == 0 ? 0 : last.upperBound + 1 }

  package mutating func addLine(endingAt newline: Int) {
    (lineCount, last) = (lineCount + 1, length..<newline)
  }
}

/// The part of a `ScanAhead` that a `LineReader` uses.
protocol ScannedStream: ByteStream {
  /// The digest of a line, if the scan has computed it.
  func digest(ofLine number: Int) -> LineDigest?
}

/// Scans the next blocks of one file on a thread of its own, while the reader works on the earlier ones.
///
/// The scan touches no shared table, and its results are only a cache: the reader computes any that is missing, such as that for
/// a line that spans two blocks. So the outcome is the same with any number of processors.
package final class ScanAhead<Scanner: BlockScanner>: ScannedStream {
  /// A run of irrelevant lines, or one other line.
  private struct Stretch {
    /// The numbers of the lines.
    let first: Int
    let last: Int
    /// Where the last line is in the stream.
    let range: Range<Int>
    let digest: LineDigest
    /// Nil for a run.
    let finding: Scanner.Finding?
  }

  /// One read of the upstream; the scanning thread owns it until `done` is left.
  private final class Block: @unchecked Sendable {
    var bytes = [UInt8](repeating: 0, count: LineReader.readLengthMaximum)
    var result = Result<Int, ReadingError>.success(0)
    var stretches: [Stretch] = []
    let done = DispatchGroup()
  }

  /// The state of the scanning thread.
  private final class Scan: @unchecked Sendable {
    var scanner: Scanner
    /// The number of newlines and of bytes before the next block.
    var lineCount: Int
    var offset = 0

    init(_ scanner: Scanner, lineCount: Int) { (self.scanner, self.lineCount) = (scanner, lineCount) }

    func scan(_ block: Block, count: Int) {
      block.stretches.removeAll(keepingCapacity: true)
      let bytes = block.bytes
      let text = bytes.span.extracting(first: count)
      defer { offset += count }
      // The first line may have begun in an earlier block.
      guard var start = text.offset(of: "\n").map({ $0 + 1 }) else { return }
      lineCount += 1
      while true {
        guard block.stretches.count < ScanAhead.stretchMaximum else {
          return lineCount += bytes[start..<count].count { $0 == 0x0a }
        }
        let run = scanner.irrelevantLines(in: text.extracting(start...))
        if run.lineCount > 0 {
          let last = start + run.last.lowerBound..<start + run.last.upperBound
          block.stretches.append(stretch(of: run.lineCount, endingWith: last, in: text, nil))
          start += run.length
        }
        guard let end = text.offset(of: "\n", from: start) else { return }
        let line = text.extracting(start..<end)
        let finding = scanner.examine(
          line.extracting(droppingLast: line.byte(line.count - 1).is("\r") ? 1 : 0))
        block.stretches.append(stretch(of: 1, endingWith: start..<end, in: text, finding))
        start = end + 1
      }
    }

    private func stretch(
      of count: Int, endingWith last: Range<Int>, in text: Span<UInt8>, _ finding: Scanner.Finding?
    )
      -> Stretch
    {
      lineCount += count
      return Stretch(
        first: lineCount - count + 1, last: lineCount,
        range: offset + last.lowerBound..<offset + last.upperBound,
        digest: LineDigest(of: text.extracting(last)), finding: finding)
    }
  }

  /// The rest of a block of tiny lines is left to the reader, so that a block's results need little memory.
  private static var stretchMaximum: Int { 4096 }
  /// The most blocks that are handed over together, because waking a thread takes as long as scanning one.
  private static var batchMaximum: Int { 8 }

  private let upstream: any ByteStream
  private let scan: Scan
  /// Unlike the global queue, a serial queue gets a thread even if parallel checks occupy all processors.
  private let queue = Platform.processorCount > 1 ? DispatchQueue(label: "raft-trace.scan") : nil
  /// The blocks in the order of the stream; the first one is being delivered.
  private var blocks: [Block] = []
  private var spares: [Block] = []
  private var hasEnded = false
  /// The number of bytes that were delivered of the first block, and of all blocks.
  private var taken = 0
  private var delivered = 0
  /// The stretches of the delivered blocks, from `next` on.
  private var stretches: [Stretch] = []
  private var next = 0

  /// - Parameter lineCount: the number of newlines before the upstream's next byte.
  init(_ upstream: any ByteStream, _ scanner: Scanner, lineCount: Int) {
    (self.upstream, scan) = (upstream, Scan(scanner, lineCount: lineCount))
  }

  package func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    // Batches grow with the file, so that many short files need little memory.
    let batchCount = min(1 + delivered / (4 * LineReader.readLengthMaximum), Self.batchMaximum)
    while !hasEnded, blocks.count <= batchCount { readBatch(of: batchCount) }
    let block = blocks[0]
    let length = try block.result.get()
    guard length > 0 else { return 0 }
    if taken == 0 {
      block.done.wait()
      stretches.removeFirst(next)
      stretches += block.stretches
      next = 0
    }
    let count = min(length - taken, output.count)
    block.bytes.withUnsafeBytes { output.copyMemory(from: .init(rebasing: $0[taken..<taken + count])) }
    (taken, delivered) = (taken + count, delivered + count)
    if taken == length {
      blocks.removeFirst()
      if !hasEnded { spares.append(block) }
      taken = 0
    }
    return count
  }

  /// The upstream is read on the caller's thread, because members of an archive and copies of a pipe share state.
  private func readBatch(of blockCount: Int) {
    var batch: [(block: Block, count: Int)] = []
    while batch.count < blockCount, !hasEnded {
      let block = spares.popLast() ?? Block()
      blocks.append(block)
      block.result = Result { () throws(ReadingError) in try upstream.read(into: &block.bytes, from: 0) }
      if let count = try? block.result.get(), count > 0 {
        block.done.enter()
        batch.append((block, count))
      } else {
        (block.bytes, spares, hasEnded) = ([], [], true)
      }
    }
    let work: @Sendable () -> Void = { [scan, batch] in
      for (block, count) in batch {
        scan.scan(block, count: count)
        block.done.leave()
      }
    }
    if let queue { queue.async(execute: work) } else { work() }
  }

  /// The index of the stretch that holds a line; the numbers of successive calls must not fall.
  @inline(__always)
  private func index(ofLine number: Int) -> Int? {
    while next < stretches.count, stretches[next].last < number { next += 1 }
    return next < stretches.count && stretches[next].first <= number ? next : nil
  }

  func digest(ofLine number: Int) -> LineDigest? {
    index(ofLine: number).flatMap { stretches[$0].last == number ? stretches[$0].digest : nil }
  }

  package func finding(ofLine number: Int) -> Scanner.Finding? {
    index(ofLine: number).flatMap { stretches[$0].finding }
  }

  /// The run that begins with a line; nil if the scan has not covered it.
  ///
  /// - Parameter unreadCount: the number of delivered bytes from the start of that line on.
  package func irrelevantLines(from number: Int, unreadCount: Int) -> LineRun? {
    guard let index = index(ofLine: number) else { return nil }
    var run = LineRun()
    guard stretches[index].finding == nil else { return run }
    let (range, start) = (stretches[index].range, delivered - unreadCount)
    guard range.upperBound < delivered else { return nil }
    (run.lineCount, run.last) = (
      stretches[index].last - number + 1, range.lowerBound - start..<range.upperBound - start
    )
    return run
  }
}
