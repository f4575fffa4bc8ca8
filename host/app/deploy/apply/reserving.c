/*
 * In a rolling rollback, a host of older scripts starts while newer hosts still
 * own the consumers. It reserves the event types that only its scripts handle.
 * If its key function differs, it also asks that one worker run all partitions,
 * which keeps them at one position for the change of keys.
 *
 * Invariant: a reservation is stored under the checkpoint locks, together with
 * a fence of all leases. The owner therefore commits no further batch before it
 * has read the reservation.
 *
 * Example: release 2 has removed Refunded from the saga `order`, which is at
 * 100. A host of release 1 starts, and reserves Refunded after 100. Release 2
 * stops before the refund at 105, which it would otherwise pass, and release 1
 * applies it after the rollback. If release 2 had moved the handler to
 * `billing`, the type would not be reserved, because `billing` applies those
 * events. If `billing` had taken only some aggregates or sources, the whole
 * type would be reserved.
 *
 * A listener or route with an unchanged key has no deadlines to protect. It
 * does not wait if a range turns the passed events into dead letters.
 */
#include "app/deploy/apply/reserving.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/facts/key_change.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/type_change.h"
#include "app/deploy/plan/missed_rules.h"
#include "engine/partition/instance.h"
#include "engine/rows/reservation.h"
#include "sql_statements.h"

struct survey {
    struct activations known;
    struct moves moves;
    struct type_scan scan;
    const char *instance;
    bool obeyed;
};

/* A declaration whose consumer a later release owns. */
struct subject {
    struct consumer_name name;
    struct predecessor former;
    struct key_change change;
    bool rekeys;
};

typedef enum status (*subject_fn)(struct survey *survey,
                                  const struct subject *subject,
                                  struct diag *diag);

static enum status each_subject(struct survey *survey, subject_fn fn,
                                struct diag *diag)
{
    struct activations *known = &survey->known;
    struct application *app = known->deployment->app;
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        struct subject s = {.name = {declaration_consumer_type(d), d->name},
                            .change = {app, app->script, d, &s.former, false}};
        bool later;

        status = db_begin_read(app->db, diag);
        if (status == STATUS_OK)
            status = predecessor_read(&known->state, &known->manifest, &s.name,
                                      &known->arena, &s.former, diag);
        later = s.former.release > known->release.number &&
                s.former.owner.role == OWNER_DEPLOYED &&
                !owner_allows(&s.former.owner, d->version);
        if (status == STATUS_OK && later)
            status = key_change_detect(&s.change, &s.rekeys, diag);
        if (status == STATUS_OK && later)
            status = fn(survey, &s, diag);
        db_rollback(app->db);
    }
    return status;
}

/* A projection that the rollback rebuilds or halts gains nothing by waiting. */
static enum status will_continue(struct survey *survey, const struct subject *s,
                                 const struct type_change *change,
                                 bool *continues, struct diag *diag)
{
    const struct declaration *d = change->declaration;
    struct application *app = change->app;
    enum type_scan_answer conflict;
    struct fingerprint before;
    struct consumer_row row;
    enum status status;

    *continues = !declaration_is_projection(d);
    if (*continues || d->rebuild_on_change || d->side_by_side)
        return STATUS_OK;
    status = registry_read(app->db, &s->name, &row, diag);
    if (status == STATUS_OK)
        status = type_change_find_conflict(change, &row, &survey->scan, &before,
                                           &conflict, diag);
    *continues = status == STATUS_OK && conflict == TYPE_SCAN_ABSENT;
    return status;
}

static bool may_pass(const struct subject *s)
{
    const enum declaration_kind kind = s->change.declaration->kind;

    return !s->rekeys &&
           (kind == DECLARATION_LISTENER || kind == DECLARATION_ROUTE);
}

static bool is_recording(const struct moves *m, const struct missed_range *r)
{
    return r->phase == MISSED_OPEN && missed_range_is_ordinary(r) &&
           !missed_rules_is_expired(m, r);
}

/* Leaves out the aggregates whose missed events would become dead letters. */
static enum status subtract_recorded(struct survey *survey,
                                     const struct subject *s,
                                     const char *source, struct text type,
                                     struct aggregate_set *rest,
                                     struct diag *diag)
{
    const struct moves *m = &survey->moves;
    struct consumer_row row;
    struct missed_ranges ranges = {&survey->known.state, &row, source,
                                   .arena = m->arena};
    enum status status = registry_read(s->change.app->db, &s->name, &row, diag);

    if (status == STATUS_OK)
        status = missed_ranges_read(&ranges, false, diag);
    for (size_t i = 0; i < ranges.count; i++) {
        const struct missed_range *r = &ranges.list[i];

        if (is_recording(m, r) && missed_range_covers(r, type))
            *rest = aggregate_set_minus(*rest, r->aggregates, m->arena);
    }
    return status;
}

static enum status must_reserve(struct survey *survey, const struct subject *s,
                                struct text type, bool *must, struct diag *diag)
{
    const struct moves *m = &survey->moves;
    const struct declaration *d = s->change.declaration;
    enum status status = STATUS_OK;

    *must = false;
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct aggregate_set rest = aggregate_set_both(
            scope_declared(d, d->sources[i]),
            moves_unmoved(m, d, type, d->sources[i]), m->arena);

        if (may_pass(s))
            status = subtract_recorded(survey, s, d->sources[i], type, &rest,
                                       diag);
        *must |= !aggregate_set_is_empty(rest);
    }
    return status;
}

static enum status choose_types(struct survey *survey, const struct subject *s,
                                struct owner_awaited *chosen, struct diag *diag)
{
    const struct type_change change = {s->change.app, s->change.declaration,
                                       &s->former, &survey->known.arena};
    struct owner_awaited added;
    bool continues = false;
    enum status status = type_change_added(&change, &added, diag);
    struct text *types = arena_alloc(change.arena,
                                     (added.count + 1) * sizeof(*types));

    *chosen = (struct owner_awaited){.types = types, .after = added.after};
    if (status == STATUS_OK && added.count > 0)
        status = will_continue(survey, s, &change, &continues, diag);
    for (size_t i = 0; status == STATUS_OK && continues && i < added.count;
         i++) {
        bool must;

        status = must_reserve(survey, s, added.types[i], &must, diag);
        if (must)
            types[chosen->count++] = added.types[i];
    }
    return status;
}

static enum status store(struct survey *survey, const struct subject *s,
                         struct diag *diag)
{
    struct application *app = s->change.app;
    struct reservation reservation = {.single_owner = s->rekeys};
    enum status status = choose_types(survey, s, &reservation.awaited, diag);

    if (status != STATUS_OK || reservation_is_empty(&reservation))
        return status;
    db_rollback(app->db);
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = checkpoint_lock_all(app->db, s->former.owner.consumer_id,
                                     diag);
    /* A starting host has no row yet. */
    if (status == STATUS_OK)
        status = instance_write(app->db, survey->instance,
                                app->settings->lease_duration_us, diag);
    if (status == STATUS_OK)
        status = reservation_write(&survey->known.state, &s->former.owner,
                                   survey->instance, &reservation, diag);
    if (status == STATUS_OK)
        status = deployment_fence(survey->known.deployment, &s->name, true,
                                  diag);
    return status == STATUS_OK ? db_commit(app->db, NULL, diag) : status;
}

/* The consumer does not wait, so its ranges must outlast this host's request.
 */
static enum status renew(struct survey *survey, const struct subject *s,
                         struct diag *diag)
{
    const struct declaration *d = s->change.declaration;
    const struct moves *m = &survey->moves;
    struct db *db = s->change.app->db;
    struct consumer_row row;
    enum status status;

    if (!may_pass(s))
        return STATUS_OK;
    db_rollback(db);
    status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = checkpoint_lock_all(db, s->former.owner.consumer_id, diag);
    if (status == STATUS_OK)
        status = registry_read(db, &s->name, &row, diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++) {
        struct missed_ranges all = {&survey->known.state, &row, d->sources[i],
                                    .arena = m->arena};

        status = missed_ranges_read(&all, false, diag);
        for (size_t r = 0; status == STATUS_OK && r < all.count; r++) {
            struct missed_range *range = &all.list[r];

            if (!is_recording(m, range) ||
                !(missed_range_is_wildcard(range) ||
                  type_change_handles(d, range->type)))
                continue;
            range->removed_at = m->now;
            status = missed_range_put(&all, range, diag);
        }
    }
    return status == STATUS_OK ? db_commit(db, NULL, diag) : status;
}

static enum status survey_all(struct application *app, const char *instance,
                              subject_fn fn, struct diag *diag)
{
    const struct deployment deployment = {.app = app, .script = app->script};
    struct survey survey = {
        .known.deployment = &deployment,
        .scan = {.app = app, .arena = &survey.known.arena, .limit = INT64_MAX},
        .instance = instance};
    enum status status = activations_read(&survey.known, diag);

    if (status == STATUS_OK)
        status = activations_find_moves(&survey.known, &survey.moves, diag);
    if (status == STATUS_OK)
        status = each_subject(&survey, fn, diag);
    activations_free(&survey.known);
    return status;
}

enum status reserving_store(struct application *app, const char *instance,
                            struct diag *diag)
{
    return survey_all(app, instance, store, diag);
}

enum status reserving_renew(struct application *app, struct diag *diag)
{
    return survey_all(app, NULL, renew, diag);
}

static enum status check(struct survey *survey, const struct subject *s,
                         struct diag *diag)
{
    struct application *app = s->change.app;
    const struct db_value params[] = {db_string(s->name.type),
                                      db_string(s->name.name)};
    int64_t holders = 0;
    bool works = false, found;
    enum status status = STATUS_OK;

    if (s->rekeys)
        status = runners_are_working(app, s->change.declaration, &works, diag);
    if (status != STATUS_OK || !works)
        return status;
    status = db_query_int64(app->db, DB_BIND_ALL(SQL_OWNERSHIP_HOLDERS, params),
                            &holders, &found, diag);
    if (status == STATUS_OK)
        status = key_change_check_level(&s->change, diag);
    survey->obeyed &= holders <= 1 && status != STATUS_REFUSED;
    /* Another program's database may be down, which must not prevent a start.
     */
    return status == STATUS_REFUSED || status == STATUS_BUSY ||
                   status == STATUS_UNAVAILABLE
               ? STATUS_OK
               : status;
}

enum status reserving_is_obeyed(struct application *app, bool *obeyed,
                                struct diag *diag)
{
    const struct deployment deployment = {.app = app, .script = app->script};
    struct survey survey = {.known.deployment = &deployment, .obeyed = true};
    enum status status = activations_read(&survey.known, diag);

    if (status == STATUS_OK)
        status = each_subject(&survey, check, diag);
    *obeyed = survey.obeyed;
    activations_free(&survey.known);
    return status;
}
