/*
 * Outbox source -- one publisher's rows of OUTBOX, as the relay drains them.
 */
#ifndef HOST_FEATURE_OUTBOX_OUTBOX_SOURCE_H
#define HOST_FEATURE_OUTBOX_OUTBOX_SOURCE_H

#include "driver/net/relay_source.h"
#include "model/publish/outbox.h"
#include "model/publisher.h"

/** Borrows its arguments. Published rows are deleted after `keep_us`; 0 keeps
 * them. */
struct relay_source outbox_source(const struct outbox *outbox,
                                  const struct publisher *publisher,
                                  int64_t keep_us);

/** Runs a query for id, key, enum relay_state and one or two due times. */
enum status outbox_source_scan(struct db *db, struct db_statement statement,
                               relay_candidate_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

/** Runs a query with the columns of outbox_claimed.sql. */
enum status outbox_source_read(struct db *db, struct db_statement statement,
                               relay_row_fn fn, void *arg,
                               struct diag *diag) MUST_CHECK;

#endif
