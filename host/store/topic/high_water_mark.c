#include "store/topic/high_water_mark.h"

#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/mark_horizon.h"
#include "store/topic/message.h"
#include "store/topic/read_model_topic.h"

#include <assert.h>
#include <inttypes.h>

/* Attempts of the compare-and-set before CONFLICT is returned. */
#define ADVANCE_TRIES 10

static enum status take_mark(void *arg, struct db_rows *row, struct diag *diag)
{
    struct high_water_mark *mark = arg;

    (void)diag;
    if (db_is_null(row, 2))
        return STATUS_OK;
    mark->mark = db_get_int64(row, 0);
    mark->start = db_get_int64(row, 1);
    mark->end = db_get_int64(row, 2);
    return STATUS_OK;
}

static enum status read_row(struct db_rows *rows, const char *topic,
                            struct high_water_mark *mark, bool *left,
                            struct diag *diag)
{
    bool more;
    enum status status = db_next(rows, &more, diag);

    if (status != STATUS_OK)
        return status;
    if (!more)
        return diag_set(diag, STATUS_CONFIG,
                        "topic %s has no high-water mark in this database; run "
                        "`moontide schema upgrade`",
                        topic);
    if (db_is_null(rows, 2))
        return diag_set(diag, STATUS_CONFIG,
                        "topic %s has no position counter in this database; "
                        "run `moontide schema upgrade`",
                        topic);
    (void)take_mark(mark, rows, diag);
    *left = db_get_bool(rows, 3);
    return db_next(rows, &more, diag);
}

static bool has_sequence(const struct db *db)
{
    return (db_abilities(db) & DB_CAN_SEQUENCE) != 0;
}

const char *high_water_mark_of(const struct db *db, const char *topic)
{
    if (has_sequence(db) && read_model_topic_projection(topic) != NULL)
        return HIGH_WATER_MARK_READ_MODELS;
    return topic;
}

const char *high_water_mark_name(enum high_water_mark_kind kind)
{
    static const char *const names[] = {TOPIC_EVENT_STORE, TOPIC_EVENT_CAPTURE,
                                        HIGH_WATER_MARK_READ_MODELS};

    return names[kind];
}

enum high_water_mark_kind high_water_mark_kind_of(const char *topic)
{
    enum high_water_mark_kind kind = HIGH_WATER_MARK_EVENTS;

    if (read_model_topic_projection(topic) != NULL)
        return HIGH_WATER_MARK_MODELS;
    while (kind < HIGH_WATER_MARK_KINDS &&
           strcmp(topic, high_water_mark_name(kind)) != 0)
        kind++;
    return kind;
}

static enum status take_glance(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct high_water_mark *seen = arg;

    (void)diag;
    for (enum high_water_mark_kind kind = 0; kind < HIGH_WATER_MARK_KINDS;
         kind++)
        if (text_equal(db_get_text(row, 0),
                       text_of(high_water_mark_name(kind))))
            seen[kind] = (struct high_water_mark){.mark = db_get_int64(row, 1),
                                                  .end = db_get_int64(row, 2)};
    return STATUS_OK;
}

enum status high_water_mark_queue(struct db *db, const char *topic,
                                  struct high_water_mark *mark,
                                  struct diag *diag)
{
    const struct db_value params[] = {db_string(high_water_mark_of(db, topic)),
                                      db_null()};

    *mark = (struct high_water_mark){.end = -1};
    return db_queue_query(db, DB_BIND_ALL(SQL_MARK_READ, params), take_mark,
                          mark, -1, diag);
}

static enum status glance_at_counters(struct db *db,
                                      struct high_water_mark *seen,
                                      struct diag *diag)
{
    enum status status = STATUS_OK;

    for (enum high_water_mark_kind kind = 0;
         status == STATUS_OK && kind < HIGH_WATER_MARK_KINDS; kind++)
        status = high_water_mark_queue(db, high_water_mark_name(kind),
                                       &seen[kind], diag);
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    db_rollback(db);
    return status;
}

enum status
high_water_mark_glance(struct db *db, const struct mark_detector *follower,
                       struct high_water_mark seen[HIGH_WATER_MARK_KINDS],
                       struct diag *diag)
{
    const struct db_sql *sql;
    enum status status;

    for (size_t kind = 0; kind < HIGH_WATER_MARK_KINDS; kind++)
        seen[kind] = (struct high_water_mark){.end = -1};
    if (!has_sequence(db))
        return glance_at_counters(db, seen, diag);
    sql = db_sql_of(db, SQL_MARK_GLANCE);
    if (follower == NULL)
        return db_rows_each(db, DB_BIND(sql), take_glance, seen, diag);
    status = mark_horizon_begin_follow(db, follower, diag);
    if (status == STATUS_OK)
        status = db_queue_query(db, DB_BIND(sql), take_glance, seen, -1, diag);
    return db_end(db, status, diag);
}

static enum status read_as(struct db *db, const char *topic, const char *owner,
                           struct high_water_mark *mark, bool *left,
                           struct diag *diag)
{
    struct high_water_mark read = {0};
    struct db_rows *rows;
    enum status status;

    status = db_query(db, SQL(MARK_READ, db_string(topic), db_string(owner)),
                      &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = read_row(rows, topic, &read, left, diag);
    db_rows_close(rows);
    if (status == STATUS_OK)
        *mark = read;
    return status;
}

enum status high_water_mark_read(struct db *db, const char *topic,
                                 struct high_water_mark *mark,
                                 struct diag *diag)
{
    bool left;

    return read_as(db, high_water_mark_of(db, topic), NULL, mark, &left, diag);
}

enum status high_water_mark_leave(struct db *db, const char *owner,
                                  struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_write(db, SQL(MARK_LEAVE, db_string(owner)), diag);
    return db_end(db, status, diag);
}

enum status high_water_mark_check(const char *topic,
                                  const struct high_water_mark *mark,
                                  struct diag *diag)
{
    if (mark->end >= mark->mark)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_REFUSED,
        "topic %s ends at position %" PRId64
        ", below its high-water mark %" PRId64
        ": this is an older copy of the database, and consumers have "
        "seen positions that it lacks; restore the newer copy, or "
        "rebuild the consumers",
        topic, mark->end, mark->mark);
}

/* *moved is false if another host moved the mark first. */
static enum status move(struct db *db, const char *topic,
                        const struct mark_detector *detector,
                        const struct high_water_mark *mark, bool *moved,
                        struct diag *diag)
{
    const struct db_value params[] = {
        db_string(topic), db_integer(mark->mark), db_integer(mark->end),
        db_string(detector->owner), db_integer(detector->lease_us)};
    enum status status;

    status = db_begin(db, diag);
    if (status != STATUS_OK)
        return status;
    status = db_queue(db, DB_BIND_ALL(SQL_MARK_ADVANCE, params), 1, -1, diag);
    status = db_end(db, status, diag);
    *moved = status == STATUS_OK;
    return status == STATUS_CONFLICT && !db_is_lock_timeout(diag) ? STATUS_OK
                                                                  : status;
}

static enum status follow_counter(struct db *db, const char *topic,
                                  struct mark_detector *detector,
                                  struct high_water_mark *mark,
                                  struct diag *diag)
{
    struct high_water_mark read = detector->seen;
    /* The move checks the mark, the counter and the lease itself. */
    const bool known = read.end > read.mark && !detector->left;

    detector->seen.end = 0;
    for (int i = 0; i < ADVANCE_TRIES; i++) {
        bool moved = false;
        enum status status = known && i == 0
                                 ? STATUS_OK
                                 : read_as(db, topic, detector->owner, &read,
                                           &detector->left, diag);

        if (status != STATUS_OK)
            return status;
        status = high_water_mark_check(topic, &read, diag);
        if (status != STATUS_OK)
            return status;
        if (read.end == read.mark || detector->left) {
            *mark = read;
            return STATUS_OK;
        }
        status = move(db, topic, detector, &read, &moved, diag);
        if (status != STATUS_OK)
            return status;
        if (moved) {
            read.mark = read.end;
            *mark = read;
            return STATUS_OK;
        }
    }
    return diag_set(diag, STATUS_CONFLICT,
                    "the high-water mark of topic %s was moved by another "
                    "process on every attempt",
                    topic);
}

enum status high_water_mark_detect(struct db *db, const char *topic,
                                   struct mark_detector *detector,
                                   struct high_water_mark *mark,
                                   struct diag *diag)
{
    assert(!db_in_transaction(db));
    if (has_sequence(db))
        return mark_horizon_advance(db, high_water_mark_of(db, topic), detector,
                                    mark, diag);
    return follow_counter(db, topic, detector, mark, diag);
}

enum status high_water_mark_advance(struct db *db, const char *topic,
                                    struct high_water_mark *mark,
                                    struct diag *diag)
{
    struct mark_detector detector = {.blocked = ""};

    return high_water_mark_detect(db, topic, &detector, mark, diag);
}

enum status high_water_mark_poll(struct db *db, const char *topic,
                                 int64_t *upto, struct diag *diag)
{
    struct high_water_mark mark;
    bool held = false;
    enum status status;

    assert(!db_in_transaction(db));
    status = high_water_mark_read(db, topic, &mark, diag);
    if (status == STATUS_OK && has_sequence(db) && mark.end > mark.mark)
        status = mark_horizon_held(db, high_water_mark_of(db, topic), &held,
                                   diag);
    if (status != STATUS_OK)
        return status;
    *upto = held || mark.end < mark.mark ? mark.mark : mark.end;
    return STATUS_OK;
}

enum status high_water_mark_blocker(struct db *db, const char *topic,
                                    struct buffer *out, struct diag *diag)
{
    if (!has_sequence(db))
        return STATUS_OK;
    return mark_horizon_blocker(db, high_water_mark_of(db, topic), out, diag);
}

int64_t high_water_mark_readable(const struct db *db,
                                 const struct high_water_mark *mark)
{
    if (has_sequence(db) || mark->end < mark->mark)
        return mark->mark;
    return mark->end;
}
