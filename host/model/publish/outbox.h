/*
 * Outbox -- messages waiting to be published, staged in the transaction that
 * caused them. This module never begins or commits.
 *
 * A route and an event id identify a message. Staging it again with the same
 * content does nothing, and different content is refused.
 */
#ifndef HOST_MODEL_PUBLISH_OUTBOX_H
#define HOST_MODEL_PUBLISH_OUTBOX_H

#include "base/arena.h"
#include "base/log.h"
#include "base/uuid.h"
#include "driver/db/db.h"
#include "model/outgoing.h"
#include "model/publish/hlc.h"
#include "store/schema/names.h"

/** The context for staging messages. */
struct outbox {
    struct db *db;
    const struct names *names;
    struct uuid_source *ids;
    /** NULL while the relay is off: rows are staged for another relay, without
     * stamps, resend counters or cancellations. */
    struct hlc *hlc;
    const struct log *log;
    /** The outbox_route_bit of each route that outbox_outgoing has staged for,
     * even if that was rolled back. The relays' host clears it. */
    uint64_t staged_routes;
};

/** Several routes may share a bit. */
uint64_t outbox_route_bit(struct text route);

/**
 * Queues the messages in order, as pending from `now_us` (microseconds since
 * 1970, UTC). One query finds the ids that are in use.
 * Statuses and *bad are as for struct outgoing_stage. `arena` holds the queued
 * data.
 */
enum status outbox_stage(const struct outbox *outbox,
                         const struct outgoing *messages, size_t count,
                         int64_t now_us, struct arena *arena, size_t *bad,
                         struct diag *diag) MUST_CHECK;

/** Wraps outbox_stage for the lower layers. The outbox is borrowed. */
struct outgoing_stage outbox_outgoing(struct outbox *outbox);

/* Helpers for the modules of this folder. */

static inline struct text outbox_text(struct db_rows *row, size_t column)
{
    return db_is_null(row, column) ? TEXT_NONE : db_get_text(row, column);
}

static inline struct db_value outbox_uuid(const struct uuid *id)
{
    return id != NULL ? db_uuid(*id) : db_null();
}

/** A time as any program may have stored it, or 0. Text without a zone is UTC,
 * and an integer is in seconds or, if too large for that, in milliseconds. */
int64_t outbox_time(struct db_rows *row, size_t column);

#endif
