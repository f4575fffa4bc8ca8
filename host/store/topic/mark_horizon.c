#include "store/topic/mark_horizon.h"

#include "base/clock.h"
#include "base/sizes.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdio.h>

/* Rounds before giving up on a mark that other hosts keep moving. */
#define ADVANCE_ROUNDS 10
/* Minimum interval between checks of the locks. */
#define ASK_PAUSE (CLOCK_SECOND / 4)
/* For this long after a poll found nothing blocking the mark, a cycle may skip
 * its first poll. */
#define FREE_US CLOCK_SECOND
/* Maximum number of lock holders named in a message. */
#define NAMED_MAX 3
/* Room for two quoted names of 63 bytes, with a dot between them. */
#define SEQUENCE_NAME_SIZE (2 * (2 * 63 + 2) + 2)

#define NOTHING_PENDING INT64_C(-1)

/* The result of one poll of the topic. */
struct watch {
    struct high_water_mark mark;
    int64_t pending_end; /* or NOTHING_PENDING */
    /* Transaction id taken after pending_end was read. */
    int64_t pending_horizon;
    int64_t lowest; /* lowest running transaction id, or `above` if none */
    int64_t above;  /* an id above all ended transactions */
    int64_t cache;
    /* Time when the sequence was last reset to CACHE 1; "" if never. */
    char repaired[MARK_MOMENT_SIZE];
    bool left;                         /* another owner holds the lease */
    char sequence[SEQUENCE_NAME_SIZE]; /* qualified and quoted */
};

/* --- polling -------------------------------------------------------------- */

static enum status no_row(const char *topic, const char *what,
                          struct diag *diag)
{
    return diag_set(diag, STATUS_CONFIG,
                    "topic %s has no %s in this database; run `moontide "
                    "schema upgrade`",
                    topic, what);
}

static enum status take_watch(struct db_rows *rows, const char *topic,
                              struct watch *watch, struct diag *diag)
{
    bool more;
    enum status status = db_next(rows, &more, diag);

    if (status != STATUS_OK)
        return status;
    if (!more)
        return no_row(topic, "high-water mark", diag);
    if (db_is_null(rows, 2))
        return no_row(topic, "position sequence", diag);
    watch->mark.mark = db_get_int64(rows, 0);
    watch->mark.start = db_get_int64(rows, 1);
    watch->mark.end = db_get_int64(rows, 2);
    watch->pending_end = watch->pending_horizon = NOTHING_PENDING;
    if (!db_is_null(rows, 3) && !db_is_null(rows, 4)) {
        watch->pending_end = db_get_int64(rows, 3);
        watch->pending_horizon = db_get_int64(rows, 4);
    }
    watch->lowest = db_get_int64(rows, 5);
    watch->above = db_get_int64(rows, 6);
    watch->cache = db_get_int64(rows, 7);
    text_clean(db_is_null(rows, 8) ? TEXT_LITERAL("") : db_get_text(rows, 8),
               watch->repaired, sizeof(watch->repaired));
    text_clean(db_get_text(rows, 9), watch->sequence, sizeof(watch->sequence));
    watch->left = db_get_bool(rows, 10);
    return db_next(rows, &more, diag);
}

/* Announces the poll that follows each write, so that the driver can send the
 * poll with the COMMIT. */
static void look_ahead(struct db *db, const char *topic, const char *owner)
{
    db_announce(db, SQL(MARK_WATCH, db_string(topic), db_string(owner)));
}

static enum status read_horizon(struct db *db, const char *topic,
                                const char *owner, struct watch *watch,
                                struct diag *diag)
{
    struct db_rows *rows;
    enum status status = db_query(
        db, SQL(MARK_WATCH, db_string(topic), db_string(owner)), &rows, diag);

    if (status != STATUS_OK)
        return status;
    status = take_watch(rows, topic, watch, diag);
    db_rows_close(rows);
    return status;
}

/* A horizon beyond this server's transaction ids comes from another cluster, so
 * it is replaced instead of awaited. */
static bool is_waiting(const struct watch *watch)
{
    return watch->pending_end > watch->mark.mark &&
           watch->pending_horizon < watch->above &&
           watch->pending_horizon > watch->lowest;
}

/* --- naming the blockers -------------------------------------------------- */

static void name_row(struct db_rows *rows, struct buffer *out)
{
    if (!db_is_null(rows, 1))
        buffer_printf(out, "prepared transaction \"" TEXT_FORMAT "\"",
                      TEXT_ARGS(db_get_text(rows, 1)));
    else if (!db_is_null(rows, 0))
        buffer_printf(out, "the session with pid %" PRId64,
                      db_get_int64(rows, 0));
    else
        buffer_append_string(out, "a prepared transaction");
    if (!db_is_null(rows, 2))
        buffer_printf(out, ", user " TEXT_FORMAT,
                      TEXT_ARGS(db_get_text(rows, 2)));
    if (!db_is_null(rows, 3) && db_get_text(rows, 3).len > 0)
        buffer_printf(out, ", application " TEXT_FORMAT,
                      TEXT_ARGS(db_get_text(rows, 3)));
    if (!db_is_null(rows, 4))
        buffer_printf(out, ", open for %" PRId64 " s", db_get_int64(rows, 4));
}

/* Appends the transactions or sessions in the result, and counts them. */
static enum status name_all(struct db *db, struct db_statement statement,
                            size_t *count, struct buffer *out,
                            struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(db, statement, &rows, diag);

    *count = 0;
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        if (++*count > NAMED_MAX)
            continue;
        buffer_append_string(out, *count > 1 ? "; " : "");
        name_row(rows, out);
    }
    db_rows_close(rows);
    if (status == STATUS_OK && *count > NAMED_MAX)
        buffer_printf(out, "; and %zu more", *count - NAMED_MAX);
    return status;
}

static enum status name_holders(struct db *db, const char *topic,
                                int64_t horizon, size_t *count,
                                struct buffer *out, struct diag *diag)
{
    return name_all(db,
                    SQL(MARK_HOLDERS, db_string(topic), db_integer(horizon)),
                    count, out, diag);
}

static void blocked_by_holders(const struct watch *watch, const char *holders,
                               struct buffer *out)
{
    buffer_printf(out,
                  "the high-water mark waits at %" PRId64
                  " (the end is %" PRId64
                  ") for a transaction that has allocated a position and is "
                  "still open: %s",
                  watch->mark.mark, watch->mark.end, holders);
}

static void blocked_by_cache(const struct watch *watch, const char *topic,
                             struct buffer *out)
{
    buffer_printf(out,
                  "the sequence of topic %s has CACHE %" PRId64
                  ", which lets sessions reserve positions: the high-water "
                  "mark stays at %" PRId64
                  ". Run ALTER SEQUENCE %s CACHE 1; then restart every program "
                  "that appends",
                  topic, watch->cache, watch->mark.mark, watch->sequence);
}

static enum status blocked_by_sessions(struct db *db, const char *topic,
                                       const struct watch *watch,
                                       struct buffer *out, struct diag *diag)
{
    struct buffer names = BUFFER_EMPTY;
    size_t count;
    enum status status = name_all(db, SQL(MARK_SESSIONS, db_string(topic)),
                                  &count, &names, diag);

    if (status == STATUS_OK && count > 0)
        buffer_printf(
            out,
            "the sequence of topic %s had a larger CACHE, and older sessions "
            "may have reserved positions: the high-water mark stays at %" PRId64
            " until they have ended: %s",
            topic, watch->mark.mark, names.data);
    buffer_free(&names);
    return status;
}

/* --- moving -------------------------------------------------------------- */

/* Commits if `status` is OK, and otherwise rolls back. */
static enum status end(struct db *db, const char *topic,
                       const struct mark_detector *detector, enum status status,
                       struct diag *diag)
{
    if (status == STATUS_OK) {
        look_ahead(db, topic, detector->owner);
        status = db_commit(db, NULL, diag);
    }
    db_rollback(db);
    if (status != STATUS_OK)
        db_withdraw(db);
    return status;
}

/* Records the pending end and horizon. The order matters: first the end is
 * read, then the transaction id is taken, and only then the snapshot that is
 * compared with that id. */
static enum status pend(struct db *db, const char *topic,
                        const struct mark_detector *detector,
                        const struct watch *watch, struct diag *diag)
{
    const struct db_value params[] = {
        db_string(topic), db_integer(watch->mark.mark),
        db_integer(watch->mark.end), db_string(detector->owner),
        db_integer(detector->lease_us)};
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_queue(db, SQL(MARK_OWN), DB_ANY_ROWS, 0, diag);
    if (status == STATUS_OK)
        status = db_queue(db, DB_BIND_ALL(SQL_MARK_PEND, params), DB_ANY_ROWS,
                          0, diag);
    return end(db, topic, detector, status, diag);
}

static enum status confirm(struct db *db, const char *topic,
                           const struct mark_detector *detector,
                           const struct watch *watch, struct diag *diag)
{
    const struct db_value params[] = {db_string(topic),
                                      db_integer(watch->mark.mark),
                                      db_integer(watch->pending_end),
                                      db_integer(watch->pending_horizon),
                                      db_string(detector->owner),
                                      db_integer(detector->lease_us)};
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_queue(db, DB_BIND_ALL(SQL_MARK_CONFIRM, params),
                          DB_ANY_ROWS, 0, diag);
    return end(db, topic, detector, status, diag);
}

enum status mark_horizon_begin_follow(struct db *db,
                                      const struct mark_detector *detector,
                                      struct diag *diag)
{
    const struct db_value params[] = {db_string(detector->owner),
                                      db_integer(detector->lease_us),
                                      db_integer(SIZE(MARK_FOLLOW_POSITIONS))};
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_queue(db, DB_BIND_ALL(SQL_MARK_FOLLOW, params), DB_ANY_ROWS,
                          0, diag);
    return status;
}

static enum status repair(struct db *db, struct mark_detector *detector,
                          struct diag *diag)
{
    enum status status = db_script(db, db_sql_of(db, SQL_MARK_REPAIR)->text,
                                   DB_HOST, diag);

    detector->repaired = status == STATUS_OK;
    return status;
}

static void set_blocked(struct mark_detector *detector,
                        const struct buffer *sentence)
{
    text_clean(buffer_text(sentence), detector->blocked,
               sizeof(detector->blocked));
}

/* Checks for holders of the sequence's lock, the only transactions that must be
 * awaited. If there are none, moves the mark and sets *again. */
static enum status ask(struct db *db, const char *topic,
                       struct mark_detector *detector,
                       const struct watch *watch, bool *again,
                       struct diag *diag)
{
    struct buffer holders = BUFFER_EMPTY;
    struct buffer sentence = BUFFER_EMPTY;
    int64_t now = clock_monotonic();
    size_t count = 0;
    enum status status;

    if (detector->asked_at != 0 && now - detector->asked_at < ASK_PAUSE)
        return STATUS_OK;
    detector->asked_at = now;
    status = name_holders(db, topic, watch->pending_horizon, &count, &holders,
                          diag);
    if (status == STATUS_OK && count == 0) {
        *again = true;
        detector->asked_at = 0;
        status = confirm(db, topic, detector, watch, diag);
    } else if (status == STATUS_OK) {
        blocked_by_holders(watch, holders.data, &sentence);
        set_blocked(detector, &sentence);
    }
    buffer_free(&holders);
    buffer_free(&sentence);
    return status;
}

/* Sets *holds if the sequence can hand out positions out of order: its CACHE is
 * above 1, or a session from before the repair is still open. Once those
 * sessions have ended, they need no further checks. */
static enum status guard(struct db *db, const char *topic,
                         struct mark_detector *detector,
                         const struct watch *watch, bool *holds,
                         struct diag *diag)
{
    struct buffer sentence = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    if (watch->cache != 1)
        blocked_by_cache(watch, topic, &sentence);
    else if (strcmp(watch->repaired, detector->outlived) != 0)
        status = blocked_by_sessions(db, topic, watch, &sentence, diag);
    *holds = sentence.len > 0;
    if (status == STATUS_OK && *holds)
        set_blocked(detector, &sentence);
    else if (status == STATUS_OK)
        memcpy(detector->outlived, watch->repaired, sizeof(watch->repaired));
    buffer_free(&sentence);
    return status;
}

/* Runs one round. *again is true if another poll may make progress. */
static enum status round_once(struct db *db, const char *topic,
                              struct mark_detector *detector,
                              const struct watch *watch, bool *again,
                              struct diag *diag)
{
    bool holds;
    enum status status;

    *again = watch->cache != 1 && detector->may_repair;
    if (*again)
        return repair(db, detector, diag);
    status = guard(db, topic, detector, watch, &holds, diag);
    if (status != STATUS_OK || holds)
        return status;
    if (is_waiting(watch))
        return ask(db, topic, detector, watch, again, diag);
    *again = true;
    return pend(db, topic, detector, watch, diag);
}

/* Moves the mark straight to the end that the caller has seen, if nothing
 * blocked the mark within the last FREE_US. The statement itself checks the
 * mark, the lease and the sequence. Sets *target if the move was attempted. */
static enum status move_to_end(struct db *db, const char *topic,
                               struct mark_detector *detector, int64_t *target,
                               struct diag *diag)
{
    const struct watch seen = {.mark = detector->seen};
    bool was_free = detector->free_at != 0 &&
                    clock_monotonic() - detector->free_at < FREE_US;

    detector->seen.end = detector->free_at = 0;
    if (!was_free || seen.mark.end <= seen.mark.mark)
        return STATUS_OK;
    if (high_water_mark_kind_of(topic) == HIGH_WATER_MARK_EVENTS &&
        detector->owner != NULL &&
        seen.mark.end - seen.mark.mark <= SIZE(MARK_FOLLOW_POSITIONS)) {
        /* A gap is usually an append that commits before the next cycle. */
        *target = seen.mark.mark + 1;
        return end(db, topic, detector,
                   mark_horizon_begin_follow(db, detector, diag), diag);
    }
    *target = seen.mark.end;
    return pend(db, topic, detector, &seen, diag);
}

enum status mark_horizon_advance(struct db *db, const char *topic,
                                 struct mark_detector *detector,
                                 struct high_water_mark *mark,
                                 struct diag *diag)
{
    struct watch watch = {.cache = 1};
    int64_t target = INT64_MAX;
    bool again = true;
    enum status status = move_to_end(db, topic, detector, &target, diag);

    if (status == STATUS_OK)
        status = read_horizon(db, topic, detector->owner, &watch, diag);
    if (watch.mark.end < target)
        target = watch.mark.end;
    for (int i = 0; status == STATUS_OK && i < ADVANCE_ROUNDS; i++) {
        status = high_water_mark_check(topic, &watch.mark, diag);
        if (status != STATUS_OK)
            return status;
        detector->left = watch.left;
        if (watch.mark.mark >= target || watch.left) {
            /* Only a host that waits to move the mark reports what blocks
             * it. */
            detector->blocked[0] = '\0';
            break;
        }
        status = round_once(db, topic, detector, &watch, &again, diag);
        if (status != STATUS_OK || !again)
            break;
        status = read_horizon(db, topic, detector->owner, &watch, diag);
    }
    if (status != STATUS_OK)
        return status;
    detector->follows = watch.cache == 1 && !watch.left &&
                        strcmp(watch.repaired, detector->outlived) == 0;
    if (detector->follows && !is_waiting(&watch))
        detector->free_at = clock_monotonic();
    *mark = watch.mark;
    return STATUS_OK;
}

/* --- for readers --------------------------------------------------------- */

enum status mark_horizon_held(struct db *db, const char *topic, bool *held,
                              struct diag *diag)
{
    struct buffer holders = BUFFER_EMPTY;
    size_t count = 0;
    enum status status = name_holders(db, topic, INT64_MAX, &count, &holders,
                                      diag);

    *held = count > 0;
    buffer_free(&holders);
    return status;
}

/* Appends the reason if the sequence's CACHE holds the mark. */
static enum status blocked_by_guard(struct db *db, const char *topic,
                                    struct watch *watch, struct buffer *out,
                                    struct diag *diag)
{
    enum status status = read_horizon(db, topic, NULL, watch, diag);

    if (status != STATUS_OK || watch->mark.end <= watch->mark.mark)
        return status;
    if (watch->cache != 1)
        blocked_by_cache(watch, topic, out);
    else if (watch->repaired[0] != '\0')
        status = blocked_by_sessions(db, topic, watch, out, diag);
    return status;
}

enum status mark_horizon_guarded(struct db *db, const char *topic,
                                 bool *guarded, struct diag *diag)
{
    struct buffer reason = BUFFER_EMPTY;
    struct watch watch = {.cache = 1};
    enum status status = blocked_by_guard(db, topic, &watch, &reason, diag);

    *guarded = reason.len > 0;
    buffer_free(&reason);
    return status;
}

enum status mark_horizon_blocker(struct db *db, const char *topic,
                                 struct buffer *out, struct diag *diag)
{
    struct buffer holders = BUFFER_EMPTY;
    struct watch watch = {.cache = 1};
    const size_t before = out->len;
    size_t count = 0;
    enum status status = blocked_by_guard(db, topic, &watch, out, diag);

    if (status != STATUS_OK || watch.mark.end <= watch.mark.mark ||
        out->len > before)
        return status;
    status = name_holders(db, topic, INT64_MAX, &count, &holders, diag);
    if (status == STATUS_OK && count > 0)
        blocked_by_holders(&watch, holders.data, out);
    buffer_free(&holders);
    return status;
}
