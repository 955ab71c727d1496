private import Dispatch

/// A value that one thread at a time may use.
///
/// It replaces `Mutex`, whose waiting the thread sanitizer cannot see on Linux, so that it reports races that do not exist.
package final class Locked<Value>: @unchecked Sendable {
  private let semaphore = DispatchSemaphore(value: 1)
  private var value: Value

  package init(_ value: sending Value) { self.value = value }

  package func withLock<Result>(_ body: (inout Value) -> Result) -> Result {
    semaphore.wait()
    defer { semaphore.signal() }
    return body(&value)
  }
}
