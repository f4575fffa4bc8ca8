#include "outbox/foreign_source.h"

#include "base/memory.h"
#include "outbox/foreign_table.h"
#include "outbox/outbox_source.h"
#include "sql_statements.h"

#include <stdlib.h>

#define PRUNE_ROWS 1000

struct source {
    const struct outbox *outbox;
    const struct foreign_outbox *declared;
    struct foreign_table table;
    enum db_type id_type; /* DB_NULL until a row was seen */
    struct arena arena;   /* of one call */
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

/* --- the foreign table ---------------------------------------------------- */

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    struct source *source = arg;
    enum db_type type = db_column_type(row, 0);

    if (type != DB_INT64 && type != DB_UUID && type != DB_TEXT)
        return diag_set(diag, STATUS_CONFIG,
                        "the ids of the table %s must be integers, UUIDs or "
                        "text",
                        source->declared->table);
    source->id_type = type;
    return STATUS_OK;
}

/* With its own type, an id can use the table's primary key. */
static struct db_value id_value(const struct source *source, struct text id)
{
    struct uuid uuid;

    if (source->id_type == DB_INT64)
        return db_integer(strtoll(id.data, NULL, 10));
    if (source->id_type == DB_UUID && uuid_parse(id, &uuid))
        return db_uuid(uuid);
    return db_text_value(id);
}

/* Repeats an id to fill a short list. */
static void fill_ids(const struct source *source, const struct text *ids,
                     size_t count, struct db_value *params)
{
    for (size_t i = 0; i < FOREIGN_TABLE_IDS; i++)
        params[i] = id_value(source, ids[i < count ? i : 0]);
}

static enum status update_rows(const struct source *source,
                               const struct db_sql *sql, const struct ids *ids,
                               int64_t now, struct diag *diag)
{
    struct db_value params[1 + FOREIGN_TABLE_IDS] = {db_timestamp(now)};
    enum status status = STATUS_OK;

    if (sql == &source->table.sent && source->table.sent_unit_us != 0)
        params[0] = db_integer(now / source->table.sent_unit_us);
    for (size_t i = 0;
         status == STATUS_OK && sql->text.data != NULL && i < ids->count;
         i += FOREIGN_TABLE_IDS) {
        fill_ids(source, ids->items + i, ids->count - i, params + 1);
        status = db_queue(source->outbox->db, sql, params,
                          1 + FOREIGN_TABLE_IDS, DB_ANY_ROWS, -1, diag);
    }
    return status;
}

static enum status scan(void *self, size_t limit, relay_candidate_fn fn,
                        void *arg, struct diag *diag)
{
    struct source *source = self;
    struct db *db = source->outbox->db;
    const struct db_value params[] = {db_string(source->declared->name),
                                      db_string(source->declared->route),
                                      db_integer((int64_t)limit)};
    enum status status = STATUS_OK;

    if (source->id_type == DB_NULL)
        status = db_rows_each(db, &source->table.any_id, NULL, 0, take_type,
                              source, diag);
    if (status != STATUS_OK || source->id_type == DB_NULL)
        return status;
    return outbox_source_scan(db, &source->table.scan, params, 3, fn, arg,
                              diag);
}

/* --- claims --------------------------------------------------------------- */

static enum status queue(const struct source *source,
                         enum sql_statement statement,
                         const struct db_value *params, size_t nparams,
                         struct diag *diag)
{
    return db_queue(source->outbox->db,
                    catalog_sql(source->outbox->catalog, statement), params,
                    nparams, DB_ANY_ROWS, -1, diag);
}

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
            db_string(source->declared->name), db_text_value(ids[i]),
            db_string(source->declared->publisher->name)};

        memcpy(values + i * width, row, width * sizeof(*values));
    }
    return db_queue_bulk(source->outbox->db, what, table, values, count, -1,
                         diag);
}

struct claiming {
    struct ids claimed;
    relay_row_fn fn;
    void *arg;
};

static void take_claimed(void *arg, const struct relay_row *row)
{
    struct claiming *claiming = arg;
    struct relay_row checked = *row;

    if (json_check(row->event.payload, NULL, NULL) != STATUS_OK)
        checked.error = "the payload is not valid JSON";
    ids_add(&claiming->claimed, row->id);
    claiming->fn(claiming->arg, &checked);
}

static enum status claim_rows(void *self, const struct relay_claim *claim,
                              const struct text *ids, size_t count,
                              relay_row_fn fn, void *arg, struct diag *diag)
{
    struct source *source = self;
    struct db *db = source->outbox->db;
    struct claiming claiming = {{.arena = &source->arena}, fn, arg};
    struct db_value params[2 + FOREIGN_TABLE_IDS] = {
        db_string(source->declared->name),
        db_uuid(claim->token),
        db_texts(ids, count),
        db_timestamp(claim->now),
        db_timestamp(claim->expires_at),
        db_boolean(source->table.shows_parked)};
    enum status status = db_begin(db, diag);

    arena_reset(&source->arena);
    if (status == STATUS_OK)
        status = write_claims(source, DB_UPSERT, ids, count, diag);
    if (status == STATUS_OK)
        status = queue(source, SQL_CLAIMS_TAKE, params, 6, diag);
    for (size_t i = 0; status == STATUS_OK && i < count;
         i += FOREIGN_TABLE_IDS) {
        fill_ids(source, ids + i, count - i, params + 2);
        status = outbox_source_read(db, &source->table.read, params,
                                    2 + FOREIGN_TABLE_IDS, take_claimed,
                                    &claiming, diag);
    }
    if (status == STATUS_OK)
        status = update_rows(source, &source->table.claim, &claiming.claimed,
                             claim->now, diag);
    return outbox_commit(db, status, diag);
}

/* Ends the claim of the rows that still have its token. */
static enum status settle_rows(struct source *source,
                               const struct relay_claim *claim,
                               const struct text *ids, size_t count, bool sent,
                               struct diag *diag)
{
    const struct outbox *outbox = source->outbox;
    const struct db_sql *update = sent ? &source->table.sent
                                       : &source->table.release;
    const struct db_value params[] = {
        db_string(source->declared->name), db_uuid(claim->token),
        db_texts(ids, count), db_string(sent ? "published" : "pending"),
        db_integer(sent ? 0 : 1)};
    struct ids held = {.arena = &source->arena};
    enum status status;

    if (count == 0)
        return STATUS_OK;
    status = db_rows_each(outbox->db,
                          catalog_sql(outbox->catalog, SQL_CLAIMS_HELD), params,
                          3, take_id, &held, diag);
    if (status == STATUS_OK)
        status = update_rows(source, update, &held, claim->now, diag);
    if (status != STATUS_OK)
        return status;
    if (sent && update->text.data != NULL) /* the row itself says so now */
        return write_claims(source, DB_DELETE, held.items, held.count, diag);
    return queue(source, SQL_CLAIMS_SETTLE, params, 5, diag);
}

static enum status settle_failure(const struct source *source,
                                  const struct relay_claim *claim,
                                  const struct relay_failure *failure,
                                  struct diag *diag)
{
    const struct outbox *outbox = source->outbox;
    struct db_value params[] = {
        db_timestamp(failure->parked ? claim->now : failure->retry_at),
        db_string(failure->parked ? "parked" : "pending"),
        db_string(failure->error),
        db_text_value(failure->id),
        db_string(source->declared->name),
        db_uuid(claim->token)};
    const struct db_sql *update = failure->parked ? &source->table.park
                                                  : &source->table.fail;
    int64_t held = 0;
    enum status status = db_execute(
        outbox->db, catalog_sql(outbox->catalog, SQL_CLAIMS_FAIL), params, 6,
        &held, diag);

    if (status != STATUS_OK || held == 0 || update->text.data == NULL)
        return status;
    params[3] = id_value(source, failure->id);
    return db_queue(outbox->db, update, params, 4, DB_ANY_ROWS, -1, diag);
}

static enum status settle(void *self, const struct relay_claim *claim,
                          const struct relay_outcome *outcome,
                          struct diag *diag)
{
    struct source *source = self;
    enum status status = db_begin(source->outbox->db, diag);

    arena_reset(&source->arena);
    if (status == STATUS_OK)
        status = settle_rows(source, claim, outcome->sent, outcome->nsent, true,
                             diag);
    if (status == STATUS_OK)
        status = settle_rows(source, claim, outcome->released,
                             outcome->nreleased, false, diag);
    for (size_t i = 0; status == STATUS_OK && i < outcome->nfailed; i++)
        status = settle_failure(source, claim, &outcome->failed[i], diag);
    return outbox_commit(source->outbox->db, status, diag);
}

static enum status prune(void *self, int64_t now, bool *more, struct diag *diag)
{
    struct source *source = self;
    struct db *db = source->outbox->db;
    const struct db_value params[] = {db_string(source->declared->name),
                                      db_integer(PRUNE_ROWS)};
    struct ids gone = {.arena = &source->arena};
    enum status status;

    (void)now;
    arena_reset(&source->arena);
    status = db_rows_each(db, &source->table.prune, params, 2, take_id, &gone,
                          diag);
    *more = gone.count == PRUNE_ROWS;
    if (status != STATUS_OK || gone.count == 0)
        return status;
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = write_claims(source, DB_DELETE, gone.items, gone.count, diag);
    return outbox_commit(db, status, diag);
}

static void close_source(void *self)
{
    struct source *source = self;

    foreign_table_close(&source->table);
    arena_free(&source->arena);
    mem_free(source);
}

enum status foreign_source_open(const struct outbox *outbox,
                                const struct foreign_outbox *declared,
                                struct relay_source *out, struct diag *diag)
{
    static const struct relay_source_ops ops = {
        .scan = scan,
        .claim = claim_rows,
        .settle = settle,
        .prune = prune,
        .close = close_source,
    };
    struct source *source = mem_alloc(sizeof(*source));
    enum status status = foreign_table_open(outbox, declared, &source->table,
                                            diag);

    if (status != STATUS_OK) {
        close_source(source);
        return status;
    }
    source->outbox = outbox;
    source->declared = declared;
    *out = (struct relay_source){&ops, source};
    return STATUS_OK;
}
