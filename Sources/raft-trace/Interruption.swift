import Synchronization
import TraceFormat

/// Lets the first Ctrl-C end a search with its best result so far; the second ends the process.
enum Interruption {
  private static let flag = Atomic<Bool>(false)

  /// From now on, the first Ctrl-C is only recorded.
  static func begin() {
    flag.store(false, ordering: .relaxed)
    Platform.onInterrupt { _ in
      Interruption.flag.store(true, ordering: .relaxed)
      Interruption.end()
    }
  }

  /// Restores the default action of Ctrl-C.
  static func end() { Platform.onInterrupt(nil) }

  static var isWanted: Bool { flag.load(ordering: .relaxed) }
}
