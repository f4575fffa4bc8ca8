#include "model/saga/saga_restart.h"

#include "base/json.h"
#include "model/saga/saga_delete.h"
#include "model/saga/saga_round_store.h"
#include "sql_statements.h"

#include <inttypes.h>

/* The key is a partition, so only one worker writes a row. The value has the
 * count and the last position. */
#define KIND "ignored-starts"

/* The problems that this batch has raised pass to the new instance, like the
 * stored ones. Only their problem is written. */
static struct saga_steps *passed_problems(struct saga_batch *b,
                                          const struct saga_steps *former)
{
    struct saga_steps *passed = arena_alloc_zero(&b->arena, sizeof(*passed));

    passed->arena = &b->arena;
    for (size_t i = 0; former != NULL && i < former->nrounds; i++) {
        const struct saga_round *round = &former->rounds[i];
        struct saga_round *copy;

        if (!round->problem_changed)
            continue;
        copy = saga_round_put(passed, round->step, &round->id);
        copy->problem = round->problem;
        copy->problem_changed = true;
    }
    return passed;
}

enum status saga_restart(struct saga_batch *b, size_t slot,
                         const struct message *message, struct failure *failure)
{
    const struct declaration *d = b->options.declaration;
    struct saga_slot *s = &b->slots[slot];

    if (!d->restarts) {
        s->ignored += d->reports_starts;
        s->ignored_at = message->position;
        return STATUS_OK;
    }
    /* A retry would block the key, and with it the reply. */
    if (s->steps != NULL && saga_steps_are_open(s->steps)) {
        failure_set(
            failure, true, "restart",
            "%s:%d: saga '%.*s' cannot start again, because a step of its "
            "last instance, or its compensation, is unanswered; "
            "retry this event after the reply, or after `moontide sagas "
            "delete`",
            d->file, d->line, TEXT_ARGS(s->row.saga_id));
        failure->dead_letter = true;
        return STATUS_FAILED;
    }
    *s = (struct saga_slot){
        .row = {.saga_id = s->row.saga_id},
        .partition = s->partition,
        .restarts = s->restarts + 1,
        .former = s->restarts > 0 ? s->former : s->row,
        .passed = passed_problems(b, s->steps),
        .alerts = s->alerts,
    };
    return STATUS_OK;
}

/* The values stay, so that their late events are not taken for early ones. */
static enum status release_values(const struct saga_batch *b, struct db *db,
                                  const struct saga_slot *s, struct diag *diag)
{
    char ids[2][UUID_TEXT_LEN + 1];

    if (b->options.declaration->nassociations == 0)
        return STATUS_OK;
    uuid_format(&s->former.id, ids[0]);
    uuid_format(&s->row.id, ids[1]);
    return db_write(
        db, SQL(SAGA_ASSOCIATIONS_PASS, db_string(ids[0]), db_string(ids[1])),
        diag);
}

static enum status delete_former(struct saga_batch *b, struct db *db,
                                 struct diag *diag)
{
    const char *type = b->options.declaration->name;
    struct saga_deleted *rows = NULL;
    size_t count = 0;
    enum status status = STATUS_OK;

    for (const struct saga_slot *s = b->slots;
         status == STATUS_OK && s < b->slots + b->nslots; s++) {
        if (!s->former.stored)
            continue;
        rows = arena_grow(&b->arena, rows, count, sizeof(*rows));
        rows[count++] = (struct saga_deleted){
            s->former.id, type, s->row.saga_id, s->former.version};
        status = release_values(b, db, s, diag);
        if (status == STATUS_OK && s->steps != NULL)
            status = saga_round_store_pass(db, &s->former.id, &s->row.id, diag);
    }
    if (status != STATUS_OK || count == 0)
        return status;
    return saga_delete_rows(db, names_saga_table(b->options.names, type), rows,
                            count, &b->arena, diag);
}

static void add_stored(struct saga_ignored *sum, const char *value)
{
    const int64_t position = json_integer_member(text_of(value), "position");

    sum->count += json_integer_member(text_of(value), "count");
    sum->position = position > sum->position ? position : sum->position;
}

static enum status count_partition(struct saga_batch *b, int partition,
                                   struct saga_ignored sum, struct diag *diag)
{
    const char *type = b->options.declaration->name, *stored;
    char key[16], value[80];
    enum status status;

    snprintf(key, sizeof(key), "%d", partition);
    status = state_table_get(&b->state, KIND, type, key, &b->arena, &stored,
                             diag);
    if (status != STATUS_OK)
        return status;
    add_stored(&sum, stored != NULL ? stored : "");
    snprintf(value, sizeof(value),
             "{\"count\":%" PRId64 ",\"position\":%" PRId64 "}", sum.count,
             sum.position);
    return state_table_put(&b->state, KIND, type, key, value, diag);
}

static enum status count_ignored(struct saga_batch *b, struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    struct saga_ignored *sums = NULL;
    enum status status = STATUS_OK;

    for (const struct saga_slot *s = b->slots; s < b->slots + b->nslots; s++) {
        if (s->ignored == 0)
            continue;
        log_write(b->options.log, LOG_WARN,
                  &(struct log_about){.consumer = d->name},
                  "the start event at position %" PRId64
                  " was ignored, because saga '" TEXT_FORMAT
                  "' is completed; " SAGA_RESTART_REMEDY,
                  s->ignored_at, TEXT_ARGS(s->row.saga_id));
        if (s->partition >= b->options.partitions)
            continue;
        if (sums == NULL)
            sums = arena_alloc_zero(&b->arena, (size_t)b->options.partitions *
                                                   sizeof(*sums));
        sums[s->partition].count += s->ignored;
        if (s->ignored_at > sums[s->partition].position)
            sums[s->partition].position = s->ignored_at;
    }
    for (int p = 0;
         status == STATUS_OK && sums != NULL && p < b->options.partitions; p++)
        if (sums[p].count > 0)
            status = count_partition(b, p, sums[p], diag);
    return status;
}

enum status saga_restart_save(struct saga_batch *b, struct db *db,
                              struct diag *diag)
{
    enum status status = delete_former(b, db, diag);

    return status == STATUS_OK ? count_ignored(b, diag) : status;
}

enum status saga_restart_ignored(const struct state_table *state,
                                 const char *saga_type,
                                 struct saga_ignored *ignored,
                                 struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct state_row *rows;
    size_t count;
    enum status status = state_table_list(state, KIND, saga_type, &arena, &rows,
                                          &count, diag);

    *ignored = (struct saga_ignored){0, 0};
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        add_stored(ignored, rows[i].value);
    arena_free(&arena);
    return status;
}
