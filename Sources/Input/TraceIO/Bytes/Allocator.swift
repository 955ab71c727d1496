private import CAllocator

/// Keeps the memory of the process close to what is in use; glibc's allocator would hold on to what was freed.
package enum Allocator {
  /// Makes the process return each large block when it is freed, such as the old storage of a growing array.
  ///
  /// This affects the whole process, so only the command line calls it.
  package static func returnLargeBlocks() { rt_map_blocks_from(1 << 20) }

  /// Returns the free pages to the system, because one thread cannot reuse the memory that another has allocated.
  package static func releaseFreeMemory() { rt_release_free_memory() }
}
