#include "feature/outbox/outbox_source.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "driver/db/db_queue_query.h"
#include "model/publish/outbox_stamp.h"
#include "sql_statements.h"

struct source {
    struct db *db;
    const struct publisher *publisher;
    int64_t keep_us;
};

struct reading {
    relay_candidate_fn candidate;
    relay_row_fn row;
    void *arg;
};

static enum status take_candidate(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    const struct reading *reading = arg;
    struct relay_candidate candidate = {
        .id = db_get_text(row, 0),
        .key = outbox_text(row, 1),
        .state = (enum relay_state)db_get_int64(row, 2),
        .due_at = outbox_time(row, 3),
    };

    (void)diag;
    if (db_columns(row) > 4 && outbox_time(row, 4) > candidate.due_at)
        candidate.due_at = outbox_time(row, 4);
    reading->candidate(reading->arg, &candidate);
    return STATUS_OK;
}

enum status outbox_source_scan(struct db *db, struct db_statement statement,
                               relay_candidate_fn fn, void *arg,
                               struct diag *diag)
{
    struct reading reading = {.candidate = fn, .arg = arg};
    struct db_sql streamed = *db_resolve(db, statement);

    streamed.large = true;
    statement.sql = &streamed;
    return db_rows_each(db, statement, take_candidate, &reading, diag);
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct relay_row claimed = {
        .id = db_get_text(row, 0),
        .attempts = (int)db_get_int64(row, 1),
        .event.id = outbox_text(row, 2),
        .event.type = outbox_text(row, 3),
        .event.payload = outbox_text(row, 4),
        .event.time_us = outbox_time(row, 5),
        .event.tenant_id = outbox_text(row, 6),
        .event.execution_id = outbox_text(row, 7),
        .event.correlation_id = outbox_text(row, 8),
        .event.causation_id = outbox_text(row, 9),
        .event.traceparent = outbox_text(row, 10),
        .event.metadata = outbox_text(row, 11),
        .event.hlc = db_is_null(row, 12) ? 0 : db_get_int64(row, 12),
        .event.content_type = outbox_text(row, 13),
    };

    (void)diag;
    claimed.event.resend = outbox_stamp_resends(claimed.event.metadata);
    if (claimed.event.id.len == 0 || claimed.event.type.len == 0)
        claimed.error = "the row has no event id or no type";
    reading->row(reading->arg, &claimed);
    return STATUS_OK;
}

enum status outbox_source_read(struct db *db, struct db_statement statement,
                               relay_row_fn fn, void *arg, struct diag *diag)
{
    struct reading reading = {.row = fn, .arg = arg};
    struct db_sql streamed = *db_resolve(db, statement);

    streamed.large = true;
    statement.sql = &streamed;
    return db_rows_each(db, statement, take_row, &reading, diag);
}

static enum status scan(void *self, size_t limit, relay_candidate_fn fn,
                        void *arg, struct diag *diag)
{
    const struct source *source = self;

    return outbox_source_scan(source->db,
                              SQL(OUTBOX_SCAN,
                                  db_string(source->publisher->name),
                                  db_integer((int64_t)limit),
                                  db_boolean(!source->publisher->continues)),
                              fn, arg, diag);
}

static enum status claim_rows(void *self, const struct relay_claim *claim,
                              const struct text *ids, size_t count,
                              relay_row_fn fn, void *arg, struct diag *diag)
{
    const struct source *source = self;
    const struct db_value params[] = {
        db_texts(ids, count), db_uuid(claim->token), db_timestamp(claim->now),
        db_timestamp(claim->expires_at)};
    bool separate = catalog_raw(db_dialect(source->db), SQL_OUTBOX_CLAIM)
                        .data != NULL;
    const size_t nparams = separate ? 2 : 4;
    struct reading reading = {.row = fn, .arg = arg};
    enum status status = db_begin(source->db, diag);

    if (status == STATUS_OK && separate)
        status = db_write(source->db, DB_BIND_ALL(SQL_OUTBOX_CLAIM, params),
                          diag);
    /* A result that travels with COMMIT is held whole, and rows may be large.
     */
    if (status == STATUS_OK && count == 1)
        status = db_queue_query(source->db,
                                DB_BIND_N(SQL_OUTBOX_CLAIMED, params, nparams),
                                take_row, &reading, -1, diag);
    else if (status == STATUS_OK)
        status = outbox_source_read(
            source->db, DB_BIND_N(SQL_OUTBOX_CLAIMED, params, nparams), fn, arg,
            diag);
    return db_end(source->db, status, diag);
}

static bool is_same(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

/* Consecutive rows with the same error share a statement. */
static enum status release(struct db *db, struct db_value token,
                           const struct relay_outcome *outcome,
                           struct diag *diag)
{
    const char *const *errors = outcome->unconfirmed;
    enum status status = STATUS_OK;

    for (size_t first = 0, end = 0;
         status == STATUS_OK && first < outcome->nreleased; first = end) {
        while (end < outcome->nreleased && is_same(errors[first], errors[end]))
            end++;
        status = db_write(db,
                          SQL(OUTBOX_RELEASE,
                              db_texts(outcome->released + first, end - first),
                              token, db_string(errors[first])),
                          diag);
    }
    return status;
}

static enum status store_outcomes(void *self, const struct relay_claim *claim,
                                  const struct relay_outcome *outcome,
                                  struct diag *diag)
{
    const struct source *source = self;
    const struct db_value token = db_uuid(claim->token);
    const struct db_value sent[] = {db_texts(outcome->sent, outcome->nsent),
                                    token, db_timestamp(claim->now)};
    enum status status = db_begin(source->db, diag);

    if (status == STATUS_OK && outcome->nsent > 0)
        status = db_write(source->db, DB_BIND_ALL(SQL_OUTBOX_SENT, sent), diag);
    if (status == STATUS_OK)
        status = release(source->db, token, outcome, diag);
    for (size_t i = 0; status == STATUS_OK && i < outcome->nfailed; i++) {
        const struct relay_failure *failure = &outcome->failed[i];
        const struct db_value params[] = {
            db_text_value(failure->id), token,
            db_string(failure->parked ? "parked" : "pending"),
            db_timestamp(failure->retry_at), db_string(failure->error)};

        status = db_write(source->db, DB_BIND_ALL(SQL_OUTBOX_FAIL, params),
                          diag);
    }
    return db_end(source->db, status, diag);
}

static enum status prune(void *self, int64_t now, bool *more, struct diag *diag)
{
    const struct source *source = self;
    const struct db_value params[] = {db_string(source->publisher->name),
                                      db_timestamp(now - source->keep_us),
                                      db_integer(SIZE(OUTBOX_PRUNE_ROWS))};
    int64_t deleted = 0;
    enum status status;

    if (source->keep_us == 0)
        return STATUS_OK;
    status = db_begin(source->db, diag);
    if (status == STATUS_OK)
        status = db_execute(source->db, DB_BIND_ALL(SQL_OUTBOX_PRUNE, params),
                            &deleted, diag);
    *more = deleted * 10 >= SIZE(OUTBOX_PRUNE_ROWS);
    return db_end(source->db, status, diag);
}

struct relay_source outbox_source(const struct outbox *outbox,
                                  const struct publisher *publisher,
                                  int64_t keep_us)
{
    static const struct relay_source_ops ops = {
        .scan = scan,
        .claim = claim_rows,
        .store_outcomes = store_outcomes,
        .prune = prune,
        .close = mem_free,
    };
    struct source *source = mem_alloc(sizeof(*source));

    *source = (struct source){outbox->db, publisher, keep_us};
    return (struct relay_source){&ops, source};
}
