/*
 * Source survey -- reads what `moontide new --from` must know about another
 * program's database. It never writes to that database.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_SURVEY_H
#define HOST_STORE_SOURCE_SOURCE_SURVEY_H

#include "store/source/source_table.h"
#include "store/topic/message.h"

/** Calls `fn` with the table and the name of each column in the default schema.
 * Lists nothing for a database that has no driver. */
enum status source_survey_columns(const char *url, source_row_fn fn, void *arg,
                                  struct diag *diag) MUST_CHECK;

/** Appends the name of a table that the source must also list, if there is one.
 */
enum status source_survey_omitted(struct source_table *table,
                                  struct buffer *name,
                                  struct diag *diag) MUST_CHECK;

/** Calls `fn` with each event in the table's last `positions` positions. The
 * message is valid during the call. */
enum status source_survey_events(struct source_table *table, int64_t positions,
                                 void (*fn)(void *arg,
                                            const struct message *message),
                                 void *arg, struct diag *diag) MUST_CHECK;

#endif
