/*
 * Outbox -- messages that wait to be published, staged in the transaction of
 * what caused them (design 6). This module never begins or commits.
 *
 * A route and an event id name a message: the same again with the same content
 * changes nothing, with other content it is refused.
 */
#ifndef HOST_OUTBOX_OUTBOX_H
#define HOST_OUTBOX_OUTBOX_H

#include "base/arena.h"
#include "base/log.h"
#include "base/uuid.h"
#include "db/catalog.h"
#include "db/db.h"
#include "model/outgoing.h"
#include "outbox/hlc.h"
#include "schema/names.h"

/** What a transaction stages with. */
struct outbox {
    struct db *db;
    const struct catalog *catalog;
    const struct names *names;
    struct uuid_source *ids;
    /** NULL while the relay is off: rows are staged for another relay, without
     * stamps, resend counters or cancellations. */
    struct hlc *hlc;
    const struct log *log;
};

/**
 * Queues the messages, in order, as pending from `now_us` (microseconds since
 * 1970, UTC). Those with an id of their own, and those to be sent again, cost
 * one query for all of them.
 * Statuses and *bad: as of struct outgoing_stage. `arena` holds what is queued.
 */
enum status outbox_stage(const struct outbox *outbox,
                         const struct outgoing *messages, size_t count,
                         int64_t now_us, struct arena *arena, size_t *bad,
                         struct diag *diag) MUST_CHECK;

/** The same for the folders below; the outbox is borrowed. */
struct outgoing_stage outbox_outgoing(struct outbox *outbox);

/* Helpers for the modules of this folder. */

static inline struct text outbox_text(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? TEXT_NONE : db_get_text(row, column);
}

/** A time as any program may have stored it, or 0. Text without a zone is UTC,
 * and an integer is in seconds or, if too large for that, in milliseconds. */
int64_t outbox_time(struct db_rows *row, size_t column);

/** Commits if `status` is OK, and rolls back otherwise. */
static inline enum status outbox_commit(struct db *db, enum status status,
                                        struct diag *diag)
{
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    return status;
}

#endif
