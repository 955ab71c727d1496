#pragma once

#include <stddef.h>

/// A file of the viewer's page that is compiled into the program.
typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t count;
} rt_viewer_file;

size_t rt_viewer_file_count(void);

/// The file at an index below `rt_viewer_file_count()`.
rt_viewer_file rt_viewer_file_at(size_t index);
