#include "app/deploy/plan/handover_finding.h"

#include "app/deploy/facts/runners.h"
#include "app/deploy/plan/stored_moves.h"
#include "app/deploy/plan/undeclared.h"
#include "app/deploy/plan/unhandled.h"
#include "base/shell.h"

/* One move. */
struct subject {
    struct plan *plan;
    const struct move *move;
    const struct party *from, *to;
    struct progress progress; /* of the taker */
    struct missed_edge at;    /* about where it continues */
    const char *types;
    struct buffer text;
};

static void begin(struct subject *s)
{
    const struct declaration *d = s->to->d;

    buffer_clear(&s->text);
    buffer_printf(&s->text, "%s:%d: %s '%s' ", d->file, d->line,
                  declaration_kind_word(d->kind), d->name);
    if (s->from == s->to)
        buffer_printf(&s->text, "handles %s again", s->types);
    else
        buffer_printf(&s->text, "takes %s from %s%s '%s'", s->types,
                      s->from->d == NULL ? "the removed " : "",
                      s->from->name.type, s->from->name.name);
}

static void end(struct subject *s, enum change change)
{
    if (s->from != s->to)
        buffer_printf(
            &s->text,
            "; if the two are unrelated, set renamed_from = false in '%s'",
            s->to->d->name);
    plan_add(s->plan, change, s->to->d->name, "%s", s->text.data);
}

/* --- harm ----------------------------------------------------------------- */

static bool may_be_rename(const struct move *move)
{
    const struct party *from = move->from->party, *to = move->to->party;

    return !to->row.exists && from->d == NULL &&
           strcmp(from->name.type, to->name.type) == 0;
}

static void object(struct subject *s, const char *harm, const char *remedy)
{
    const struct moves *m = &s->plan->moves;
    const struct move *rename = may_be_rename(s->move) ? s->move : NULL;

    /* The giver with the harm may be another kind of consumer. */
    for (size_t i = 0; rename == NULL && i < m->count; i++)
        if (m->list[i].to->party == s->to && may_be_rename(&m->list[i]))
            rename = &m->list[i];
    begin(s);
    buffer_printf(&s->text, ", and would %s", harm);
    if (rename != NULL)
        buffer_printf(&s->text,
                      "; if it continues that work, set renamed_from = \"%s\"",
                      rename->from->party->name.name);
    buffer_printf(&s->text, "; %s", remedy);
    end(s, s->to->row.exists ? CHANGE_NO_MOVE : CHANGE_LIKELY_RENAME);
}

static enum status inspect_move(struct subject *s, struct diag *diag)
{
    const struct move *move = s->move;
    const int64_t edge = checkpoints_highest(&move->edge.at);
    int64_t first = edge + 1, sagas = 0;
    enum status status = STATUS_OK;

    if (move->to->replays)
        status = progress_find_in(&s->progress, move->events, PROGRESS_ALL, 0,
                                  edge, &first, diag);
    /* A handler that moves back leaves the sagas for their own return. */
    if (status == STATUS_OK && move->range.is_new && s->from->d == NULL &&
        event_set_is_empty(move->own.events))
        status = undeclared_sagas(s->plan->app, s->from->name.type,
                                  s->from->name.name, &sagas, diag);
    if (sagas > 0) {
        object(s, "abandon its sagas in progress",
               "let the current release complete them first");
    } else if (first <= edge) {
        object(s, "act again on the past events",
               "to skip them, set start = \"now\"");
    } else if (!move->to->replays) {
        begin(s);
        buffer_append_string(
            &s->text, move->range.is_new ? ", and continues at its position"
                                         : ", and repeats none of its effects");
        end(s, CHANGE_MOVED);
    }
    return status;
}

/* Nothing shows whether the other consumer, which stays, does the same work. */
static void inspect_catching_up(struct subject *s)
{
    if (s->move->range.phase != MISSED_TAKEN ||
        event_set_is_empty(event_set_both(s->move->to->before, s->move->events,
                                          &s->plan->arena)))
        return;
    begin(s);
    buffer_printf(&s->text,
                  ", and catches up from position %lld; the consumer that has "
                  "replaced it keeps its handler, so both act on those events",
                  (long long)checkpoints_lowest(&s->move->edge.at) + 1);
    end(s, CHANGE_PAST_EVENTS);
}

/* --- missed events -------------------------------------------------------- */

static void write_option(const char *option, struct text value,
                         struct buffer *out)
{
    buffer_append_string(out, option);
    shell_append_word(out, value);
}

/* The command must leave the ranges of the events that stay absent. */
static void write_discard(const struct party *holder, struct event_set events,
                          struct buffer *out)
{
    const struct text name = text_of(holder->name.name);

    if (holder->d == NULL) {
        write_option(*name.data == '-' ? "moontide unsubscribe -- "
                                       : "moontide unsubscribe ",
                     name, out);
        return;
    }
    buffer_append_string(out, "moontide discard-missed");
    if (*name.data != '-')
        write_option(" ", name, out);
    if (!events.types.except)
        write_option(" --type ", events.types.names[0], out);
    for (size_t i = 0; !events.aggregates.except && i < events.aggregates.count;
         i++)
        write_option(" --aggregate ", events.aggregates.names[i], out);
    if (*name.data == '-')
        write_option(" -- ", name, out);
}

static enum status announce(struct subject *s, const struct party *holder,
                            const struct missed_range *r, struct diag *diag)
{
    const bool is_old = moves_is_old(&s->plan->moves, r);
    struct unhandled found;
    const enum status status = unhandled_find(s->plan, &s->progress, r, is_old,
                                              &found, diag);

    if (status != STATUS_OK || found.first > found.upto)
        return status;
    s->types = event_set_describe(r->events, &s->plan->arena);
    begin(s);
    buffer_printf(&s->text,
                  ", and %s passed such events without a handler, between "
                  "positions %lld and %lld of %s; %s%s; if they need no "
                  "handler, first run `",
                  found.is_certain ? "has" : "may have", (long long)found.first,
                  (long long)found.upto, s->progress.d->source,
                  is_old ? "the handler was absent for longer than "
                           "deploy.keep_missed, so they become dead letters "
                           "only with --accept"
                         : "they become dead letters",
                  s->to->d->kind == DECLARATION_SAGA
                      ? ", which hold back the deadlines of their sagas"
                      : "");
    write_discard(holder, r->events, &s->text);
    buffer_append_char(&s->text, '`');
    end(s, is_old ? CHANGE_LATE_RETURN : CHANGE_UNHANDLED);
    return STATUS_OK;
}

/* Each type gets its own finding, because the remedy may differ. */
static enum status inspect_letters(struct subject *s, struct diag *diag)
{
    const struct missed_ranges all = moves_letters(&s->plan->moves, s->move,
                                                   s->at);
    enum status status = STATUS_OK;

    for (size_t i = 0; i < all.count; i++) {
        struct missed_range r = all.list[i];
        const struct aggregate_set types = r.events.types;
        const bool is_own = r.returned.at.position != s->at.at.position;

        for (size_t t = 0;
             status == STATUS_OK && t < (types.except ? 1 : types.count); t++) {
            if (!types.except)
                r.events.types = aggregate_set_of(&types.names[t], 1);
            status = announce(s, is_own ? s->to : s->from, &r, diag);
        }
    }
    return status;
}

static enum status inspect_weak(struct subject *s, struct diag *diag)
{
    struct missed_range gap = s->move->range;
    struct unhandled found;
    enum status status;

    /* Every new handler would be compared with a removed "*". */
    if (gap.events.types.except)
        return STATUS_OK;
    gap.events = s->move->events;
    gap.returned = s->at;
    status = unhandled_find(s->plan, &s->progress, &gap, false, &found, diag);
    begin(s);
    if (s->move->to->replays) {
        buffer_append_string(&s->text, ", and acts again on any past events");
        end(s, CHANGE_PAST_EVENTS);
    } else if (status == STATUS_OK && found.first <= found.upto) {
        buffer_printf(&s->text,
                      ", but does not get the events between positions %lld "
                      "and %lld of %s, because that handler was removed more "
                      "than deploy.keep_missed ago",
                      (long long)found.first, (long long)found.upto,
                      s->progress.d->source);
        end(s, CHANGE_MOVED);
    }
    return status;
}

/* Running hosts have passed more events than they have saved. */
static enum status estimate(struct subject *s, struct diag *diag)
{
    const struct reader *to = s->move->to;
    struct declaration stored = *s->to->d;
    bool passes = to->is_new;
    enum status status = stored_moves_progress(s->plan->app, to, &s->progress,
                                               diag);

    stored.name = s->to->name.name;
    if (status == STATUS_OK && !passes && !event_set_is_empty(to->before))
        status = runners_are_working(s->plan->app, &stored, &passes, diag);
    s->at = to->at;
    if (passes)
        s->at = missed_edge_later(
            s->at, missed_edge_level(s->progress.mark.mark, &s->plan->arena),
            &s->plan->arena);
    return status;
}

static enum status inspect(struct subject *s, struct diag *diag)
{
    enum status status = estimate(s, diag);

    if (status != STATUS_OK || s->move->is_weak)
        return status == STATUS_OK ? inspect_weak(s, diag) : status;
    if (s->from == s->to)
        inspect_catching_up(s);
    else
        status = inspect_move(s, diag);
    return status == STATUS_OK ? inspect_letters(s, diag) : status;
}

enum status handover_inspect(struct plan *plan, struct diag *diag)
{
    const struct moves *m = &plan->moves;
    enum status status;

    if (m->count == 0 || plan_has(plan, CHANGE_NO_RENAME, NULL))
        return STATUS_OK;
    status = db_begin_read(plan->app->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++) {
        const struct move *move = &m->list[i];
        struct subject s = {
            plan,
            move,
            move->from->party,
            move->to->party,
            .types = event_set_describe(move->events, &plan->arena),
            .text = BUFFER_EMPTY};

        status = inspect(&s, diag);
        buffer_free(&s.text);
    }
    db_rollback(plan->app->db);
    return status;
}
