import Dispatch
import TraceFormat
import TraceRendering

/// Shows a progress bar on a terminal while work runs that cannot stop to report on itself.
enum ProgressMeter {
  private static let queue = DispatchQueue(label: "progress")
  /// The line of the outermost work; only the queue touches it.
  nonisolated(unsafe) private static var line: ProgressLine?

  /// Writes to standard error without mixing the text into the bar, which the next update draws again.
  static func interrupting(_ write: () -> Void) {
    queue.sync {
      line?.end()
      write()
    }
  }

  /// Runs the work, and erases the bar when it ends.
  ///
  /// Work within other work shows no bar of its own.
  ///
  /// - Parameter bar: is called on another thread, with the number of bytes that were read since the start.
  static func showing<Result>(
    _ bar: @escaping @Sendable (_ bytesRead: Int) -> ProgressBar, during work: () throws -> Result
  ) rethrows -> Result {
    guard Console.isTerminal(Platform.standardError), queue.sync(execute: begin) else { return try work() }
    let timer = DispatchSource.makeTimerSource(queue: queue)
    let before = Platform.bytesRead
    timer.setEventHandler { line?.show(bar(Platform.bytesRead - before)) }
    timer.schedule(deadline: .now(), repeating: .milliseconds(100))
    timer.resume()
    defer {
      queue.sync {
        timer.cancel()
        line?.end()
        line = nil
      }
    }
    return try work()
  }

  /// False if other work already has a line.
  private static func begin() -> Bool {
    guard line == nil else { return false }
    line = ProgressLine(isWanted: false)
    return true
  }

  /// Runs work that reads these files, with a bar that counts the bytes read.
  ///
  /// - Parameter passes: the length of the whole work, in passes over the files.
  static func reading<Result>(_ paths: [String], passes: Int = 1, during work: () throws -> Result) rethrows
    -> Result
  {
    let total = paths.reduce(Int?.some(0)) { sum, path in
      let status = path == "-" ? Platform.status(of: Platform.standardInput) : Platform.status(of: path)
      return status.flatMap { status in status.kind == .regular ? sum.map { $0 + status.length } : nil }
    }
    // The number of passes is an estimate, which must not complete the bar early.
    let maximum = passes > 1 ? total.map { $0 - $0 / 100 } ?? .max : .max
    return try showing({ ProgressBar(done: min($0 / passes, maximum), of: total, .bytes) }, during: work)
  }
}
