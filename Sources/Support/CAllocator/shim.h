#pragma once
#include <stdlib.h>

// Swift's Glibc module omits malloc.h. Other allocators return free memory by themselves.
#ifdef __GLIBC__
#include <malloc.h>
static inline void rt_release_free_memory(void) { malloc_trim(0); }
static inline void rt_map_blocks_from(int size) {
  mallopt(M_MMAP_THRESHOLD, size);
  // The previous call also stops glibc from raising this threshold, which would then shrink the heap after most batches.
  mallopt(M_TRIM_THRESHOLD, 4 * size);
}
#else
static inline void rt_release_free_memory(void) {}
static inline void rt_map_blocks_from(int size) { (void)size; }
#endif
