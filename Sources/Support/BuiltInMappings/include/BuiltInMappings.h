#pragma once

#include <stddef.h>

/// The text of a mapping file that is compiled into the program.
typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t count;
} rt_mapping_file;

size_t rt_mapping_file_count(void);

/// The file at an index below `rt_mapping_file_count()`. The files are in the order in which they are tried.
rt_mapping_file rt_mapping_file_at(size_t index);

/// The table of causes that all formats share.
rt_mapping_file rt_cause_file(void);

/// The programs that write the formats.
rt_mapping_file rt_program_file(void);

size_t rt_advice_file_count(void);

/// One program's advice, at an index below `rt_advice_file_count()`.
rt_mapping_file rt_advice_file_at(size_t index);
