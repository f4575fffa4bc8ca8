/*
 * Foreign source -- another program's outbox table, as the relay drains it.
 * Claims and failures are kept in OUTBOX_CLAIMS, and copied in the same
 * transaction to the columns that the table has for them. A row that the table
 * refuses to update is parked in OUTBOX_CLAIMS alone.
 */
#ifndef HOST_FEATURE_OUTBOX_FOREIGN_SOURCE_H
#define HOST_FEATURE_OUTBOX_FOREIGN_SOURCE_H

#include "base/log.h"
#include "driver/net/relay_source.h"
#include "model/publish/outbox.h"
#include "model/publisher.h"

/** Borrows its arguments. Fails as foreign_table_open does. */
enum status foreign_source_open(const struct outbox *outbox,
                                const struct foreign_outbox *declared,
                                const struct log *log, struct relay_source *out,
                                struct diag *diag) MUST_CHECK;

#endif
