#include "model/saga/saga_batch.h"

#include "base/hash.h"
#include "base/memory.h"
#include "engine/rows/deadline.h"
#include "model/cause.h"
#include "model/effect/effect_note.h"
#include "model/effect/effects_unit.h"
#include "model/saga/saga_history.h"
#include "model/saga/saga_restart.h"
#include "model/saga/saga_revision.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_stray.h"

/* Tag for statements that do not come from a handler. */
#define TAG_OWN INT64_MAX

void saga_batch_init(struct saga_batch *batch,
                     const struct saga_batch_options *options)
{
    *batch = (struct saga_batch){
        .options = *options,
        .state = state_table_of(options->db, options->names)};
    saga_instances_init(&batch->instances, options->declaration->name,
                        options->names);
    saga_step_store_init(&batch->steps, options->declaration->name,
                         options->names);
    batch->effects = effects_new(&options->effects);
    batch->deadlines = saga_deadlines_new(&(struct saga_deadlines_options){
        .saga_type = options->declaration->name,
        .db = options->db,
        .names = options->names,
        .ids = options->ids,
        .clock = options->clock,
        .payload_limit = options->effects.payload_limit,
    });
    batch->sql = handler_sql_new(options->db);
}

void saga_batch_free(struct saga_batch *b)
{
    effects_free(b->effects);
    saga_deadlines_free(b->deadlines);
    handler_sql_free(b->sql);
    map_free(&b->ids);
    map_free(&b->request_ids);
    map_free(&b->associations.aliases);
    mem_free(b->slots);
    arena_free(&b->arena);
    buffer_free(&b->json);
    saga_moved_free(&b->moved);
}

/* --- the sagas of a transaction --------------------------------------------
 */

static struct text state_of(void *arg, const struct unit *unit)
{
    const struct saga_batch *b = arg;
    const int64_t slot = map_get(&b->ids, unit->key);

    return slot != MAP_ABSENT && b->slots[slot].present ? b->slots[slot].state
                                                        : TEXT_NONE;
}

void saga_batch_begin(struct saga_batch *b, const struct unit *units,
                      size_t count)
{
    b->nslots = b->nstrays = 0;
    b->is_woken = false;
    for (size_t i = 0; i < count; i++)
        b->is_woken |= units[i].deadline != NULL &&
                       text_equal(units[i].deadline->name,
                                  TEXT_LITERAL(SAGA_ROUND_CALL));
    map_clear(&b->ids);
    map_clear(&b->request_ids);
    b->requests = NULL;
    arena_reset(&b->arena);
    effects_batch_begin(
        b->effects, b->sql,
        (struct guess_batch){units, count, 0, state_of, b, true});
    saga_deadlines_batch_begin(b->deadlines);
    handler_sql_batch_begin(b->sql, true);
}

size_t saga_batch_add(struct saga_batch *b, struct text saga_id)
{
    bool added;
    int64_t slot = map_put(&b->ids, saga_id, (int64_t)b->nslots, &added);

    if (!added)
        return (size_t)slot;
    if (b->nslots == b->slots_capacity) {
        b->slots_capacity = b->slots_capacity == 0 ? 512 : 2 * b->nslots;
        b->slots = mem_grow(b->slots, b->slots_capacity, sizeof(*b->slots));
    }
    b->slots[b->nslots] = (struct saga_slot){.row = {.saga_id = saga_id}};
    return b->nslots++;
}

static struct text twin_of(struct saga_batch *b, struct text saga_id)
{
    char twin[UUID_TEXT_LEN + 1];

    return b->options.effects.aggregates.strict && b->options.partitions > 0 &&
                   uuid_twin(saga_id, twin)
               ? arena_copy(&b->arena, text_of(twin))
               : TEXT_NONE;
}

void saga_batch_expect(struct saga_batch *b, struct text key)
{
    const struct text twin = twin_of(b, key);

    (void)saga_batch_add(b, key);
    if (twin.data != NULL)
        (void)saga_batch_add(b, twin);
}

size_t saga_batch_find(struct saga_batch *b, const struct unit *unit)
{
    const size_t slot = saga_batch_add(b, unit->key);
    const struct text twin = unit->deadline == NULL ? twin_of(b, unit->key)
                                                    : TEXT_NONE;
    const int64_t other = twin.data != NULL ? map_get(&b->ids, twin)
                                            : MAP_ABSENT;

    b->slots[slot].partition = unit->partition;
    if (other == MAP_ABSENT || !b->slots[other].present)
        return slot;
    if (!b->slots[slot].present) {
        b->slots[other].partition = hash_partition(twin, b->options.partitions);
        return (size_t)other;
    }
    log_write(b->options.log, LOG_WARN,
              &(struct log_about){.consumer = b->options.declaration->name},
              "the sagas '" TEXT_FORMAT "' and '" TEXT_FORMAT
              "' have one UUID, and stay separate",
              TEXT_ARGS(unit->key), TEXT_ARGS(twin));
    return slot;
}

enum status saga_batch_load(struct saga_batch *b, struct db *db,
                            struct diag *diag)
{
    struct saga_instance *rows = arena_alloc(&b->arena,
                                             b->nslots * sizeof(*rows) + 1);
    enum status status;

    for (size_t i = 0; i < b->nslots; i++)
        rows[i] = b->slots[i].row;
    status = saga_instances_load(&b->instances, db, rows, b->nslots, &b->arena,
                                 diag);
    for (size_t i = 0; status == STATUS_OK && i < b->nslots; i++) {
        struct saga_slot *slot = &b->slots[i];

        slot->row = rows[i];
        slot->revision = rows[i].revision;
        slot->present = rows[i].stored;
        slot->completed = rows[i].completed;
        slot->state = rows[i].state;
    }
    if (status == STATUS_OK)
        status = saga_history_load(b, db, diag);
    return status;
}

/* --- one unit of work ------------------------------------------------------
 */

const struct declaration *saga_batch_declaration(const struct saga_batch *b,
                                                 const struct unit *unit)
{
    const struct declaration *d = b->options.declaration;

    for (size_t i = 0; unit->source != NULL && i < d->nsources; i++)
        if (strcmp(d->sources[i], unit->source) == 0)
            return declaration_source(d, i);
    return d;
}

struct uuid saga_batch_deadline_id(struct saga_batch *b, struct text name)
{
    const struct uuid cause = effects_next_id(
        b->effects, &(struct effect_series){"deadline", .type = name});

    return cause_stamp(uuid_v7(b->options.ids, clock_now(b->options.clock)),
                       &cause);
}

void saga_batch_begin_instance(struct saga_batch *b, size_t slot)
{
    struct saga_slot *s = &b->slots[slot];
    const struct uuid context = saga_instance_lineage(&s->row);
    const struct uuid cause = effects_next_id(
        b->effects, &(struct effect_series){.kind = "saga"});
    const struct uuid id = uuid_v7(b->options.ids, clock_now(b->options.clock));

    /* The 32 bits of a mark repeat among the many instances of one saga id. A
     * first instance keeps them, because receivers hold ids that derive from
     * them. */
    s->row.id = s->restarts > 0 ? cause_widen(id, &cause)
                                : cause_mark(id, &context, cause_bits(&cause));
    s->row.version = saga_instance_version(&s->row.id);
    s->revision = b->options.declaration->state_revision;
    s->present = true;
}

/* Minimum delay of a deadline set by a deadline handler. Otherwise deadlines
 * that keep setting each other would starve all other work. */
#define AGAIN_US CLOCK_SECOND

static void report_moved(const struct saga_batch *b, struct text saga_id,
                         const struct handler_saga *by, struct text name)
{
    const struct declaration *d = b->options.declaration;
    const struct log_about about = {.consumer = d->name};

    log_write(b->options.log, LOG_WARN, &about,
              "deadline '" TEXT_FORMAT "' of saga '" TEXT_FORMAT
              "' was set by the handler of '" TEXT_FORMAT
              "' to be due immediately: it is delayed by one second to prevent "
              "a tight loop",
              TEXT_ARGS(name), TEXT_ARGS(saga_id),
              TEXT_ARGS(d->deadlines[by->deadline]));
}

static enum status set_one(struct saga_batch *b,
                           const struct saga_deadline_of *of,
                           const struct handler_saga *saga,
                           const struct handler_deadline *deadline,
                           struct diag *diag)
{
    bool fires = saga->function == HANDLER_SAGA_DEADLINE;
    bool requests = deadline->request.data != NULL;
    const struct text name = requests ? deadline->request
                                      : b->options.declaration
                                            ->deadlines[deadline->name];
    const struct uuid id = requests ? deadline->request_id
                                    : saga_batch_deadline_id(b, name);
    const struct saga_deadline_set set = {
        .id = &id,
        .name = name,
        .relative = deadline->from_now,
        .at_us = deadline->at_us,
        .least_us = fires ? AGAIN_US : 0,
        .payload = deadline->payload,
        .metadata = deadline->metadata,
    };
    int64_t due_at;
    enum status status = saga_deadlines_set(b->deadlines, of, &set, &due_at,
                                            diag);

    if (status == STATUS_OK && fires &&
        (set.relative ? set.at_us < AGAIN_US : set.at_us != due_at))
        report_moved(b, of->saga_id, saga, set.name);
    if (status == STATUS_OK && !saga->completed)
        effect_note_due(b->effects, "deadline",
                        b->options.declaration->deadlines[deadline->name],
                        due_at);
    return status;
}

static enum status change_deadlines(struct saga_batch *b,
                                    const struct saga_slot *slot,
                                    const struct handler_saga *saga,
                                    struct failure *failure, struct diag *diag)
{
    const struct saga_deadline_of of = {
        .saga_id = slot->row.saga_id,
        .instance = slot->row.id,
        .partition = slot->partition,
    };
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < saga->ndeadlines; i++) {
        const struct handler_deadline *deadline = &saga->deadlines[i];

        if (deadline->cancelled)
            saga_deadlines_cancel(
                b->deadlines, &of,
                b->options.declaration->deadlines[deadline->name]);
        else
            status = set_one(b, &of, saga, deadline, diag);
    }
    if (saga->completed)
        saga_deadlines_clear(b->deadlines, &of);
    if (status != STATUS_INVALID)
        return status;
    failure_set(failure, false, "error", "saga:deadline: %s", diag->message);
    return STATUS_FAILED;
}

enum status saga_batch_call(struct saga_batch *b, size_t slot,
                            struct handler_call *call,
                            struct handler_saga *saga, struct failure *failure,
                            struct diag *diag)
{
    const struct handler *handler = &b->options.handler;
    struct saga_slot *s = &b->slots[slot];
    enum status status;

    if (s->present && saga_revision_admit(b->options.declaration, s->revision,
                                          failure) != STATUS_OK)
        return STATUS_FAILED;
    call->key = s->row.saga_id;
    call->partition = s->partition;
    call->sql = b->sql;
    call->effects = b->effects;
    saga->held = s->held;
    saga->state = s->present ? s->state : TEXT_NONE;
    saga->revision = s->revision;
    saga->arena = &b->arena;
    saga->batch = b;
    saga->json = &b->json;
    buffer_clear(&b->json);
    status = handler->ops->saga(handler->code, call, slot, saga, failure, diag);
    if (status != STATUS_OK)
        return status;
    if (!s->present)
        saga_batch_begin_instance(b, slot);
    s->held = s->dirty = true;
    s->revision = b->options.declaration->state_revision;
    s->state = arena_copy(&b->arena, buffer_text(&b->json));
    status = saga_association_change(b, call, saga, failure, diag);
    if (status != STATUS_OK)
        return status;
    s->completed |= saga->completed;
    return change_deadlines(b, s, saga, failure, diag);
}

struct unit_run {
    struct saga_batch *batch;
    size_t slot;
    saga_work_fn work;
    void *arg;
};

static enum status run_work(void *arg, struct failure *failure,
                            struct diag *diag)
{
    const struct unit_run *run = arg;
    enum status status = run->work(run->arg, run->batch, run->slot, failure,
                                   diag);

    if (status != STATUS_OK)
        return status;
    return effects_unit_check(run->batch->effects, &run->batch->options.handler,
                              failure);
}

enum status saga_batch_run(struct saga_batch *b, struct db *db, size_t unit,
                           size_t slot, saga_work_fn work, void *arg,
                           enum apply_verdict *verdict, struct failure *failure,
                           struct diag *diag)
{
    struct unit_run run = {b, slot, work, arg};
    struct saga_slot before = b->slots[slot];
    const size_t nstrays = b->nstrays;
    enum status status;

    effects_call_begin(b->effects, unit, b->options.declaration,
                       b->associations.unit);
    effects_set_source(b->effects, b->options.declaration->name);
    saga_deadlines_call_begin(b->deadlines);
    saga_association_unit_begin(b);
    status = sql_unit_run(b->sql, db, run_work, &run, verdict, failure, diag);
    if (status == STATUS_OK && *verdict == APPLY_DONE)
        return STATUS_OK;
    effects_call_undo(b->effects);
    saga_deadlines_call_undo(b->deadlines);
    saga_association_undo(b);
    b->slots[slot] = before;
    b->nstrays = nstrays;
    /* the script's copy of the state is undefined */
    b->slots[slot].held = false;
    return status;
}

/* --- the end of a transaction ----------------------------------------------
 */

static enum status save(struct saga_batch *b, struct db *db, struct diag *diag)
{
    enum { NEW, STORED, LISTS };
    const struct saga_instance **rows[LISTS];
    size_t counts[LISTS] = {0};
    int64_t now = 0;
    enum status status;

    for (int i = 0; i < LISTS; i++)
        rows[i] = arena_alloc(&b->arena,
                              b->nslots * sizeof(struct saga_instance *) + 1);
    for (size_t i = 0; i < b->nslots; i++) {
        struct saga_slot *slot = &b->slots[i];
        struct saga_instance *row = &slot->row;

        if (!slot->dirty)
            continue;
        row->state = slot->state;
        row->revision = slot->revision;
        if (slot->completed && !row->completed) {
            /* use the database's clock, because retention may run on another
             * host */
            status = deadline_clock(db, b->options.clock, &now, diag);
            if (status != STATUS_OK)
                return status;
            row->completed = row->completes = true;
            row->completed_at = now;
        }
        rows[row->stored][counts[row->stored]++] = row;
    }
    status = saga_instances_update(&b->instances, db, rows[STORED],
                                   counts[STORED], TAG_OWN, &b->arena, diag);
    if (status == STATUS_OK)
        status = saga_instances_insert(&b->instances, db, rows[NEW],
                                       counts[NEW], TAG_OWN, &b->arena, diag);
    return status;
}

static const char *where_of(void *arg, int64_t tag)
{
    return saga_batch_where(arg, tag);
}

static bool has_restarts(const struct saga_batch *b)
{
    for (size_t i = 0; i < b->nslots; i++)
        if (b->slots[i].restarts > 0 || b->slots[i].ignored > 0)
            return true;
    return false;
}

enum status saga_batch_finish(struct saga_batch *b, struct db *db,
                              struct failure *failure, struct diag *diag)
{
    enum status status = handler_sql_send(b->sql, diag);

    if (status == STATUS_OK)
        status = saga_stray_queue(b, db, diag);
    if (status == STATUS_OK && (b->nstrays > 0 || has_restarts(b)))
        status = effects_unit_flush(db, b->options.time_limit, where_of, b,
                                    failure, diag);
    if (status == STATUS_OK)
        saga_stray_note(b);
    if (status == STATUS_OK && has_restarts(b))
        status = saga_restart_save(b, db, diag);
    if (status == STATUS_OK)
        status = save(b, db, diag);
    if (status == STATUS_OK)
        status = saga_association_save(b, db, TAG_OWN, diag);
    if (status == STATUS_OK)
        status = saga_history_save(b, db, TAG_OWN, diag);
    if (status == STATUS_OK)
        status = saga_deadlines_send(b->deadlines, db, diag);
    if (status != STATUS_OK)
        return status;
    return effects_unit_send(b->effects, db, b->options.time_limit, where_of, b,
                             failure, diag);
}

const char *saga_batch_where(const struct saga_batch *b, int64_t tag)
{
    return handler_sql_where(b->sql, tag);
}

void saga_batch_end(struct saga_batch *b)
{
    b->options.handler.ops->batch_end(b->options.handler.code);
}
