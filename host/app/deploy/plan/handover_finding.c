#include "app/deploy/plan/handover_finding.h"

#include "app/deploy/plan/repeats.h"

#include <stdlib.h>

static const struct {
    const char *reason, *remedy;
} OBSTACLES[] = {
    [OBSTACLE_NONE] = {"continues at its position", NULL},
    [OBSTACLE_REPEATS] = {"would act again on the past events",
                          "to skip them, set start = \"now\""},
    [OBSTACLE_LAGS] =
        {"would skip or repeat events, because one of the two has lag",
         "let the deployed scripts finish first: resume both, and run "
         "`moontide run --until-idle` with those scripts"},
    [OBSTACLE_RETURNS] =
        {"would repeat events, because its other types have waited "
         "since its removal",
         "first declare it with only those types, and let it catch up"},
    [OBSTACLE_UNDELIVERED] =
        {"would leave its undelivered messages without a handler",
         "let the deployed scripts retry them first, or remove "
         "them with `moontide dead-letters delete`"},
    [OBSTACLE_SAGAS] = {"would abandon its sagas in progress",
                        "let the deployed scripts complete them first"},
    [OBSTACLE_RUNS] =
        {"would act on the same events as the host that still runs it",
         "stop that host first"},
    [OBSTACLE_WAITS] = {"one of the two must stay with its previous scripts",
                        "deploy its new key or steps separately"},
};

static bool may_be_rename(const struct move *move)
{
    return move->to->is_new && move->from->d == NULL &&
           strcmp(move->from->name.type, move->to->name.type) == 0;
}

/* The giver with the obstacle may be another kind of consumer. */
static const struct move *find_rename(const struct taker *t)
{
    if (may_be_rename(t->move))
        return t->move;
    for (size_t i = 0; i < t->moves->count; i++)
        if (t->moves->list[i].to == t->party &&
            may_be_rename(&t->moves->list[i]))
            return &t->moves->list[i];
    return NULL;
}

/* No remedy needs a running host, because the start may have been refused. */
static void add_remedies(const struct taker *t, struct buffer *text)
{
    const struct move *renames = find_rename(t);

    buffer_append_string(text, t->may_halt ? ", so a start halts it" : "");
    if (renames != NULL)
        buffer_printf(text,
                      "; if it continues that work, set renamed_from = \"%s\"",
                      renames->from->name.name);
    if (!t->may_halt || t->obstacle == OBSTACLE_REPEATS)
        buffer_printf(text, "; %s", OBSTACLES[t->obstacle].remedy);
    if (t->obstacle == OBSTACLE_REPEATS && t->moves->release.newest == 0 &&
        t->move->from->runs)
        buffer_append_string(text, " once no other host runs the removed one");
    if (t->may_halt)
        buffer_printf(text,
                      "; to run it regardless, use `moontide resume %s "
                      "--accept` after a start",
                      t->party->d->name);
}

const char *handover_describe(const struct taker *t)
{
    const struct party *from = t->move->from, *to = t->party;
    struct buffer text = BUFFER_EMPTY;
    const char *result;

    buffer_printf(&text, "%s:%d: %s '%s' takes '" TEXT_FORMAT "' ", to->d->file,
                  to->d->line, to->name.type, to->d->name,
                  TEXT_ARGS(t->move->type));
    if (from == to)
        buffer_printf(&text, "back from the halted '%s'",
                      t->move->earlier->taker);
    else
        buffer_printf(&text, "from %s%s '%s'",
                      from->d == NULL ? "the removed " : "", from->name.type,
                      from->name.name);
    buffer_printf(&text, ", and %s",
                  t->obstacle == OBSTACLE_NONE && !t->move->owed
                      ? "repeats none of its effects"
                      : OBSTACLES[t->obstacle].reason);
    if (t->obstacle != OBSTACLE_NONE)
        add_remedies(t, &text);
    if (from != to)
        buffer_printf(
            &text,
            "; if the two are unrelated, set renamed_from = false in '%s'",
            to->d->name);
    result = arena_string(t->moves->arena, buffer_text(&text));
    buffer_free(&text);
    return result;
}

static void add_finding(struct plan *plan, const struct taker *t)
{
    plan_add(plan,
             t->obstacle == OBSTACLE_NONE ? CHANGE_MOVED
             : t->may_halt                ? CHANGE_LIKELY_RENAME
                                          : CHANGE_NO_MOVE,
             t->party->d->name, "%s", handover_describe(t));
    /* The start is retried while the running hosts catch up. */
    if (plan->occasion == PLAN_START && t->obstacle == OBSTACLE_LAGS &&
        t->is_passing)
        plan->findings[plan->count - 1].status = STATUS_CONFLICT;
}

static enum status name_gaps(struct plan *plan, const struct taker *t,
                             const struct move *move, struct diag *diag)
{
    const struct declaration *d = t->party->d;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct handover_gap gap;

        status = handover_find_gap(t, move, i, &gap, diag);
        if (status == STATUS_OK && gap.first <= gap.upto)
            plan_add(
                plan, CHANGE_MOVED, d->name,
                "%s:%d: %s '%s' does not get the events of type '" TEXT_FORMAT
                "' that it has passed by then; they lie between positions %lld "
                "and %lld of %s, and came after '%s' had lost that handler",
                d->file, d->line, t->party->name.type, d->name,
                TEXT_ARGS(move->type), (long long)gap.first,
                (long long)gap.upto, d->sources[i], move->from->name.name);
    }
    return status;
}

static void write_seek(const struct declaration *d, const char *source,
                       int64_t position, struct buffer *text)
{
    buffer_printf(text, "`moontide seek %s %lld%s%s`", d->name,
                  (long long)position, d->nsources > 1 ? " --source " : "",
                  d->nsources > 1 ? source : "");
}

static void name_repeat(struct plan *plan, const struct party *p,
                        const struct repeat *r)
{
    const struct declaration *d = p->d;
    struct buffer remedy = BUFFER_EMPTY;

    buffer_printf(&remedy,
                  "%sto skip the events of all its types up to there, %s",
                  r->holds ? "the deployment halts it; " : "",
                  r->holds ? "then run " : "pause it and run ");
    /* The other consumer stops only with the deployment. */
    if (r->holds && r->other->runs)
        buffer_append_string(&remedy,
                             "the seek that `moontide plan` prints afterwards");
    else
        write_seek(d, r->source, r->upto, &remedy);
    if (r->holds)
        buffer_printf(&remedy,
                      "; to apply them, run `moontide resume %s --accept`",
                      d->name);
    else
        buffer_append_string(&remedy, " before the deployment");
    plan_add(plan, r->holds ? CHANGE_REPEATS : CHANGE_PAST_EVENTS, d->name,
             "%s:%d: %s '%s' returns and catches up on '%s' from position "
             "%lld, so it may repeat effects of %s '%s', which had that type "
             "up to %lld; %s; if the two are unrelated, set renamed_from = "
             "false in '%s'",
             d->file, d->line, p->name.type, d->name, r->type.data,
             (long long)r->first, r->other->name.type, r->other->name.name,
             (long long)r->upto, remedy.data, d->name);
    buffer_free(&remedy);
}

/* The finding of the deployment that held it is gone with the other consumer.
 */
static void name_hold(struct plan *plan, const struct party *p)
{
    for (size_t i = 0; p->d != NULL && !p->d->denies_moves && i < p->hold.count;
         i++) {
        const struct state_row *row = &p->hold.sources[i];
        struct buffer seek = BUFFER_EMPTY;

        write_seek(p->d, row->key, strtoll(row->value, NULL, 10), &seek);
        plan_add(plan, CHANGE_PAST_EVENTS, p->d->name,
                 "%s:%d: %s '%s' has returned, and is halted because it may "
                 "repeat the effects of its replacement; %s skips those "
                 "events, and `moontide resume %s --accept` applies them",
                 p->d->file, p->d->line, p->name.type, p->d->name, seek.data,
                 p->d->name);
        plan->findings[plan->count - 1].is_in_effect = true;
        buffer_free(&seek);
    }
}

static enum status inspect_party(struct plan *plan, const struct party *p,
                                 struct diag *diag)
{
    const struct moves *m = &plan->moves;
    struct taker t = {.moves = m, .party = p};
    struct repeats repeats = {.count = 0};
    enum status status = handover_judge(&t, diag);

    for (size_t f = 0; f < plan->count; f++)
        if (plan->findings[f].change == CHANGE_UNEVEN ||
            plan->findings[f].change == CHANGE_STEP)
            handover_object_to_waiting(&t, plan->findings[f].name);
    if (status == STATUS_OK && t.move != NULL &&
        (t.obstacle != OBSTACLE_NONE || !t.move->doubtful))
        add_finding(plan, &t);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (m->list[i].to == p && t.obstacle == OBSTACLE_NONE)
            status = name_gaps(plan, &t, &m->list[i], diag);
    if (status == STATUS_OK)
        status = repeats_find(m, p, &repeats, diag);
    for (size_t i = 0; i < repeats.count; i++)
        name_repeat(plan, p, &repeats.list[i]);
    name_hold(plan, p);
    return status;
}

enum status handover_inspect(struct plan *plan, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    enum status status;

    if (m->count + m->nleft == 0 || plan_has(plan, CHANGE_NO_RENAME, NULL))
        return STATUS_OK;
    status = db_begin_read(plan->app->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = inspect_party(plan, &m->parties[i], diag);
    db_rollback(plan->app->db);
    return status;
}
