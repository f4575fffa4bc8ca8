#include "feature/outbox/foreign_source.h"

#include "base/map.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "feature/outbox/foreign_work.h"
#include "feature/outbox/outbox_source.h"
#include "sql_statements.h"

struct source {
    const struct outbox *outbox;
    const struct foreign_outbox *declared;
    const struct log *log;
    struct foreign_rows rows;
    struct map missed; /* ids that a scan reported and a claim could not read */
    struct arena missed_ids;
    struct arena arena; /* memory for the current call */
};

/* Row ids, each followed by NUL. */
struct ids {
    struct arena *arena;
    struct text *items;
    size_t count;
};

static void ids_add(struct ids *ids, struct text id)
{
    ids->items = arena_grow(ids->arena, ids->items, ids->count, sizeof(id));
    ids->items[ids->count++] = arena_copy(ids->arena, id);
}

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    ids_add(arg, db_get_text(row, 0));
    return STATUS_OK;
}

static enum status scan(void *self, size_t limit, relay_candidate_fn fn,
                        void *arg, struct diag *diag)
{
    struct source *source = self;
    struct db *db = source->outbox->db;
    const struct db_value params[] = {db_string(source->declared->stored_as),
                                      db_string(source->declared->route),
                                      db_integer((int64_t)limit)};
    enum status status = foreign_rows_detect(&source->rows, diag);

    if (status != STATUS_OK || source->rows.id_type == DB_NULL)
        return status;
    return outbox_source_scan(db, DB_BIND_ALL(&source->rows.table.scan, params),
                              fn, arg, diag);
}

/* --- claims --------------------------------------------------------------- */

/* Creates (DB_UPSERT) or deletes rows of OUTBOX_CLAIMS. */
static enum status write_claims(struct source *source, enum db_bulk what,
                                const struct text *ids, size_t count,
                                struct diag *diag)
{
    static const struct db_column columns[] = {
        {"outbox_name", DB_TEXT, DB_KEY},
        {"row_id", DB_TEXT, DB_KEY},
        {"publisher_name", DB_TEXT, DB_SET},
    };
    size_t width = what == DB_DELETE ? 2 : 3;
    struct db_table *table = arena_alloc(&source->arena, sizeof(*table));
    struct db_value *values = arena_alloc(&source->arena, (count * width + 1) *
                                                              sizeof(*values));

    if (count == 0)
        return STATUS_OK;
    *table = (struct db_table){
        source->outbox->names->table[TABLE_OUTBOX_CLAIMS], columns, width,
        DB_HOST};
    for (size_t i = 0; i < count; i++) {
        const struct db_value row[] = {
            db_string(source->declared->stored_as), db_text_value(ids[i]),
            db_string(source->declared->publisher->name)};

        memcpy(values + i * width, row, width * sizeof(*values));
    }
    return db_queue_bulk(source->outbox->db, what, table, values, count, -1,
                         diag);
}

/* Finds the rows among `ids` that the claim holds. */
static enum status read_held(struct source *source,
                             const struct relay_claim *claim,
                             const struct text *ids, size_t count,
                             struct ids *held, struct diag *diag)
{
    const struct outbox *outbox = source->outbox;
    const struct db_value params[] = {db_string(source->declared->stored_as),
                                      db_uuid(claim->token),
                                      db_texts(ids, count)};

    *held = (struct ids){.arena = &source->arena};
    return db_rows_each(outbox->db, DB_BIND_ALL(SQL_CLAIMS_HELD, params),
                        take_id, held, diag);
}

static enum status take_claims(struct source *source,
                               const struct relay_claim *claim,
                               const struct text *ids, size_t count,
                               struct diag *diag)
{
    const struct db_value params[] = {
        db_string(source->declared->stored_as),
        db_uuid(claim->token),
        db_texts(ids, count),
        db_timestamp(claim->now),
        db_timestamp(claim->expires_at),
        db_boolean(source->rows.table.shows_parked)};
    enum status status = write_claims(source, DB_UPSERT, ids, count, diag);

    return status == STATUS_OK
               ? db_write(source->outbox->db,
                          DB_BIND_ALL(SQL_CLAIMS_TAKE, params), diag)
               : status;
}

struct claiming {
    struct ids wanted, claimed;
    struct map seen;          /* the claimed ids */
    struct text content_type; /* of rows that have none */
    relay_row_fn fn;
    void *arg;
};

static void take_claimed(void *arg, const struct relay_row *row)
{
    struct claiming *claiming = arg;
    struct ids *claimed = &claiming->claimed;
    struct relay_row checked = *row;
    struct cloudevent *event = &checked.event;
    bool added;

    if (event->content_type.len == 0)
        event->content_type = claiming->content_type;
    if (event->payload.data == NULL)
        event->payload = text_of(cloudevent_is_json(event) ? "null" : "");
    if (checked.error == NULL)
        checked.error = cloudevent_check_content(event);
    if (map_get(&claiming->seen, row->id) != MAP_ABSENT) {
        checked.error = FOREIGN_ROWS_NOT_UNIQUE;
    } else {
        ids_add(claimed, row->id);
        map_put(&claiming->seen, claimed->items[claimed->count - 1], 0, &added);
    }
    claiming->fn(claiming->arg, &checked);
}

static void report_error(const struct claiming *claiming, struct text id,
                         const char *error)
{
    claiming->fn(claiming->arg,
                 &(struct relay_row){.id = id,
                                     .attempts = 1,
                                     .event.type = TEXT_LITERAL("a row"),
                                     .error = error});
}

/* Handles rows that were claimed but could not be read. This is tolerated once
 * per row, because a row can be deleted between the scan and the claim. */
static enum status note_missed(const struct foreign_work *work,
                               const struct text *ids, size_t count,
                               struct diag *diag)
{
    struct source *source = work->source;
    const struct claiming *claiming = work->arg;
    struct ids held, gone = {.arena = &source->arena};
    enum status status = read_held(source, work->claim, ids, count, &held,
                                   diag);
    bool first;

    if (source->missed.count > SIZE(FOREIGN_PRUNE_ROWS) * 100) {
        map_clear(&source->missed);
        arena_reset(&source->missed_ids);
    }
    for (size_t i = 0; status == STATUS_OK && i < held.count; i++) {
        if (map_get(&claiming->seen, held.items[i]) != MAP_ABSENT)
            continue;
        map_put(&source->missed, arena_copy(&source->missed_ids, held.items[i]),
                0, &first);
        if (first)
            ids_add(&gone, held.items[i]);
        else
            report_error(claiming, held.items[i],
                         "the row cannot be found by its id; ids must be "
                         "integers, UUIDs or text");
    }
    if (status == STATUS_OK)
        status = write_claims(source, DB_DELETE, gone.items, gone.count, diag);
    return status;
}

static enum status claim_range(const struct foreign_work *work, size_t from,
                               size_t to, struct diag *diag)
{
    const struct foreign_rows *rows = work->rows;
    struct claiming *claiming = work->arg;
    const struct text *ids = claiming->wanted.items + from;
    const struct ids *claimed = &claiming->claimed;
    size_t count = to - from;
    enum status status = take_claims(work->source, work->claim, ids, count,
                                     diag);

    map_clear(&claiming->seen);
    claiming->claimed = (struct ids){.arena = claiming->wanted.arena};
    if (status == STATUS_OK)
        status = foreign_rows_read(rows, work->claim, ids, count, take_claimed,
                                   claiming, diag);
    if (status == STATUS_OK && claimed->count < count)
        status = note_missed(work, ids, count, diag);
    if (status == STATUS_OK && claimed->count > 0)
        status = foreign_rows_update(rows, &rows->table.claim, claimed->items,
                                     claimed->count, work->claim->now, diag);
    return status;
}

/* Claims a row in OUTBOX_CLAIMS only. The status in the foreign table may be
 * outdated, because the claim takes precedence. */
static enum status claim_aside(const struct foreign_work *work, size_t row,
                               const char *why, struct diag *diag)
{
    const struct claiming *claiming = work->arg;
    const struct text *id = &claiming->wanted.items[row];

    if (why != NULL)
        report_error(claiming, *id, why);
    return take_claims(work->source, work->claim, id, 1, diag);
}

static enum status claim_rows(void *self, const struct relay_claim *claim,
                              const struct text *ids, size_t count,
                              relay_row_fn fn, void *arg, struct diag *diag)
{
    struct source *source = self;
    struct claiming claiming = {
        .wanted.arena = &source->arena,
        .content_type = text_of(source->declared->content_type),
        .fn = fn,
        .arg = arg};
    const struct foreign_work work = {&source->rows, source,      claim,
                                      &claiming,     claim_range, claim_aside};
    enum status status;
    bool added;

    arena_reset(&source->arena);
    for (size_t i = 0; i < count; i++) {
        map_put(&claiming.seen, ids[i], 0, &added);
        if (added)
            ids_add(&claiming.wanted, ids[i]);
    }
    status = foreign_work_run(&work, claiming.wanted.count, diag);
    map_free(&claiming.seen);
    return status;
}

/* --- outcomes ------------------------------------------------------------- */

/* Ends the claim on the rows that still have the claim's token. */
static enum status end_claim(const struct foreign_work *work,
                             const struct text *ids, size_t count, bool sent,
                             struct diag *diag)
{
    struct source *source = work->source;
    const struct foreign_table *table = &source->rows.table;
    const struct db_sql *update = sent ? &table->sent : &table->release;
    const struct db_value params[] = {
        db_string(source->declared->stored_as), db_uuid(work->claim->token),
        db_texts(ids, count), db_string(sent ? "published" : "pending"),
        db_integer(sent ? 0 : 1)};
    struct ids held;
    enum status status = read_held(source, work->claim, ids, count, &held,
                                   diag);

    if (status == STATUS_OK && held.count > 0)
        status = foreign_rows_update(&source->rows, update, held.items,
                                     held.count, work->claim->now, diag);
    if (status != STATUS_OK)
        return status;
    /* The foreign table now records the delivery. */
    if (sent && update->text.data != NULL)
        return write_claims(source, DB_DELETE, held.items, held.count, diag);
    return db_write(source->outbox->db, DB_BIND_ALL(SQL_CLAIMS_END, params),
                    diag);
}

/* Without `in_table`, only the claim records the failure. */
static enum status store_failure(const struct foreign_work *work,
                                 const struct relay_failure *failure,
                                 bool in_table, struct diag *diag)
{
    const struct source *source = work->source;
    const struct outbox *outbox = source->outbox;
    int64_t due_at = failure->parked ? work->claim->now : failure->retry_at;
    struct db_value params[] = {
        failure->parked && !in_table ? db_null() : db_timestamp(due_at),
        db_string(failure->parked ? "parked" : "pending"),
        db_string(failure->error),
        db_text_value(failure->id),
        db_string(source->declared->stored_as),
        db_uuid(work->claim->token)};
    int64_t held = 0;
    enum status status = db_execute(
        outbox->db, DB_BIND_ALL(SQL_CLAIMS_FAIL, params), &held, diag);

    if (status != STATUS_OK || held == 0 || !in_table)
        return status;
    return foreign_rows_fail(&source->rows, failure, params, diag);
}

static size_t least(size_t a, size_t b)
{
    return a < b ? a : b;
}

/* The rows are numbered in the order sent, released, failed. */
static enum status store_range(const struct foreign_work *work, size_t from,
                               size_t to, struct diag *diag)
{
    const struct relay_outcome *o = work->arg;
    size_t released = o->nsent, failed = released + o->nreleased;
    enum status status = STATUS_OK;

    if (from < least(to, released)) {
        status = end_claim(work, o->sent + from, least(to, released) - from,
                           true, diag);
        from = released;
    }
    if (status == STATUS_OK && from < least(to, failed)) {
        status = end_claim(work, o->released + (from - released),
                           least(to, failed) - from, false, diag);
        from = failed;
    }
    for (; status == STATUS_OK && from < to; from++)
        status = store_failure(work, &o->failed[from - failed], true, diag);
    return status;
}

static enum status store_aside(const struct foreign_work *work, size_t row,
                               const char *why, struct diag *diag)
{
    const struct source *source = work->source;
    const struct relay_outcome *o = work->arg;
    size_t failed = o->nsent + o->nreleased;
    bool sent = row < o->nsent;
    struct diag error;

    if (row >= failed)
        return store_failure(work, &o->failed[row - failed], false, diag);
    if (why == NULL) /* the claim expires, and the row is tried again */
        return STATUS_OK;
    diag_set(&error, STATUS_FAILED, "%s: %s",
             sent ? "the message was sent, but its row cannot be marked"
                  : "the row cannot be updated",
             why);
    log_write(source->log, LOG_ERROR,
              &(struct log_about){.alike = source->declared->name},
              "outbox '%s' parked the row %s: %s", source->declared->name,
              sent ? o->sent[row].data : o->released[row - o->nsent].data,
              error.message);
    return store_failure(
        work,
        &(struct relay_failure){.id = sent ? o->sent[row]
                                           : o->released[row - o->nsent],
                                .error = error.message,
                                .parked = true},
        false, diag);
}

static enum status store_outcomes(void *self, const struct relay_claim *claim,
                                  const struct relay_outcome *outcome,
                                  struct diag *diag)
{
    struct source *source = self;
    struct relay_outcome copy = *outcome;
    const struct foreign_work work = {&source->rows, source,      claim,
                                      &copy,         store_range, store_aside};

    arena_reset(&source->arena);
    return foreign_work_run(&work, copy.nsent + copy.nreleased + copy.nfailed,
                            diag);
}

/* --- upkeep --------------------------------------------------------------- */

/* Parks rows that reuse the id of a sent row. If only OUTBOX_CLAIMS records the
 * delivery, the old claim would hide the new row. */
static enum status park_repeated(struct source *source,
                                 const struct db_value *params,
                                 struct diag *diag)
{
    static const struct db_column columns[] = {
        {"outbox_name", DB_TEXT, DB_KEY},
        {"row_id", DB_TEXT, DB_KEY},
        {"status", DB_TEXT, DB_SET},
        {"last_error", DB_TEXT, DB_SET},
    };
    struct db *db = source->outbox->db;
    const struct db_table table = {
        source->outbox->names->table[TABLE_OUTBOX_CLAIMS], columns, 4, DB_HOST};
    struct ids repeated = {.arena = &source->arena};
    enum status status = db_rows_each(
        db, DB_BIND_N(&source->rows.table.repeated, params, 2), take_id,
        &repeated, diag);
    struct db_value *values;

    if (status != STATUS_OK || repeated.count == 0)
        return status;
    values = arena_alloc(&source->arena, 4 * repeated.count * sizeof(*values));
    for (size_t i = 0; i < repeated.count; i++) {
        const struct db_value row[] = {
            params[0], db_text_value(repeated.items[i]), db_string("parked"),
            db_string(FOREIGN_ROWS_NOT_UNIQUE)};

        memcpy(values + 4 * i, row, sizeof(row));
    }
    log_write(source->log, LOG_ERROR,
              &(struct log_about){.alike = source->declared->name},
              "outbox '%s' parked the row %s: " FOREIGN_ROWS_NOT_UNIQUE,
              source->declared->name, repeated.items[0].data);
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = db_queue_bulk(db, DB_UPDATE, &table, values, repeated.count,
                               -1, diag);
    return db_end(db, status, diag);
}

static enum status prune(void *self, int64_t now, bool *more, struct diag *diag)
{
    struct source *source = self;
    struct db *db = source->outbox->db;
    const struct db_value params[] = {db_string(source->declared->stored_as),
                                      db_integer(SIZE(FOREIGN_PRUNE_ROWS))};
    struct ids gone = {.arena = &source->arena};
    enum status status;

    (void)now;
    arena_reset(&source->arena);
    status = db_rows_each(db, DB_BIND_ALL(&source->rows.table.prune, params),
                          take_id, &gone, diag);
    if (status == STATUS_OK && source->rows.table.sent.text.data == NULL)
        status = park_repeated(source, params, diag);
    *more = gone.count == SIZE(FOREIGN_PRUNE_ROWS);
    if (status != STATUS_OK || gone.count == 0)
        return status;
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = write_claims(source, DB_DELETE, gone.items, gone.count, diag);
    return db_end(db, status, diag);
}

static void close_source(void *self)
{
    struct source *source = self;

    foreign_table_close(&source->rows.table);
    map_free(&source->missed);
    arena_free(&source->missed_ids);
    arena_free(&source->arena);
    mem_free(source);
}

enum status foreign_source_open(const struct outbox *outbox,
                                const struct foreign_outbox *declared,
                                const struct log *log, struct relay_source *out,
                                struct diag *diag)
{
    static const struct relay_source_ops ops = {
        .scan = scan,
        .claim = claim_rows,
        .store_outcomes = store_outcomes,
        .prune = prune,
        .close = close_source,
    };
    struct source *source = mem_alloc(sizeof(*source));
    enum status status = foreign_table_open(outbox, declared,
                                            &source->rows.table, diag);

    if (status != STATUS_OK) {
        close_source(source);
        return status;
    }
    source->outbox = outbox;
    source->declared = source->rows.declared = declared;
    source->rows.db = outbox->db;
    source->log = log;
    *out = (struct relay_source){&ops, source};
    return STATUS_OK;
}
