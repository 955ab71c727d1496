import Synchronization
package import TraceEvents

/// The known secrets of a process, which its reader and its analyses use from their own threads.
package final class SharedSecrets: KnownSecrets.Store {
  private let table = Locked(KnownSecrets.Table())
  /// Spares the lock for the usual input, which has no secret.
  private let hasAny = Atomic(false)

  package init() {}

  package var isEmpty: Bool { !hasAny.load(ordering: .relaxed) }

  package func withTable<Result>(_ body: (inout KnownSecrets.Table) -> Result) -> Result {
    table.withLock { table in
      defer { hasAny.store(!table.isEmpty, ordering: .relaxed) }
      return body(&table)
    }
  }
}
