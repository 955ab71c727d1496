import Synchronization

/// The name of a file that is removed when this object goes away or a signal ends the process.
final class TemporaryFile {
  /// A hidden name, so that a command that reads the folder skips the file.
  let path: String

  /// - Parameter folder: empty, or a path that ends with a slash.
  init(in folder: String) {
    path = "\(folder).raft-trace-\(String(UInt64.random(in: 0 ... .max), radix: 36)).tmp"
    Self.register(path)
  }

  deinit { Platform.remove(path) }

  /// An element of the list that the signal handler walks.
  ///
  /// It is never freed, because a signal may arrive at any time.
  private struct Entry {
    let path: UnsafeMutablePointer<CChar>
    var next: UnsafeMutableRawPointer?
  }

  /// The address of the newest entry; 0 if there is none.
  private static let newest = Atomic<Int>(0)

  private static func register(_ path: String) {
    let characters = Array(path.utf8CString)
    let copy = UnsafeMutablePointer<CChar>.allocate(capacity: characters.count)
    copy.initialize(from: characters, count: characters.count)
    let entry = UnsafeMutablePointer<Entry>.allocate(capacity: 1)
    entry.initialize(to: Entry(path: copy))
    var head = newest.load(ordering: .acquiring)
    var isLinked = false
    while !isLinked {
      entry.pointee.next = UnsafeMutableRawPointer(bitPattern: head)
      (isLinked, head) = newest.compareExchange(
        expected: head, desired: Int(bitPattern: entry), ordering: .acquiringAndReleasing)
    }
    Platform.onTermination { signal in
      TemporaryFile.removeAll()
      Platform.terminate(by: signal)
    }
  }

  private static func removeAll() {
    var address = UnsafeMutableRawPointer(bitPattern: newest.load(ordering: .acquiring))
    while let entry = address?.assumingMemoryBound(to: Entry.self).pointee {
      Platform.remove(entry.path)
      address = entry.next
    }
  }
}
