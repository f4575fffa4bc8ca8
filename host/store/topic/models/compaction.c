#include "store/topic/models/compaction.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "sql_statements.h"
#include "store/topic/message.h"

#include <assert.h>

/* The messages that one statement found to delete. */
struct batch {
    const struct compaction_policy *policy;
    int64_t *positions;
    size_t count;
    size_t rows;
    int64_t through; /* position of the last row examined */
    int64_t expired; /* tombstones up to this position are deleted at any age */
    bool ended;      /* stopped at a row that must be kept */
    int64_t began;   /* monotonic start time */
    /* Microseconds spent waiting for the transaction to begin. */
    int64_t waited;
    int64_t done; /* monotonic time just before the commit */
};

/* --- topics -------------------------------------------------------------- */

static enum status take_topic(void *arg, struct db_rows *row, struct diag *diag)
{
    struct compaction *compaction = arg;

    (void)diag;
    buffer_clear(&compaction->topic);
    buffer_append_text(&compaction->topic, db_get_text(row, 0));
    buffer_clear(&compaction->source);
    buffer_append_string(&compaction->source, TOPIC_READ_MODEL);
    buffer_append_text(&compaction->source, buffer_text(&compaction->topic));
    compaction->through = db_is_null(row, 1) ? COMPACTION_NEVER
                                             : db_get_int64(row, 1);
    /* Without a mark, nothing is readable yet. */
    compaction->mark = db_is_null(row, 2) ? 0 : db_get_int64(row, 2);
    compaction->reached = compaction->through > 0 ? compaction->through : 0;
    compaction->swept = 0;
    return STATUS_OK;
}

enum status compaction_next(struct db *db, struct compaction *compaction,
                            bool *found, struct diag *diag)
{
    struct buffer before = compaction->topic;
    const struct db_value param = db_text_value(
        before.len > 0 ? buffer_text(&before) : text_of(""));
    enum status status;

    compaction->topic = BUFFER_EMPTY;
    status = db_rows_each(db, SQL(COMPACTION_TOPIC, param), take_topic,
                          compaction, diag);
    *found = status == STATUS_OK && compaction->topic.len > 0;
    buffer_free(&before);
    return status;
}

void compaction_free(struct compaction *compaction)
{
    buffer_free(&compaction->topic);
    buffer_free(&compaction->source);
}

/* --- a range of messages -------------------------------------------------- */

static void pass(struct batch *batch, int64_t position, bool found,
                 int64_t gone)
{
    batch->rows++;
    batch->through = position;
    if (found)
        batch->positions[batch->count++] = gone;
}

static enum status take_superseded(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    struct batch *batch = arg;
    bool found = !db_is_null(row, 1);

    (void)diag;
    batch->ended |= db_get_timestamp(row, 2) >= batch->policy->before_us;
    if (!batch->ended)
        pass(batch, db_get_int64(row, 0), found,
             found ? db_get_int64(row, 1) : 0);
    return STATUS_OK;
}

static enum status take_tombstone(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct batch *batch = arg;
    bool tombstone = db_get_bool(row, 1);

    (void)diag;
    batch->ended |= tombstone && db_get_int64(row, 0) > batch->expired &&
                    db_get_timestamp(row, 2) >= batch->policy->tombstones_us;
    if (!batch->ended)
        pass(batch, db_get_int64(row, 0), tombstone, db_get_int64(row, 0));
    return STATUS_OK;
}

/* Finds the topic's next position, skipping the messages of other topics in one
 * step. */
static enum status first_after(struct db *db,
                               const struct compaction *compaction,
                               int64_t after, int64_t upto, int64_t *first,
                               bool *found, struct diag *diag)
{
    return db_query_int64(db,
                          SQL(COMPACTION_FIRST,
                              db_text_value(buffer_text(&compaction->topic)),
                              db_integer(after), db_integer(upto)),
                          first, found, diag);
}

/* Reads up to one batch of messages after `after`, and advances batch->through
 * past them and the gaps between them. */
static enum status read_batch(struct db *db,
                              const struct compaction *compaction,
                              enum sql_statement statement, db_row_fn fn,
                              int64_t after, int64_t upto, struct batch *batch,
                              struct diag *diag)
{
    size_t limit = batch->policy->messages;
    int64_t end = upto - after < SIZE(COMPACTION_WINDOW)
                      ? upto
                      : after + SIZE(COMPACTION_WINDOW);
    const struct db_value params[] = {
        db_text_value(buffer_text(&compaction->topic)), db_integer(after),
        db_integer(end), db_integer((int64_t)limit)};
    int64_t first = 0;
    bool found = true;
    enum status status;

    batch->positions = mem_alloc(limit * sizeof(*batch->positions));
    batch->through = after;
    status = db_rows_each(db, DB_BIND_ALL(statement, params), fn, batch, diag);
    if (status != STATUS_OK || batch->ended || batch->rows == limit)
        return status;
    batch->through = end;
    if (batch->rows == 0 && end < upto) {
        status = first_after(db, compaction, end, upto, &first, &found, diag);
        batch->through = found ? first - 1 : upto;
    }
    return status;
}

/* Records the time before committing, because the commit's duration does not
 * depend on the batch size. */
static enum status end(struct db *db, enum status status, struct batch *batch,
                       struct diag *diag)
{
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    batch->done = clock_monotonic();
    return db_end(db, status, diag);
}

/* A single-writer database waits here for other writers. That time is measured
 * separately, because it is not the batch's cost. */
static enum status begin(struct db *db, struct batch *batch, struct diag *diag)
{
    int64_t asked = clock_monotonic();
    enum status status = db_begin(db, diag);

    batch->waited = clock_monotonic() - asked;
    return status;
}

static void report_on(const struct batch *batch, int64_t upto,
                      struct compaction_report *report)
{
    int64_t now = clock_monotonic();
    int64_t began = batch->began + batch->waited;

    *report = (struct compaction_report){
        .passed = (int64_t)batch->rows,
        .deleted = (int64_t)batch->count,
        .work_us = (batch->done != 0 ? batch->done : now) - began,
        .cost_us = now - began,
        .more = !batch->ended && batch->through < upto,
    };
}

static enum status delete_all(struct db *db,
                              const struct compaction *compaction,
                              const struct batch *batch, struct diag *diag)
{
    const struct db_value params[] = {
        db_text_value(buffer_text(&compaction->topic)),
        db_integers(batch->positions, batch->count)};

    if (batch->count == 0)
        return STATUS_OK;
    return db_write(db, DB_BIND_ALL(SQL_COMPACTION_DELETE, params), diag);
}

static enum status take_time(void *arg, struct db_rows *row, struct diag *diag)
{
    int64_t *since = arg;

    (void)diag;
    *since = db_get_timestamp(row, 2);
    return STATUS_OK;
}

enum status compaction_waiting(struct db *db,
                               const struct compaction *compaction,
                               int64_t *since_us, struct diag *diag)
{
    const struct db_value params[] = {
        db_text_value(buffer_text(&compaction->topic)),
        db_integer(compaction->reached), db_integer(compaction->mark),
        db_integer(1)};

    *since_us = 0;
    return db_rows_each(db, DB_BIND_ALL(SQL_COMPACTION_TOMBSTONES, params),
                        take_time, since_us, diag);
}

/* --- superseded messages ---------------------------------------------------
 */

static enum status record(struct db *db, const struct compaction *compaction,
                          int64_t through, struct diag *diag)
{
    const struct db_value source = db_text_value(
        buffer_text(&compaction->source));
    const struct db_value begin[] = {source, db_integer(through)};
    const struct db_value move[] = {source, db_integer(compaction->through),
                                    db_integer(through)};

    if (compaction->through == COMPACTION_NEVER)
        return db_queue(db, DB_BIND_ALL(SQL_COMPACTION_BEGIN, begin), 1, -1,
                        diag);
    return db_queue(db, DB_BIND_ALL(SQL_COMPACTION_MOVE, move), 1, -1, diag);
}

/* Finds the position to which compaction may advance. */
static enum status find_end(struct db *db, const struct compaction *compaction,
                            int64_t *upto, struct diag *diag)
{
    struct compaction_holder holder;
    enum status status = compaction_hold(db, buffer_text(&compaction->source),
                                         &holder, diag);

    *upto = holder.found && holder.position < compaction->mark
                ? holder.position
                : compaction->mark;
    compaction_holder_free(&holder);
    return status;
}

/* A reader may have started or been reset since the batch was read. The caller
 * has locked the progress, so no further reader can do that. */
static enum status check_holds(struct db *db,
                               const struct compaction *compaction,
                               const struct batch *batch, struct diag *diag)
{
    int64_t upto = 0;
    enum status status = db_flush(db, NULL, diag);

    if (status == STATUS_OK)
        status = find_end(db, compaction, &upto, diag);
    if (status != STATUS_OK || upto >= batch->through)
        return status;
    return diag_set(diag, STATUS_CONFLICT,
                    "a reader now needs older messages of topic %s",
                    compaction->source.data);
}

/* Writes the progress first, so that a host with stale progress conflicts there
 * before it locks anything else. */
static enum status write_superseded(struct db *db,
                                    struct compaction *compaction,
                                    struct batch *batch, struct diag *diag)
{
    enum status status = begin(db, batch, diag);

    if (status != STATUS_OK)
        return status;
    status = record(db, compaction, batch->through, diag);
    if (status == STATUS_OK)
        status = check_holds(db, compaction, batch, diag);
    if (status == STATUS_OK)
        status = delete_all(db, compaction, batch, diag);
    status = end(db, status, batch, diag);
    if (status == STATUS_OK)
        compaction->through = batch->through;
    if (status != STATUS_UNIQUE)
        return status;
    return diag_set(diag, STATUS_CONFLICT,
                    "another host has begun to compact topic %s",
                    compaction->source.data);
}

/* Ends the batch if its first message is too young. Each pass would otherwise
 * read the same full batch in vain. */
static enum status check_first(struct db *db,
                               const struct compaction *compaction,
                               int64_t upto, struct batch *batch,
                               struct diag *diag)
{
    struct compaction window = *compaction;
    int64_t since;
    enum status status;

    window.mark = upto - window.reached < SIZE(COMPACTION_WINDOW)
                      ? upto
                      : window.reached + SIZE(COMPACTION_WINDOW);
    status = compaction_waiting(db, &window, &since, diag);
    batch->through = window.reached;
    batch->ended = since != 0 && since >= batch->policy->before_us;
    return status;
}

enum status compaction_step(struct db *db,
                            const struct compaction_policy *policy,
                            struct compaction *compaction,
                            struct compaction_report *report, struct diag *diag)
{
    struct batch batch = {.policy = policy, .began = clock_monotonic()};
    int64_t after = compaction->reached, upto = compaction->mark;
    enum status status = STATUS_OK;

    assert(!db_in_transaction(db));
    *report = (struct compaction_report){.passed = 0};
    if (after < upto)
        status = find_end(db, compaction, &upto, diag);
    if (status == STATUS_OK && after < upto)
        status = check_first(db, compaction, upto, &batch, diag);
    if (status == STATUS_OK && after < upto && !batch.ended)
        status = read_batch(db, compaction, SQL_COMPACTION_SUPERSEDED,
                            take_superseded, after, upto, &batch, diag);
    /* Do not record progress for a range that has no messages of this topic. */
    if (status == STATUS_OK && batch.rows > 0)
        status = write_superseded(db, compaction, &batch, diag);
    if (status == STATUS_OK && after < upto) {
        compaction->reached = batch.through;
        report_on(&batch, upto, report);
    }
    mem_free(batch.positions);
    return status;
}

/* --- tombstones ---------------------------------------------------------- */

/* Finds the position up to which tombstones may be deleted. A topic that was
 * never compacted keeps all tombstones. A consumer that subscribes meanwhile is
 * safe, because the older messages of the deleted keys are already gone. */
static enum status find_limit(struct db *db,
                              const struct compaction *compaction,
                              int64_t *limit, struct diag *diag)
{
    struct compaction_holder holder;
    enum status status = compaction_slowest(
        db, buffer_text(&compaction->source), &holder, diag);

    *limit = compaction->through;
    if (holder.found && holder.position < *limit)
        *limit = holder.position;
    compaction_holder_free(&holder);
    return status;
}

static enum status write_swept(struct db *db,
                               const struct compaction *compaction,
                               struct batch *batch, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (batch->count == 0)
        return STATUS_OK;
    status = begin(db, batch, diag);
    if (status != STATUS_OK)
        return status;
    return end(db, delete_all(db, compaction, batch, diag), batch, diag);
}

static enum status read_expired(struct db *db,
                                const struct compaction *compaction,
                                int64_t *expired, struct diag *diag)
{
    struct buffer name = BUFFER_EMPTY;
    struct db_value param;
    bool found = false;
    enum status status;

    buffer_printf(&name, COMPACTION_EXPIRED "%s", compaction->topic.data);
    param = db_string(name.data);
    status = db_query_int64(db, SQL(COMPACTION_POSITION, param), expired,
                            &found, diag);
    buffer_free(&name);
    if (!found)
        *expired = 0;
    return status;
}

enum status compaction_expire_tombstones(struct db *db,
                                         const struct names *names,
                                         const char *projection,
                                         struct diag *diag)
{
    static const struct db_column columns[] = {
        {"topic_name", DB_TEXT, DB_KEY},
        {"compacted_through", DB_INT64, DB_SET}};
    const struct db_table table = {names->table[TABLE_TOPIC_COMPACTION],
                                   columns, 2, DB_HOST};
    struct db_value values[] = {db_string(projection), db_integer(0)};
    struct buffer name = BUFFER_EMPTY;
    bool found;
    enum status status = db_query_int64(db, SQL(READ_MODEL_LAST, values[0]),
                                        &values[1].as.integer, &found, diag);

    if (status != STATUS_OK || !found)
        return status;
    buffer_printf(&name, COMPACTION_EXPIRED "%s", projection);
    values[0] = db_string(name.data);
    status = db_queue_bulk(db, DB_UPSERT, &table, values, 1, -1, diag);
    if (status == STATUS_OK)
        status = db_flush(db, NULL, diag);
    buffer_free(&name);
    return status;
}

enum status compaction_sweep(struct db *db,
                             const struct compaction_policy *policy,
                             struct compaction *compaction,
                             struct compaction_report *report,
                             struct diag *diag)
{
    struct batch batch = {.policy = policy, .began = clock_monotonic()};
    int64_t limit;
    enum status status;

    assert(!db_in_transaction(db));
    *report = (struct compaction_report){.passed = 0};
    status = read_expired(db, compaction, &batch.expired, diag);
    if (status != STATUS_OK || (policy->tombstones_us == INT64_MIN &&
                                batch.expired <= compaction->swept))
        return status;
    status = find_limit(db, compaction, &limit, diag);
    if (policy->tombstones_us == INT64_MIN && batch.expired < limit)
        limit = batch.expired;
    if (status != STATUS_OK || compaction->swept >= limit)
        return status;
    status = read_batch(db, compaction, SQL_COMPACTION_TOMBSTONES,
                        take_tombstone, compaction->swept, limit, &batch, diag);
    if (status == STATUS_OK)
        status = write_swept(db, compaction, &batch, diag);
    if (status == STATUS_OK) {
        compaction->swept = batch.through;
        report_on(&batch, limit, report);
    }
    mem_free(batch.positions);
    return status;
}
