/*
 * Linked reader -- the source reader for databases that have no driver: H2,
 * HSQLDB, and those that ODBC reaches.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_LINKED_H
#define HOST_STORE_SOURCE_SOURCE_LINKED_H

#include "store/source/source_reader.h"

/** For messages: the forms of the URLs that this reader accepts. */
#define SOURCE_LINKED_FORMS "h2://..., hsqldb://... or odbc:..."

bool source_linked_accepts(const char *url);

/** Does not connect. CONFIG if the URL needs a module that is missing. */
enum status source_linked_check(const char *url, struct diag *diag) MUST_CHECK;

/** As source_reader_open, for a URL that this reader accepts. */
enum status source_linked_open(const char *url, struct source_reader *reader,
                               struct diag *diag) MUST_CHECK;

#endif
