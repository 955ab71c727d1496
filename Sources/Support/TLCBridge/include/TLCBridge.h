#pragma once

#include <stddef.h>

/// A source file, which Java runs without a build step.
typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t length;
} rt_tlc_source;

size_t rt_tlc_source_count(void);
rt_tlc_source rt_tlc_source_at(size_t index);
