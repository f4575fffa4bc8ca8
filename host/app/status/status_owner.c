#include "app/status/status_owner.h"

#include "app/status/status_word.h"

/* A host that is restarting gets this long to take its partitions. */
#define GRACE_US (10 * CLOCK_SECOND)

#include "sql_statements.h"

static struct status_consumer *consumer_of(struct status_report *report,
                                           struct text type, struct text name)
{
    for (size_t i = 0; i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        if (text_equal(text_of(consumer->type), type) &&
            text_equal(text_of(consumer->name), name))
            return consumer;
    }
    return NULL;
}

/* The rows of one instance are consecutive. */
static struct status_owner *owner_of(struct arena *arena,
                                     struct status_consumer *consumer,
                                     struct db_rows *row)
{
    struct text instance = db_get_text(row, 3);
    struct status_owner *owner;

    if (consumer->nowners > 0) {
        owner = &consumer->owners[consumer->nowners - 1];
        if (text_equal(text_of(owner->instance), instance))
            return owner;
    }
    consumer->owners = arena_grow(arena, consumer->owners, consumer->nowners,
                                  sizeof(*consumer->owners));
    owner = &consumer->owners[consumer->nowners++];
    owner->instance = arena_string(arena, instance);
    owner->host = db_is_null(row, 4) ? ""
                                     : arena_string(arena, db_get_text(row, 4));
    owner->live = db_get_bool(row, 5);
    owner->heartbeat_at = db_is_null(row, 6) ? 0 : db_get_timestamp(row, 6);
    return owner;
}

static enum status take(void *arg, struct db_rows *row, struct diag *diag)
{
    struct status_report *report = arg;
    struct status_consumer *consumer = consumer_of(report, db_get_text(row, 0),
                                                   db_get_text(row, 1));
    struct status_owner *owner;

    (void)diag;
    if (consumer == NULL)
        return STATUS_OK;
    owner = owner_of(&report->arena, consumer, row);
    owner->partitions = arena_grow(&report->arena, owner->partitions,
                                   owner->npartitions,
                                   sizeof(*owner->partitions));
    owner->partitions[owner->npartitions++] = db_get_int64(row, 2);
    return STATUS_OK;
}

static enum status find_silent(const struct status_reading *reading,
                               struct diag *diag)
{
    const struct status_report *report = reading->report;
    const int64_t overdue_us = reading->app->settings->lease_heartbeat_us +
                               CLOCK_SECOND;
    int64_t now;
    enum status status = db_clock(reading->app->db, &now, diag);

    for (size_t c = 0; status == STATUS_OK && c < report->nconsumers; c++)
        for (size_t i = 0; i < report->consumers[c].nowners; i++) {
            struct status_owner *owner = &report->consumers[c].owners[i];

            owner->silent = !owner->live ||
                            now - owner->heartbeat_at > overdue_us;
        }
    return status;
}

enum status status_owners_read(struct status_reading *reading,
                               struct diag *diag)
{
    enum status status = db_rows_each(reading->app->db, SQL(STATUS_OWNERS),
                                      take, reading->report, diag);

    return status == STATUS_OK ? find_silent(reading, diag) : status;
}

bool status_owner_missing(const struct status_consumer *consumer)
{
    if (consumer->lag <= 0 || consumer->owners_unread ||
        !status_word_is_in(consumer, CONSUMER_RUNNING))
        return false;
    for (size_t i = 0; i < consumer->nowners; i++)
        if (!consumer->owners[i].live)
            return true;
    return consumer->nowners == 0 && consumer->lag_us >= GRACE_US;
}

bool status_owner_lives(const struct status_consumer *consumer)
{
    for (size_t i = 0; i < consumer->nowners; i++)
        if (consumer->owners[i].live)
            return true;
    return false;
}

/* Whether some partition of the owner has not passed the oldest message. */
static bool is_behind(const struct status_consumer *consumer,
                      const struct status_owner *owner)
{
    const struct status_source *source = consumer->sources;

    for (size_t i = 0; consumer->nsources == 1 && i < owner->npartitions; i++)
        if ((size_t)owner->partitions[i] < source->npositions &&
            source->positions[owner->partitions[i]] < consumer->lag_position)
            return true;
    return consumer->nsources != 1;
}

void status_owner_name(const struct status_consumer *consumer,
                       struct buffer *out)
{
    bool silent = false;
    const char *lead;

    for (size_t i = 0; i < consumer->nowners; i++)
        silent |= consumer->owners[i].silent;
    lead = silent ? "; no heartbeat comes from"
                  : "; the waiting partitions belong to";
    for (size_t i = 0; i < consumer->nowners; i++) {
        const struct status_owner *owner = &consumer->owners[i];

        if (silent ? !owner->silent : !is_behind(consumer, owner))
            continue;
        buffer_printf(out, "%s instance %s", lead, owner->instance);
        if (owner->host[0] != '\0')
            buffer_printf(out, " on host '%s'", owner->host);
        lead = ",";
    }
}
