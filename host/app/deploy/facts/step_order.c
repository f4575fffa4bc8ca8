/*
 * A saga continues with the step that is declared after the one it awaits. To
 * detect a reordering, the manifest stores pairs of a step and a later step.
 *
 * Invariant: the entry has every pair of the declared order. It also keeps each
 * pair of an earlier order for as long as that pair's later step is declared.
 *
 * Example: the steps reserve, pay, ship become pay, reserve, ship. Saga O-1
 * awaits `reserve`, and would ship without a payment. The entry keeps
 * (reserve, pay), which contradicts the new order, so the check reports the
 * sagas that await `reserve` and have no `pay`. A comparison with only the
 * previous scripts would forget O-1 at the next deployment. A new first step
 * has never followed another, so active sagas may skip it.
 */
#include "app/deploy/facts/step_order.h"

#include "model/saga/saga_moved.h"
#include "sql_statements.h"

struct pairs {
    const struct declaration *d;
    struct arena *arena;
    struct text *names;
    size_t count;
};

static void append(struct pairs *p, struct text name)
{
    p->names = arena_grow(p->arena, p->names, p->count, sizeof(name));
    p->names[p->count++] = name;
}

/* A removed follower is new when it returns. A removed `step` stays, because
 * sagas can await it during a rollback. */
static void add_former(struct pairs *p, struct text step, struct text follower)
{
    if (saga_moved_index(p->d, follower) >= saga_moved_index(p->d, step))
        return;
    for (size_t i = 0; i < p->count; i += 2)
        if (text_equal(p->names[i], step) &&
            text_equal(p->names[i + 1], follower))
            return;
    append(p, step);
    append(p, follower);
}

struct state_row step_order_entry(const struct manifest *stored,
                                  const struct declaration *d,
                                  struct arena *arena)
{
    struct pairs p = {.d = d, .arena = arena};
    struct state_row entry = {.name = d->name, .key = SAGA_MOVED_KEY};
    struct buffer json = BUFFER_EMPTY;
    size_t count;
    const struct text *names = manifest_list_read(
        manifest_get(stored, d->name, entry.key), arena, &count);

    for (size_t i = 0; i + 1 < count; i += 2)
        add_former(&p, names[i], names[i + 1]);
    /* Version 0.5.0 records only the order of the steps that have replies. */
    names = manifest_list_read(manifest_get(stored, d->name, MANIFEST_REPLIES),
                               arena, &count);
    for (size_t i = 0; i < count; i += 2)
        for (size_t k = i + 2; k < count; k += 2)
            add_former(&p, names[i], names[k]);
    for (size_t i = 0; i < d->nsteps; i++)
        for (size_t k = i + 1; k < d->nsteps; k++) {
            append(&p, d->steps[i].name);
            append(&p, d->steps[k].name);
        }
    manifest_list_write(p.names, p.count, &json);
    entry.value = arena_string(arena, buffer_text(&json));
    buffer_free(&json);
    return entry;
}

struct skipping {
    const char *saga;
    struct text awaited, moved;
};

static enum status refuse(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct skipping *s = arg;
    const long long count = db_get_int64(row, 0);

    if (count == 0)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_REFUSED,
        "saga '%s': %lld active saga%s, for example '" TEXT_FORMAT
        "', would skip the step '" TEXT_FORMAT
        "', which was moved before '" TEXT_FORMAT
        "'; such sagas wait until the order of these steps is restored; "
        "`moontide sagas cancel %s ID` cancels one that has not reached its "
        "pivot",
        s->saga, count, count == 1 ? "" : "s", TEXT_ARGS(db_get_text(row, 1)),
        TEXT_ARGS(s->moved), TEXT_ARGS(s->awaited), s->saga);
}

enum status step_order_check(const struct application *app,
                             const struct declaration *d, const char *json,
                             struct diag *diag)
{
    struct saga_moved moved = {.count = 0};
    enum status status = STATUS_OK;

    saga_moved_find(&moved, d, json);
    for (size_t i = 0; status == STATUS_OK && i < moved.count; i++) {
        struct skipping s = {d->name, d->steps[moved.items[i].awaited].name,
                             d->steps[moved.items[i].moved].name};

        status = db_rows_each(app->db,
                              SQL(SAGA_STEPS_SKIPPING, db_string(s.saga),
                                  db_text_value(s.awaited),
                                  db_text_value(s.moved)),
                              refuse, &s, diag);
    }
    saga_moved_free(&moved);
    return status;
}
