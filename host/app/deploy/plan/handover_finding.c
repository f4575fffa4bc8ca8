#include "app/deploy/plan/handover_finding.h"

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

/* No stored fact shows whether the other consumer did the same work. */
static enum status warn_of_repeats(struct plan *plan, const struct party *p,
                                   const struct left_type *row,
                                   struct diag *diag)
{
    const struct text type = row->type;
    const struct party *other = moves_interim(&plan->moves, p, &row);
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && other != NULL && i < p->d->nsources; i++) {
        const struct declaration *d = declaration_source(p->d, i);
        struct progress own = {.app = plan->app, .d = d, .own_key = d->own_key},
                        theirs = own;
        int64_t upto, next;

        status = progress_read(&own, p->row.id, &plan->arena, diag);
        if (status == STATUS_OK)
            status = progress_read(&theirs, other->row.id, &plan->arena, diag);
        if (status != STATUS_OK || !theirs.subscribed)
            continue;
        if (row != NULL)
            left_type_checkpoints(row, d->source, &theirs.checkpoints);
        upto = checkpoints_highest(&theirs.checkpoints);
        status = progress_find_unread(&own, type, upto, &next, diag);
        if (status == STATUS_OK && next <= upto)
            plan_add(
                plan, CHANGE_PAST_EVENTS, d->name,
                "%s:%d: %s '%s' returns and catches up on '%s' from position "
                "%lld, so it may repeat effects of %s '%s', which had that "
                "type up to %lld; to skip all events up to there, pause it and "
                "run `moontide seek %s %lld%s%s` before the deployment; if the "
                "two are unrelated, set renamed_from = false in '%s'",
                d->file, d->line, p->name.type, d->name, type.data,
                (long long)next, other->name.type, other->name.name,
                (long long)upto, d->name, (long long)upto,
                p->d->nsources > 1 ? " --source " : "",
                p->d->nsources > 1 ? d->source : "", d->name);
    }
    return status;
}

enum status handover_inspect(struct plan *plan, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    enum status status;

    if (m->count + m->nleft == 0 || plan_has(plan, CHANGE_NO_RENAME, NULL))
        return STATUS_OK;
    status = db_begin_read(m->app->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++) {
        struct taker t = {.moves = m, .party = &m->parties[i]};

        status = handover_judge(&t, diag);
        for (size_t f = 0; f < plan->count; f++)
            if (plan->findings[f].change == CHANGE_UNEVEN ||
                plan->findings[f].change == CHANGE_STEP)
                handover_object_to_waiting(&t, plan->findings[f].name);
        if (status == STATUS_OK && t.move != NULL &&
            (t.obstacle != OBSTACLE_NONE || !t.move->doubtful))
            add_finding(plan, &t);
        for (size_t r = 0; status == STATUS_OK && r < m->nleft; r++)
            status = warn_of_repeats(plan, t.party, &m->left[r], diag);
    }
    db_rollback(m->app->db);
    return status;
}
