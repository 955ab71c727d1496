#pragma once
#include <archive.h>
#include <archive_entry.h>
#include <locale.h>
#ifdef __APPLE__
#include <xlocale.h>
#endif

// The file types are macros with casts, which Swift does not import.
static inline int rt_entry_is_file(struct archive_entry *entry) { return archive_entry_filetype(entry) == AE_IFREG; }
static inline int rt_entry_is_folder(struct archive_entry *entry) { return archive_entry_filetype(entry) == AE_IFDIR; }
static inline void rt_entry_make_file(struct archive_entry *entry) { archive_entry_set_mode(entry, AE_IFREG | 0644); }

// libarchive converts names to the thread's locale, and loses those that the default locale cannot represent.
// Returns null if the system has no such locale.
static inline void *rt_utf8_locale(void) { return newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0); }

static inline void rt_free_locale(void *locale) {
  if (locale) freelocale((locale_t)locale);
}

// Reads the next header, and its name in the given locale.
static inline int rt_next_header(struct archive *archive, void *locale, struct archive_entry **entry, const char **name) {
  locale_t previous = uselocale((locale_t)locale);
  int status = archive_read_next_header(archive, entry);
  *name = status == ARCHIVE_OK || status == ARCHIVE_WARN ? archive_entry_pathname(*entry) : 0;
  uselocale(previous);
  return status;
}
