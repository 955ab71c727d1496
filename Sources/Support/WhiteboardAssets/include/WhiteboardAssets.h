#pragma once

#include <stddef.h>

/// A file of the whiteboard's page that is compiled into the program.
typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t count;
} rt_whiteboard_file;

size_t rt_whiteboard_file_count(void);

/// The file at an index below `rt_whiteboard_file_count()`.
rt_whiteboard_file rt_whiteboard_file_at(size_t index);
