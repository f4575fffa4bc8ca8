/*
 * A batch has one slot per key, with the row that was loaded and the Lua state
 * that its handlers change. projection_begin loads the slots, projection_apply
 * runs one handler, and projection_finish writes the changed slots.
 *
 * `topic` is the read model topic, which reports each change to other
 * consumers. A row is stale if a running rebuild has not written it again yet.
 */
#include "model/projection/projection.h"

#include "base/memory.h"
#include "model/handler_unit.h"
#include "model/projection/projection_delete.h"
#include "model/projection/projection_slots.h"
#include "model/projection/projection_unique.h"
#include "model/projection/read_model_sync.h"
#include "model/sql/handler_sql.h"

#include <assert.h>
#include <stdlib.h>

struct projection {
    const struct declaration *declaration;
    struct handler handler;
    const struct names *names;
    struct uuid_source *ids;
    const struct clock *clock;
    struct read_model_table table;
    struct handler_sql *sql; /* queries only */
    struct projection_topic topic;
    bool retraces; /* reapplying units whose changes are in `topic` */

    /* the current batch */
    bool cached; /* the batch uses slots.cache */
    const struct unit *units;
    size_t nunits;
    int64_t replay_epoch; /* 0: no replay */
    struct projection_slots slots;
    size_t *unit_slot; /* slot number of each unit */
    size_t *unit_prev; /* previous applied unit of the same slot */
    size_t unit_capacity;
    struct arena arena;
    struct buffer json;
};

static enum status projection_begin(void *self, struct db *db,
                                    const struct unit *units, size_t count,
                                    int64_t replay_epoch, struct diag *diag)
{
    struct projection *p = self;

    if (!p->cached || replay_epoch != p->replay_epoch)
        state_cache_clear(&p->slots.cache);
    /* During a rebuild, a key that is not cached may still have a stale row. */
    if (replay_epoch > 0)
        p->slots.cache.complete = false;
    p->units = units;
    p->nunits = count;
    p->replay_epoch = replay_epoch;
    arena_reset(&p->arena);
    projection_slots_begin(&p->slots);
    projection_topic_begin(&p->topic);
    if (count > p->unit_capacity) {
        p->unit_capacity = count;
        p->unit_slot = mem_grow(p->unit_slot, count, sizeof(*p->unit_slot));
        p->unit_prev = mem_grow(p->unit_prev, count, sizeof(*p->unit_prev));
    }
    for (size_t i = 0; i < count; i++)
        p->unit_slot[i] = projection_slots_of(&p->slots, units[i].key);

    handler_sql_batch_begin(p->sql, false);
    return projection_slots_read(&p->slots, &p->table, p->declaration->nfields,
                                 replay_epoch, db, &p->arena, diag);
}

/* --- apply: one unit, in memory ----------------------------------------------
 */

static struct handler_call call_of(const struct projection *p, size_t unit)
{
    const struct unit *u = &p->units[unit];

    return (struct handler_call){
        .declaration = p->declaration,
        .message = u->message,
        .key = u->key,
        .partition = u->partition,
        .attempt = u->attempt,
        .replaying = p->replay_epoch > 0,
        .sql = p->sql,
    };
}

static bool rebuild_slot(struct projection *p, struct projection_slot *slot);

/* Encodes a slot's state as JSON in the batch's arena. */
static enum status encode(struct projection *p, size_t number, size_t unit,
                          struct db_value *fields, struct text *json,
                          struct failure *failure)
{
    const struct handler_call call = call_of(p, unit);
    enum status status;

    buffer_clear(&p->json);
    status = p->handler.ops->state_encode(p->handler.code, &call, number,
                                          &p->json, fields, &p->arena, failure);
    if (status == STATUS_OK)
        *json = arena_copy(&p->arena, buffer_text(&p->json));
    return status;
}

static struct db_value *new_fields(struct projection *p)
{
    return arena_alloc(&p->arena,
                       p->declaration->nfields * sizeof(struct db_value) + 1);
}

/* Gets the state that a read model had before a handler deleted it. The handler
 * may have changed the Lua table, so the earlier units are reapplied if
 * necessary. */
static enum status last_state(struct projection *p, size_t number,
                              struct text *json, struct failure *failure)
{
    struct projection_slot *slot = &p->slots.slots[number];

    if (slot->changed_by == PROJECTION_NO_UNIT) {
        *json = slot->json;
        return STATUS_OK;
    }
    if (slot->entry != PROJECTION_TOPIC_NONE) {
        *json = projection_topic_state(&p->topic, slot->entry);
        return STATUS_OK;
    }
    if (!rebuild_slot(p, slot) || !slot->filled) {
        failure_set(failure, false, "state",
                    "cannot determine the last state of a deleted read model: "
                    "its handlers gave a different result when called again");
        return STATUS_FAILED;
    }
    return encode(p, number, slot->last_unit, new_fields(p), json, failure);
}

/* Adds a unit's change to the topic. Without changes = "every", only deletes
 * are added here, and final states at the end of the batch. */
static enum status notify_topic(struct projection *p, size_t unit, bool existed,
                                enum handler_outcome outcome,
                                struct failure *failure)
{
    size_t number = p->unit_slot[unit];
    struct projection_slot *slot = &p->slots.slots[number];
    bool deleted = outcome == HANDLER_DELETED;
    struct text state;
    enum status status;

    if (deleted ? !existed : !p->topic.every)
        return STATUS_OK;
    status = deleted ? last_state(p, number, &state, failure)
                     : encode(p, number, unit, new_fields(p), &state, failure);
    if (status != STATUS_OK)
        return status;
    slot->entry = projection_topic_add(&p->topic, unit, p->units[unit].message,
                                       uuid_v7(p->ids, clock_now(p->clock)),
                                       slot->key, state, deleted);
    if (deleted)
        slot->entry = PROJECTION_TOPIC_NONE;
    return STATUS_OK;
}

static enum status run_handler(struct projection *p, size_t unit,
                               struct failure *failure, struct diag *diag)
{
    const struct handler_ops *ops = p->handler.ops;
    size_t number = p->unit_slot[unit];
    struct projection_slot *slot = &p->slots.slots[number];
    struct handler_call call = call_of(p, unit);
    bool publishes = p->topic.on && !p->retraces;
    /* A stale row that the replay has not reached yet still exists for
     * readers. */
    bool existed = slot->present ||
                   (slot->stale && slot->changed_by == PROJECTION_NO_UNIT);
    enum handler_outcome outcome;
    enum status status = STATUS_OK;

    if (publishes)
        status = projection_topic_check(&p->topic, call.message, failure);
    if (status == STATUS_OK && !slot->filled)
        status = slot->present ? ops->state_decode(p->handler.code, &call,
                                                   number, slot->json, failure)
                               : ops->state_initial(p->handler.code, &call,
                                                    number, failure);
    if (status == STATUS_OK)
        status = ops->apply_state(p->handler.code, &call, number, &outcome,
                                  failure, diag);
    if (status != STATUS_OK)
        return status;
    if (outcome == HANDLER_UNTOUCHED) {
        slot->filled = slot->present; /* discard the result of `initial` */
        return STATUS_OK;
    }
    if (publishes)
        status = notify_topic(p, unit, existed, outcome, failure);
    slot->present = slot->filled = outcome == HANDLER_CHANGED;
    slot->dirty = true;
    slot->changed_by = unit;
    return status;
}

/* Restores a slot to its state before the failed unit, by reapplying the
 * earlier units to the stored state. Returns false if those units now give a
 * different result. */
static bool rebuild_slot(struct projection *p, struct projection_slot *slot)
{
    size_t chain = PROJECTION_NO_UNIT;
    struct failure failure;
    struct diag diag;
    bool same = true;

    slot->filled = false;
    slot->dirty = false;
    slot->present = slot->stored && !slot->stale;
    slot->changed_by = PROJECTION_NO_UNIT;
    p->retraces = true;
    /* reverse the chain, so that the oldest unit is first */
    for (size_t unit = slot->last_unit; unit != PROJECTION_NO_UNIT;) {
        size_t before = p->unit_prev[unit];

        p->unit_prev[unit] = chain;
        chain = unit;
        unit = before;
    }
    slot->last_unit = PROJECTION_NO_UNIT;
    for (size_t unit = chain; same && unit != PROJECTION_NO_UNIT;) {
        size_t after = p->unit_prev[unit];

        same = run_handler(p, unit, &failure, &diag) == STATUS_OK;
        p->unit_prev[unit] = slot->last_unit;
        slot->last_unit = unit;
        unit = after;
    }
    p->retraces = false;
    return same;
}

static enum status projection_apply(void *self, struct db *db, size_t unit,
                                    enum apply_verdict *verdict,
                                    struct failure *failure, struct diag *diag)
{
    struct projection *p = self;
    struct projection_slot *slot = &p->slots.slots[p->unit_slot[unit]];
    enum status status;

    (void)db;
    slot->used = true;
    handler_sql_call_begin(p->sql);
    status = run_handler(p, unit, failure, diag);
    if (status == STATUS_OK) {
        p->unit_prev[unit] = slot->last_unit;
        slot->last_unit = unit;
        *verdict = APPLY_DONE;
        return STATUS_OK;
    }
    if (status != STATUS_FAILED)
        return status;
    /* The failure is undone in memory if possible. After a failed query, or if
     * the earlier units give another state now, the batch must be repeated. */
    *verdict = !handler_sql_call_undo(p->sql) || !rebuild_slot(p, slot)
                   ? APPLY_STUCK
                   : APPLY_FAILED;
    return STATUS_OK;
}

/* --- finish: write the changes in bulk ------------------------------------ */

/* A merged change counts as rebuilt only if all of its causes do. */
static const struct message *message_of(const struct projection *p,
                                        const struct projection_slot *slot,
                                        size_t cause)
{
    if (!message_is_rebuilt(p->units[cause].message))
        return p->units[cause].message;
    for (size_t u = slot->last_unit; u != PROJECTION_NO_UNIT;
         u = p->unit_prev[u])
        if (!message_is_rebuilt(p->units[u].message))
            return p->units[u].message;
    return p->units[cause].message;
}

static enum status slot_row(struct projection *p, size_t number,
                            struct read_model_row *row, struct failure *failure)
{
    const struct projection_slot *slot = &p->slots.slots[number];
    struct db_value *fields = new_fields(p);
    size_t cause = slot->changed_by != PROJECTION_NO_UNIT ? slot->changed_by
                                                          : slot->last_unit;
    enum status status;

    *row = (struct read_model_row){
        .key = slot->key,
        .read_id = slot->read_id,
        .epoch = p->replay_epoch,
        .rebuilt_keys = slot->stale,
        .changed = UINT64_MAX,
    };
    if (!slot->present)
        return STATUS_OK;
    assert(slot->filled && slot->last_unit != PROJECTION_NO_UNIT);
    status = encode(p, number, slot->last_unit, fields, &row->state, failure);
    if (status != STATUS_OK)
        return status;
    row->message_id = slot->entry != PROJECTION_TOPIC_NONE
                          ? projection_topic_id(&p->topic, slot->entry)
                          : uuid_v7(p->ids, clock_now(p->clock));
    if (p->replay_epoch > 0)
        rebuilt_keys_remember(&p->slots.made, slot->key, &row->message_id);
    if (p->topic.on && slot->entry == PROJECTION_TOPIC_NONE)
        (void)projection_topic_add(&p->topic, cause, message_of(p, slot, cause),
                                   row->message_id, slot->key, row->state,
                                   false);
    row->fields = fields;
    if (slot->predicted && p->slots.aged)
        row->read_state = slot->json;
    if (slot->stored)
        row->changed = slot->unknown | read_model_table_changed(
                                           &p->table, slot->fields, fields);
    return STATUS_OK;
}

static struct projection_delete delete_of(struct projection *p)
{
    return (struct projection_delete){
        .declaration = p->declaration,
        .table = &p->table,
        .topic = &p->topic,
        .ids = p->ids,
        .clock = p->clock,
        .arena = &p->arena,
        .silent = p->replay_epoch > 0,
    };
}

static bool has_message_of_many_keys(const struct projection *p)
{
    for (size_t i = 1; i < p->nunits; i++)
        if (p->units[i].message->position == p->units[i - 1].message->position)
            return true;
    return false;
}

/* Turns the updates of `keys` into a delete and an insert, because no order of
 * updates can exchange two unique values. */
static void reinsert(const struct map *keys, struct read_model_row *rows[3],
                     size_t counts[3])
{
    size_t kept = 0;

    for (size_t i = 0; i < counts[READ_MODEL_UPDATE]; i++) {
        struct read_model_row row = rows[READ_MODEL_UPDATE][i];

        if (map_get(keys, row.key) == MAP_ABSENT) {
            rows[READ_MODEL_UPDATE][kept++] = row;
        } else {
            rows[READ_MODEL_DELETE][counts[READ_MODEL_DELETE]++] = row;
            rows[READ_MODEL_INSERT][counts[READ_MODEL_INSERT]++] = row;
        }
    }
    counts[READ_MODEL_UPDATE] = kept;
}

/* Resolves the two unique conflicts that remain even if the batch is repeated
 * unit by unit: a conflict with a row from before a rebuild, and a conflict
 * between rows changed by one message. */
static enum status free_unique_values(struct projection *p, struct db *db,
                                      struct read_model_row *rows[3],
                                      size_t counts[3], struct diag *diag)
{
    const struct projection_delete of = delete_of(p);
    struct projection_holders holders = {.count = 0};
    /* a side-by-side rebuild starts with an empty table */
    bool has_old_rows = p->replay_epoch > 0 &&
                        p->declaration->live_table == NULL;
    size_t others = 0;
    enum status status = STATUS_OK;

    if (!has_old_rows && !has_message_of_many_keys(p))
        return STATUS_OK;
    for (int what = 0; status == STATUS_OK && what < READ_MODEL_DELETE; what++)
        status = projection_unique_find(&of, db, rows[what], counts[what],
                                        &holders, diag);
    reinsert(&holders.set, rows, counts);
    map_free(&holders.set);
    for (size_t i = 0; i < holders.count; i++) {
        int64_t slot = map_get(&p->slots.keys, holders.keys[i]);

        if (slot == MAP_ABSENT || !p->slots.slots[slot].dirty)
            holders.keys[others++] = holders.keys[i];
    }
    if (status != STATUS_OK || others == 0 || !has_old_rows)
        return status;
    return projection_unique_evict(&of, db, holders.keys, others,
                                   p->replay_epoch, diag);
}

static int by_key(const void *left, const void *right)
{
    const struct read_model_row *a = left, *b = right;

    return text_compare(a->key, b->key);
}

/* Sorts the rows by key, so that writes reuse recently visited index pages.
 * With a unique field, the rows stay in event order, because a value may move
 * between rows. */
static void sort_rows(const struct projection *p,
                      struct read_model_row *rows[3], const size_t counts[3])
{
    for (size_t i = 0; i < p->declaration->nfields; i++)
        if (p->declaration->fields[i].unique)
            return;
    for (size_t what = 0; what < 3; what++)
        qsort(rows[what], counts[what], sizeof(**rows), by_key);
}

static enum status projection_finish(void *self, struct db *db,
                                     struct failure *failure, struct diag *diag)
{
    /* delete first, to free unique values for other rows */
    static const enum read_model_write order[] = {
        READ_MODEL_DELETE, READ_MODEL_UPDATE, READ_MODEL_INSERT};
    struct projection *p = self;
    struct read_model_row *rows[3];
    size_t counts[3] = {0, 0, 0};
    enum status status = STATUS_OK;

    for (size_t i = 0; i < 3; i++)
        rows[i] = arena_alloc(&p->arena, p->slots.count * sizeof(**rows) + 1);
    for (size_t i = 0; i < p->slots.count; i++) {
        const struct projection_slot *slot = &p->slots.slots[i];
        enum read_model_write what;

        if (!projection_slot_is_written(slot))
            continue;
        what = !slot->present ? READ_MODEL_DELETE
               : slot->stored ? READ_MODEL_UPDATE
                              : READ_MODEL_INSERT;
        status = slot_row(p, i, &rows[what][counts[what]++], failure);
        if (status != STATUS_OK)
            return status;
    }
    for (size_t what = 0; p->cached && what < 3; what++)
        for (size_t i = 0; i < counts[what]; i++)
            state_cache_put(&p->slots.cache, &rows[what][i],
                            p->declaration->nfields);
    sort_rows(p, rows, counts);
    status = projection_slots_verify(&p->slots, &p->table, db, &p->arena, diag);
    if (status == STATUS_OK)
        status = free_unique_values(p, db, rows, counts, diag);
    for (size_t i = 0; status == STATUS_OK && i < 3; i++)
        status = read_model_table_write(&p->table, db, order[i], rows[order[i]],
                                        counts[order[i]], &p->arena, diag);
    if (status == STATUS_OK && p->topic.on)
        status = projection_topic_send(&p->topic, db, clock_now(p->clock),
                                       &p->arena, diag);
    return status;
}

/* --- other applier functions ---------------------------------------------- */

static enum status projection_keys(void *self, const struct message *message,
                                   int attempt, applier_key_fn emit, void *arg,
                                   struct failure *failure)
{
    struct projection *p = self;

    return handler_unit_keys(&p->handler, p->declaration, message, attempt,
                             emit, arg, failure);
}

static enum status projection_on_error(void *self, const struct unit *unit,
                                       int failures,
                                       const struct failure *failure,
                                       enum error_policy *policy,
                                       struct failure *refused)
{
    struct projection *p = self;

    return handler_unit_on_error(&p->handler, p->declaration, unit, failures,
                                 failure, policy, refused);
}

/* --- rebuild ---------------------------------------------------------------
 */

static enum status projection_sweep(void *self, struct db *db,
                                    const struct applier_stale *stale,
                                    struct buffer *after, bool *more,
                                    struct diag *diag)
{
    struct projection *p = self;
    struct projection_delete delete = delete_of(p);

    delete.silent = stale->silent;
    arena_reset(&p->arena);
    return projection_delete_stale(&delete, db, stale, after, more, diag);
}

static enum status projection_publish(void *self, struct db *db,
                                      struct buffer *after, bool *more,
                                      struct diag *diag)
{
    struct projection *p = self;
    struct read_model_sync sync = {.db = db,
                                   .names = p->names,
                                   .projection = p->declaration->name,
                                   .table = p->declaration->table,
                                   .arena = &p->arena};
    enum status status;

    arena_reset(&p->arena);
    sync.through = arena_string(&p->arena, buffer_text(after));
    status = read_model_sync(&sync, &p->topic.writer, p->ids,
                             clock_now(p->clock), diag);
    *more = sync.through != NULL;
    buffer_clear(after);
    buffer_append_string(after, *more ? sync.through : "");
    return status;
}

static void projection_set_topic(void *self, bool on)
{
    struct projection *p = self;

    p->topic.on = on;
}

static void projection_use_cache(void *self, size_t *used, bool first,
                                 bool aged)
{
    struct projection *p = self;

    p->cached = true;
    p->slots.cache.used = used;
    p->slots.aged = aged;
    if (first) {
        state_cache_clear(&p->slots.cache);
        p->slots.cache.complete = true;
    }
}

static bool projection_drop_cache(void *self)
{
    struct projection *p = self;
    bool relied = p->slots.any_predicted;

    p->slots.any_predicted = false;
    state_cache_clear(&p->slots.cache);
    return relied;
}

static enum applier_sharing projection_shares(void *self)
{
    const struct projection *p = self;

    return handler_sql_sharing(p->sql);
}

static const char *projection_table(void *self)
{
    const struct projection *p = self;

    return p->declaration->table;
}

static void projection_join(void *self, bool on)
{
    struct projection *p = self;

    handler_sql_join(p->sql, on);
}

static const char *projection_where(void *self, int64_t tag)
{
    (void)self;
    (void)tag;
    return ""; /* a keyed projection's statements have no script location */
}

static void projection_end(void *self)
{
    struct projection *p = self;

    p->cached = p->slots.aged = false;
    p->units = NULL;
    p->nunits = 0;
    p->handler.ops->batch_end(p->handler.code);
}

static void projection_trim(void *self)
{
    struct projection *p = self;

    projection_slots_trim(&p->slots);
    arena_free(&p->arena);
}

static const struct applier_ops projection_ops = {
    .keys = projection_keys,
    .topic = projection_set_topic,
    .use_cache = projection_use_cache,
    .drop_cache = projection_drop_cache,
    .shares = projection_shares,
    .publish = projection_publish,
    .table = projection_table,
    .join = projection_join,
    .begin = projection_begin,
    .apply = projection_apply,
    .finish = projection_finish,
    .sweep = projection_sweep,
    .on_error = projection_on_error,
    .where = projection_where,
    .end = projection_end,
    .trim = projection_trim,
};

struct projection *projection_new(const struct projection_options *options)
{
    struct projection *p = mem_alloc(sizeof(*p));
    struct read_model_writer writer;

    p->declaration = options->declaration;
    read_model_writer_init(&writer, options->declaration->name, options->names,
                           options->partitions, options->notify);
    p->names = options->names;
    projection_topic_init(&p->topic, options->declaration, options->cascade,
                          &writer);
    p->handler = options->handler;
    p->ids = options->ids;
    p->clock = options->clock;
    p->sql = handler_sql_new(options->db);
    read_model_table_init(&p->table, options->declaration, options->names);
    return p;
}

void projection_free(struct projection *p)
{
    if (p == NULL)
        return;
    read_model_table_free(&p->table);
    projection_topic_free(&p->topic);
    handler_sql_free(p->sql);
    projection_slots_free(&p->slots);
    mem_free(p->unit_slot);
    mem_free(p->unit_prev);
    arena_free(&p->arena);
    buffer_free(&p->json);
    mem_free(p);
}

struct applier projection_applier(struct projection *p)
{
    return (struct applier){.ops = &projection_ops, .self = p};
}
