#include "app/deploy/plan/handover.h"

#include "app/deploy/facts/progress.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/plan/undeclared.h"
#include "engine/rows/undelivered.h"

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

/* The events of the types are applied up to the position, and none after it. */
struct cut {
    const struct text *types;
    size_t count;
    int64_t position;
    bool owed; /* false: later events may be passed */
};

static void object(struct taker *t, const struct move *move,
                   enum obstacle obstacle, bool applies)
{
    if (!applies || obstacle <= t->obstacle)
        return;
    t->obstacle = obstacle;
    t->move = move;
}

static enum status check_undelivered(struct taker *t, const struct move *move,
                                     const char *source, struct diag *diag)
{
    struct application *app = t->moves->app;
    struct arena arena = ARENA_EMPTY;
    struct undelivered_recorded *rows;
    size_t count;
    enum status status = undelivered_recorded(
        app->db, app->catalog, move->from->row.id, source, 0, INT64_MAX,
        t->moves->arena, &rows, &count, diag);

    for (size_t i = 0;
         status == STATUS_OK && i < count && t->obstacle < OBSTACLE_UNDELIVERED;
         i++) {
        const struct message *message = NULL;

        status = undelivered_message(app->db, &app->settings->names,
                                     text_of(rows[i].id), &arena, &message,
                                     diag);
        object(t, move, OBSTACLE_UNDELIVERED,
               message == NULL || text_equal(message->type, move->type) ||
                   text_equal(move->type, DECLARATION_ANY_TYPE));
        arena_reset(&arena);
    }
    arena_free(&arena);
    return status;
}

/* Finds the position at which the giver stops. Its partitions must agree. */
static enum status find_cut(struct taker *t, const struct move *move,
                            const struct progress *from, struct cut *cut,
                            struct diag *diag)
{
    const int64_t end = from->mark.end > cut->position ? from->mark.end
                                                       : cut->position;
    const struct party *giver = move->from;
    int64_t next, found, sagas = 0;
    enum status status = progress_find_unread(from, move->type, end, &next,
                                              diag);

    if (next <= cut->position)
        cut->position = next - 1;
    /* A backlog that an operator has stopped must not run by surprise. */
    object(t, move, OBSTACLE_LAGS,
           next <= end &&
               (move->doubtful || giver->row.state != CONSUMER_RUNNING));
    object(t, move, OBSTACLE_RUNS, move->doubtful && giver->runs);
    for (int p = 0; status == STATUS_OK && p < from->checkpoints.partitions;
         p++) {
        const int64_t at = from->checkpoints.position[p];

        status = progress_find(from, &move->type, 1, p, cut->position, at,
                               &found, diag);
        object(t, move, OBSTACLE_LAGS, found <= at);
    }
    if (status == STATUS_OK && giver->d == NULL)
        status = undeclared_sagas(from->app, giver->name.type, giver->name.name,
                                  &sagas, diag);
    object(t, move, OBSTACLE_SAGAS, sagas > 0);
    return status == STATUS_OK
               ? check_undelivered(t, move, from->d->source, diag)
               : status;
}

/* Finds a checkpoint for partition `p` that agrees with every cut. The first
 * cut is the present checkpoint. */
static enum status place(struct taker *t, const struct progress *to, int p,
                         const struct cut *cuts, size_t count, int64_t *target,
                         struct diag *diag)
{
    const bool returns = owner_is_retired(&t->party->former.owner);
    int64_t found = 0;
    enum status status = STATUS_OK;

    *target = 0;
    for (size_t i = 0; i < count; i++)
        if (cuts[i].position > *target)
            *target = cuts[i].position;
    for (const struct cut *c = cuts; status == STATUS_OK && c < cuts + count;
         c++) {
        status = progress_find(to, c->types, c->owed ? c->count : 0, p,
                               c->position, *target, &found, diag);
        *target = found - 1;
    }
    for (const struct cut *c = cuts; status == STATUS_OK && c < cuts + count;
         c++) {
        status = progress_find(to, c->types, c->count, p, *target, c->position,
                               &found, diag);
        object(t, t->move, returns ? OBSTACLE_RETURNS : OBSTACLE_LAGS,
               found <= c->position);
    }
    return status;
}

static struct cut kept_types(const struct taker *t)
{
    const struct party *p = t->party;
    const size_t count = p->former.ntypes + p->d->nstored;
    struct text *types = arena_alloc(t->moves->arena,
                                     (count + 1) * sizeof(*types));
    struct cut cut = {.types = types, .owed = true};

    for (size_t i = 0; i < count; i++) {
        const bool own = i < p->d->nstored;
        const struct text type = own ? p->d->stored[i]
                                     : p->former.types[i - p->d->nstored];

        /* Only "*" hides types that the predecessor has named. */
        if ((own || declaration_filter_count(p->d) == 0) &&
            moves_keeps(t->moves, p, type))
            types[cut.count++] = type;
    }
    return cut;
}

static enum status judge_source(struct taker *t, size_t index,
                                struct diag *diag)
{
    const struct moves *m = t->moves;
    const struct party *party = t->party;
    const struct declaration *d = declaration_source(party->d, index);
    struct progress to = {
        .app = m->app, .d = d, .own_key = d->own_key || party->former.own_key};
    struct cut *cuts = arena_alloc(m->arena, (m->count + 1) * sizeof(*cuts));
    size_t count = 1;
    int64_t found, now = 0;
    enum status status = progress_read(&to, party->row.id, m->arena, diag);

    cuts[0] = kept_types(t);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];
        struct progress from = {
            .app = m->app, .d = d, .own_key = move->from->former.own_key};
        struct cut cut = {&move->type, 1, 0, move->earlier == NULL};

        if (move->to == party)
            status = progress_read(&from, move->from->row.id, m->arena, diag);
        if (status != STATUS_OK || !from.subscribed)
            continue;
        now = from.mark.mark;
        cut.position = moves_left_at(m, move, d->source,
                                     checkpoints_highest(&from.checkpoints));
        if (party->is_new && !d->starts_now) {
            status = progress_find(&from, &move->type, 1, PROGRESS_ALL, 0,
                                   cut.position, &found, diag);
            object(t, move, OBSTACLE_REPEATS, found <= cut.position);
            continue;
        }
        if (cut.owed && (!move->doubtful || move->from->alike))
            status = find_cut(t, move, &from, &cut, diag);
        if (!move->doubtful && (cut.owed || !party->is_new))
            cuts[count++] = cut;
    }
    if (count == 1)
        return status;
    t->targets[index] = to.checkpoints.position;
    for (int p = 0; status == STATUS_OK && p < to.checkpoints.partitions; p++) {
        int64_t *at = &to.checkpoints.position[p];

        cuts[0].position = party->is_new ? now : *at;
        /* The partition must still detect that it has missed deleted events. */
        object(t, t->move, OBSTACLE_LAGS,
               cuts[0].count > 0 && to.mark.start > 0 && *at < to.mark.start);
        status = place(t, &to, p, cuts, count, at, diag);
    }
    return status;
}

/* Whether the deployed scripts remove the obstacle by running. */
static bool is_passing(const struct taker *t)
{
    return t->obstacle == OBSTACLE_LAGS && !t->move->doubtful &&
           t->move->from->row.state == CONSUMER_RUNNING &&
           (t->party->is_new || t->party->row.state == CONSUMER_RUNNING);
}

enum status handover_judge(struct taker *t, struct diag *diag)
{
    const struct moves *m = t->moves;
    const struct declaration *d = t->party->d;
    enum status status = STATUS_OK;

    t->may_halt = t->party->is_new;
    for (size_t i = 0; i < m->count; i++) {
        const struct move *move = &m->list[i];

        if (move->to != t->party)
            continue;
        t->move = move;
        /* The manifest describes only one consumer of a name. */
        t->may_halt &= move->earlier != NULL ||
                       (move->from->d == NULL &&
                        strcmp(move->from->name.name, d->name) != 0);
    }
    if (t->move == NULL)
        return STATUS_OK;
    t->targets = arena_alloc_zero(m->arena, d->nsources * sizeof(*t->targets));
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = judge_source(t, i, diag);
    t->may_halt &= !is_passing(t);
    return status;
}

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

const char *handover_describe(const struct taker *t)
{
    const struct party *from = t->move->from, *to = t->party;
    const struct move *renames = find_rename(t);
    struct buffer text = BUFFER_EMPTY;
    const char *result;

    buffer_printf(
        &text, "%s:%d: %s '%s' takes '" TEXT_FORMAT "' from %s%s '%s', and %s",
        to->d->file, to->d->line, to->name.type, to->d->name,
        TEXT_ARGS(t->move->type), from->d == NULL ? "the removed " : "",
        from->name.type, from->name.name,
        t->obstacle == OBSTACLE_NONE && t->move->earlier != NULL
            ? "repeats none of its effects"
            : OBSTACLES[t->obstacle].reason);
    if (t->obstacle != OBSTACLE_NONE) {
        buffer_append_string(&text, t->may_halt ? ", so a start halts it" : "");
        if (renames != NULL)
            buffer_printf(
                &text, "; if it continues that work, set renamed_from = \"%s\"",
                renames->from->name.name);
        if (!t->may_halt || t->obstacle == OBSTACLE_REPEATS)
            buffer_printf(&text, "; %s", OBSTACLES[t->obstacle].remedy);
        if (t->obstacle == OBSTACLE_REPEATS && t->moves->release.newest == 0 &&
            from->runs)
            buffer_append_string(&text,
                                 " once no other host runs the removed one");
        buffer_append_string(
            &text, "; to run it regardless, use `moontide reload --accept`");
        if (t->may_halt)
            buffer_printf(&text,
                          ", or `moontide resume %s --accept` after a start",
                          to->d->name);
    }
    result = arena_string(t->moves->arena, buffer_text(&text));
    buffer_free(&text);
    return result;
}

/* Objects to the moves of a consumer that keeps running its former scripts. */
void handover_object_to_waiting(struct taker *t, const char *name)
{
    for (size_t i = 0; i < t->moves->count; i++) {
        const struct move *move = &t->moves->list[i];

        object(t, move, OBSTACLE_WAITS,
               move->to == t->party && move->earlier == NULL &&
                   (strcmp(move->to->name.name, name) == 0 ||
                    strcmp(move->from->name.name, name) == 0));
    }
}

static enum status add_finding(struct plan *plan, const struct taker *t,
                               struct diag *diag)
{
    struct runners runners = {.any = false};
    enum status status = STATUS_OK;

    plan_add(plan,
             t->obstacle == OBSTACLE_NONE ? CHANGE_MOVED
             : t->may_halt                ? CHANGE_LIKELY_RENAME
                                          : CHANGE_NO_MOVE,
             t->party->d->name, "%s", handover_describe(t));
    if (plan->occasion == PLAN_START && is_passing(t))
        status = runners_add(plan->app, &t->move->from->name, &runners, diag);
    /* The start is retried while the running hosts catch up. */
    if (runners.any)
        plan->findings[plan->count - 1].status = STATUS_CONFLICT;
    return status;
}

enum status handover_inspect(struct plan *plan, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    enum status status;

    if (m->count == 0 || plan_has(plan, CHANGE_NO_RENAME, NULL))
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
            status = add_finding(plan, &t, diag);
    }
    db_rollback(m->app->db);
    return status;
}
