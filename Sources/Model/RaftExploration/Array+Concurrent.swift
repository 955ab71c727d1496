import Dispatch

extension Array {
  /// Computes each element from its index, on `workerCount` threads.
  init(count: Int, workerCount: Int, element: @Sendable (Int) -> Element) {
    self.init(unsafeUninitializedCapacity: count) { buffer, initializedCount in
      nonisolated(unsafe) let elements = buffer.baseAddress!
      DispatchQueue.concurrentPerform(iterations: workerCount) { worker in
        for i in stride(from: worker, to: count, by: workerCount) {
          (elements + i).initialize(to: element(i))
        }
      }
      initializedCount = count
    }
  }
}
