import Synchronization
import TraceFormat

/// Lets the first Ctrl-C end a search with its best result so far; the second ends the process.
enum Interruption {
  private static let flag = Atomic<Bool>(false)
  private static let count = Atomic(0)

  /// From now on, the first Ctrl-C is only recorded.
  static func begin() {
    flag.store(false, ordering: .relaxed)
    Platform.onInterrupt { _ in
      Interruption.flag.store(true, ordering: .relaxed)
      Interruption.end()
    }
  }

  /// From now on, Ctrl-C and SIGTERM are only recorded, until the third one ends the process.
  ///
  /// `timeout` sends its signal twice: to the process and to its group.
  static func beginForService() {
    let handler: Platform.SignalHandler = { number in
      Interruption.flag.store(true, ordering: .relaxed)
      if Interruption.count.add(1, ordering: .relaxed).newValue >= 3 { Platform.terminate(by: number) }
    }
    Platform.onInterrupt(handler)
    Platform.onTerminationRequest(handler)
  }

  /// Restores the default action of Ctrl-C.
  static func end() { Platform.onInterrupt(nil) }

  static var isWanted: Bool { flag.load(ordering: .relaxed) }
}
