#include "model/saga/saga_declared.h"

#include "base/arena.h"
#include "base/digest.h"
#include "base/json.h"
#include "model/manifest_kind.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"
#include "store/schema/state_table.h"

/* A step's name alone may fill the key's column. */
const char *saga_declared_key(struct text step, struct arena *arena)
{
    char key[sizeof("step ") + DIGEST_LEN] = "step ";
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, step);
    digest_end(&digest, key + strlen(key));
    return arena_string(arena, text_of(key));
}

const char *saga_declared_replies(const char *entry, const char *mark)
{
    return entry != NULL && strncmp(entry, mark, strlen(mark)) == 0
               ? entry + strlen(mark)
               : NULL;
}

/* Whether the declaration reads none of the replies. */
static bool passes(const struct declaration *d, const char *replies)
{
    for (size_t i = 0; i < d->nstored; i++)
        if (saga_declared_lists(replies, d->stored[i]))
            return false;
    return !declaration_reads(d, DECLARATION_ANY_TYPE);
}

static bool is_state(struct text word, enum saga_step_state state)
{
    return text_equal(word, text_of(saga_step_state_word(state)));
}

static bool is_undoing(struct text state)
{
    return is_state(state, SAGA_STEP_COMPENSATING) ||
           is_state(state, SAGA_STEP_STUCK);
}

void saga_declared_describe(struct text saga_id, struct text step,
                            struct text state, struct buffer *out)
{
    buffer_printf(out,
                  "step '" TEXT_FORMAT "' of saga '" TEXT_FORMAT
                  "' is " TEXT_FORMAT ", but %s is no longer declared; restore "
                  "it until the active sagas have ended",
                  TEXT_ARGS(step), TEXT_ARGS(saga_id), TEXT_ARGS(state),
                  is_undoing(state) ? "its compensation" : "it");
}

bool saga_declared_lacks(const struct saga_steps *steps,
                         const struct saga_step_row *row)
{
    const bool undoing = row->state == SAGA_STEP_COMPENSATING ||
                         row->state == SAGA_STEP_STUCK;

    if (row->deadline_at == 0)
        return false;
    if (row->step == SAGA_STEP_GONE)
        return undoing || !steps->has_suspended;
    return undoing && !steps->rules[row->step].compensated;
}

struct needs {
    struct arena *arena;
    struct saga_need *items;
    size_t count;
};

static enum status take_need(void *arg, struct db_rows *row, struct diag *diag)
{
    struct needs *list = arg;
    const struct text state = arena_copy(list->arena, db_get_text(row, 2));

    (void)diag;
    list->items = arena_grow(list->arena, list->items, list->count,
                             sizeof(*list->items));
    list->items[list->count++] = (struct saga_need){
        .example = arena_copy(list->arena, db_get_text(row, 0)),
        .step = arena_copy(list->arena, db_get_text(row, 1)),
        .state = state,
        .count = db_get_int64(row, 3),
        .awaits_reply = is_state(state, SAGA_STEP_SENT) ||
                        is_state(state, SAGA_STEP_OVERDUE),
        .awaits_confirmation = is_undoing(state)};
    return STATUS_OK;
}

enum status saga_declared_needs(struct db *db, const struct declaration *d,
                                struct arena *arena, struct saga_need **needs,
                                size_t *count, struct diag *diag)
{
    struct text *names = arena_alloc(arena, d->nsteps * sizeof(*names) + 1);
    struct text *undone = arena_alloc(arena, d->nsteps * sizeof(*undone) + 1);
    struct needs list = {.arena = arena};
    size_t nundone = 0;
    enum status status;

    for (size_t i = 0; i < d->nsteps; i++) {
        names[i] = d->steps[i].name;
        if (d->steps[i].compensated)
            undone[nundone++] = names[i];
    }
    status = db_rows_each(
        db,
        DB_BIND(saga_table_sql(db, text_of(d->name), SQL_SAGA_STEPS_UNDECLARED),
                db_string(d->name), db_texts(names, d->nsteps),
                db_texts(undone, nundone)),
        take_need, &list, diag);
    *needs = list.items;
    *count = list.count;
    return status;
}

/* A step without an entry may have had a compensation. */
static void judge(struct saga_declared *s, const struct saga_need *need,
                  const char *entry)
{
    const char *replies = saga_declared_replies(entry, SAGA_DECLARED_REMOVABLE);
    const bool removable = replies != NULL && !need->awaits_confirmation &&
                           s->declaration->nsteps > 0;
    const bool suspended = removable && passes(s->declaration, replies);

    if (removable && !need->awaits_reply)
        return;
    if (!suspended && s->missing.len == 0)
        saga_declared_describe(need->example, need->step, need->state,
                               &s->missing);
    if (suspended && s->suspended.len == 0)
        buffer_printf(
            &s->suspended,
            "%lld %s the step '" TEXT_FORMAT
            "', which is no longer declared, for example '" TEXT_FORMAT
            "'; restore the step, or skip it with `moontide "
            "sagas confirm`",
            (long long)need->count,
            need->count == 1 ? "saga awaits" : "sagas await",
            TEXT_ARGS(need->step), TEXT_ARGS(need->example));
}

enum status saga_declared_inspect(struct saga_declared *s, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(s->db, s->names);
    struct saga_need *needs;
    size_t count;
    enum status status;

    if (s->declaration->kind != DECLARATION_SAGA)
        return STATUS_OK;
    status = saga_declared_needs(s->db, s->declaration, &arena, &needs, &count,
                                 diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const char *entry;

        status = state_table_get(&state, MANIFEST_KIND, s->declaration->name,
                                 saga_declared_key(needs[i].step, &arena),
                                 &arena, &entry, diag);
        if (status == STATUS_OK)
            judge(s, &needs[i], entry);
    }
    arena_free(&arena);
    return status;
}

void saga_declared_free(struct saga_declared *s)
{
    buffer_free(&s->missing);
    buffer_free(&s->suspended);
}

bool saga_declared_lists(const char *json, struct text wanted)
{
    struct buffer name = BUFFER_EMPTY;
    struct json_members items;
    struct json_value item;
    bool found = false;

    if (json == NULL || *json != '[' ||
        json_check(text_of(json), NULL, NULL) != STATUS_OK)
        return false;
    items = json_members_of(json_first(text_of(json)));
    while (!found && json_items_next(&items, &item) &&
           item.kind == JSON_STRING) {
        buffer_clear(&name);
        json_decode_string(item, &name);
        found = text_equal(buffer_text(&name), wanted);
    }
    buffer_free(&name);
    return found;
}

bool saga_declared_has_deadline(const struct declaration *d, struct text name)
{
    for (size_t i = 0; i < d->ndeadlines; i++)
        if (text_equal(d->deadlines[i], name))
            return true;
    return false;
}
