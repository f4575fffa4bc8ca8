/*
 * Scripts of a later release than the owner adopt a consumer at once. Others
 * wait until no instance has run it for two heartbeats. Both need the same
 * sources, key text and tables, and no handler may move between consumers.
 * fits() is tested without a lock, and again under the checkpoint locks.
 * Scripts that lacked a saga's step when they were deployed also adopt it, as
 * soon as no saga needs the step. No host adopts a projection that it still
 * could not run, because other code has rebuilt it (is_outdated).
 *
 * Invariant: older scripts that adopt a consumer pass no event that only the
 * absent owner handles. They become its acting owner, which stores those types
 * as "awaited", and stops before the first such event.
 *
 * Example: release 1 of `mail` handles Paid, and release 2 adds Refunded. The
 * only host of release 2 stops at position 100. A host of release 1 adopts
 * `mail`, applies the payments from 101 to 120, and stops before a refund at
 * 121, which release 2 applies when it returns. Without adoption, the payments
 * would wait too. Without the awaited type, the refund would be lost.
 */
#include "app/deploy/apply/adoption.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/apply/missed_record.h"
#include "app/deploy/facts/deployed_host.h"
#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/type_change.h"
#include "engine/core/declared.h"

#define CANNOT_RUN                                                             \
    "a running host has the scripts that were deployed last, but cannot run "  \
    "it with them; if it was rebuilt with other scripts, deploy those; "       \
    "otherwise see that host's log, or run `moontide plan` there"

/* OVERTAKEN: another worker or a deployment changed the owner first, so the
 * consumer may be running again. */
enum outcome { KEPT, ADOPTED, UNEVEN, OVERTAKEN };

static enum status watch_absence(struct application *app,
                                 const struct declaration *d,
                                 const struct owner *owner,
                                 struct adoption *adoption, bool *abandoned,
                                 struct diag *diag)
{
    struct runners runners = {.any = false};
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    enum status status = runners_add(app, &name, &runners, diag);

    if (status != STATUS_OK || runners.any ||
        (owner_allows(owner, d->version) && !owner->is_acting))
        adoption->since = 0;
    else if (adoption->since == 0 || !owner_equal(owner, &adoption->owner))
        *adoption = (struct adoption){.owner = *owner,
                                      .since = clock_monotonic()};
    *abandoned = adoption->since != 0 &&
                 clock_monotonic() - adoption->since >=
                     2 * app->settings->lease_heartbeat_us;
    return status;
}

static void await_deadlines(struct activations *all,
                            struct activation *activation)
{
    const struct declaration *d = activation->declaration;
    struct owner_awaited *awaited = &activation->awaited;
    size_t count;
    const struct text *names = manifest_list_read(
        manifest_get(&all->manifest, d->name, MANIFEST_DEADLINES), &all->arena,
        &count);
    struct text *list = arena_alloc(&all->arena, (awaited->count + count + 1) *
                                                     sizeof(*list));

    awaited->types = memcpy(list, awaited->types,
                            awaited->count * sizeof(*list));
    for (size_t i = 0; i < count; i++)
        if (!type_change_handles(d, names[i]))
            list[awaited->count++] = names[i];
}

static bool is_deployed_saga(const struct activations *all,
                             const struct declaration *d)
{
    const char *version = manifest_get(&all->manifest, d->name,
                                       MANIFEST_VERSION);

    return d->kind == DECLARATION_SAGA && version != NULL &&
           strcmp(version, d->version) == 0;
}

/* Whether the scripts may take the consumer. If so, it sets the types that they
 * await. */
static bool fits(struct activations *all, struct activation *activation,
                 bool abandoned)
{
    const struct declaration *d = activation->declaration;
    const struct predecessor *former = &activation->former;
    const struct type_change change = {all->deployment->app, d, former,
                                       &all->arena};
    const bool later = all->release.number > former->release;

    if (former->owner.role == OWNER_ANY)
        return is_deployed_saga(all, d);
    if (owner_allows(&former->owner, d->version) ||
        former->owner.role == OWNER_RETIRED ||
        release_is_displaced(&all->release))
        return false;
    if (!former->known)
        return abandoned &&
               owner_has_declaration_of(&former->owner, d->version);
    if (!(later || abandoned) || !predecessor_reads_same(former, d) ||
        !predecessor_keeps_key_text(former, d) ||
        strcmp(former->shape, d->fingerprint.part[FINGERPRINT_SHAPE]) != 0 ||
        (!later && predecessor_has_other_key(former, d)))
        return false;
    activation->must_fit = true;
    activation->awaited.types = type_change_dropped(&change, later,
                                                    &activation->awaited.count);
    for (size_t i = 0; i < activation->awaited.count; i++)
        if (text_equal(activation->awaited.types[i], DECLARATION_ANY_TYPE) ||
            !type_change_applies(&change))
            return false;
    if (!later && type_change_applies(&change))
        await_deadlines(all, activation);
    return true;
}

/* Leaves only the end of a projection's scan for the time under the lock. */
static enum status scan_ahead(const struct activation *likely,
                              struct type_scan *scan, struct diag *diag)
{
    struct application *app = scan->app;
    const struct declaration *d = likely->declaration;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    const struct type_change change = {app, d, &likely->former, scan->arena};
    enum type_scan_answer conflict;
    struct fingerprint before;
    struct consumer_row row;
    enum status status;

    if (!declaration_is_projection(d))
        return STATUS_OK;
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK)
        status = type_change_find_conflict(&change, &row, scan, &before,
                                           &conflict, diag);
    db_rollback(app->db);
    return status;
}

/* Later scripts may drop a handler again that older ones had brought back. */
static enum status activate(struct activations *all, struct diag *diag)
{
    const struct activation *activation = all->list;
    struct moves moves;
    enum status status = activations_find_moves(all, &moves, diag);

    if (status == STATUS_OK && activation->awaited.count == 0 &&
        activation->former.known &&
        !dropped_types_by_rollback(&all->release, &activation->former,
                                   activation->declaration))
        status = missed_record_open(all, &moves, diag);
    if (status == STATUS_OK)
        status = activations_apply(all, diag);
    return status == STATUS_OK ? missed_record_close(all, &moves, diag)
                               : status;
}

/* Call it after the activation, which may change the stored fingerprint back.
 * A consumer that has not started has no id yet, and is never outdated. */
static enum status is_outdated(const struct consumer *c, bool *outdated,
                               struct diag *diag)
{
    struct consumer_row row;
    struct diag why;
    enum status status = registry_read(c->env->db, &c->name, &row, diag);

    *outdated = status == STATUS_OK && strcmp(row.id, c->row.id) == 0 &&
                declared_overtaken(c, &row, &why) != STATUS_OK;
    return status;
}

static enum status adopt(const struct deployment *deployment,
                         const struct consumer *consumer,
                         const struct activation *likely, bool abandoned,
                         enum outcome *outcome, struct diag *diag)
{
    struct db *db = deployment->app->db;
    struct activations all = {.deployment = deployment};
    const struct declaration *d = likely->declaration;
    const struct owner *seen = &likely->former.owner;
    struct type_scan scan = {
        .app = deployment->app, .arena = &all.arena, .limit = INT64_MAX};
    struct activation *activation;
    bool outdated = false;
    enum status status = scan_ahead(likely, &scan, diag);

    all.scan = &scan;
    if (status == STATUS_OK)
        status = activations_begin(&all, d, 1, diag);
    activation = all.list;
    if (status == STATUS_OK && !owner_equal(&activation->former.owner, seen)) {
        *outcome = OVERTAKEN;
    } else if (status == STATUS_OK && owner_is(&activation->next, d->version) &&
               !activation->lacks_step && fits(&all, activation, abandoned)) {
        status = activate(&all, diag);
        if (status == STATUS_OK && !activation->uneven)
            status = is_outdated(consumer, &outdated, diag);
        if (status == STATUS_OK && !outdated)
            status = db_commit(db, NULL, diag);
        if (status == STATUS_OK && !outdated)
            *outcome = activation->uneven ? UNEVEN : ADOPTED;
    }
    db_rollback(db);
    if (*outcome == UNEVEN)
        *diag = all.why;
    activations_free(&all);
    return status == STATUS_CONFLICT ? STATUS_OK : status;
}

static enum status record_stop(const struct activations *known,
                               const struct declaration *d,
                               struct adoption *adoption, const char *reason,
                               const char *uneven, struct diag *diag)
{
    struct application *app = known->deployment->app;
    bool has_host;
    enum status status = deployed_host_runs(
        app, &known->release, &known->manifest, d->name, &has_host, diag);

    if (status != STATUS_OK)
        return status;
    if (uneven != NULL)
        reason = uneven;
    else if (has_host)
        reason = CANNOT_RUN;
    adoption->logged &= adoption->has_host == has_host;
    adoption->has_host = has_host;
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = owner_await(app->db, adoption->owner.consumer_id, reason,
                             diag);
    status = db_end(app->db, status, diag);
    if (status == STATUS_OK && !adoption->logged)
        log_write(&app->log, LOG_WARN, &(struct log_about){.consumer = d->name},
                  "has stopped: %s", reason != NULL ? reason : OWNER_ABANDONED);
    adoption->logged |= status == STATUS_OK;
    return status;
}

static const char *cause_of(const struct release *release,
                            const struct predecessor *former)
{
    if (former->owner.role == OWNER_ANY)
        return "no saga needs a removed step any longer";
    return former->known && release->number > former->release
               ? "earlier scripts owned it"
               : "no host runs the code that was deployed last";
}

enum status adoption_try(struct application *app,
                         const struct declared_consumer *declared,
                         const char *reason, struct adoption *adoption,
                         struct diag *diag)
{
    const struct declaration *d = declared->declaration;
    const struct deployment deployment = {.app = app, .script = app->script};
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct activations known = {.deployment = &deployment};
    struct activation activation = {.declaration = d};
    enum outcome outcome = KEPT;
    struct moves moves;
    bool abandoned = false;
    struct diag why;
    enum status status = activations_read(&known, diag);

    if (status == STATUS_OK)
        status = predecessor_read(&known.state, &known.manifest, &name,
                                  &known.arena, &activation.former, diag);
    if (status == STATUS_OK)
        status = watch_absence(app, d, &activation.former.owner, adoption,
                               &abandoned, diag);
    /* The lock would disturb the owner's hosts, so it is taken only for a
     * likely activation. */
    if (status == STATUS_OK && fits(&known, &activation, abandoned)) {
        /* Only a deployment changes both sides of a move at once. */
        status = activations_find_moves(&known, &moves, diag);
        if (status == STATUS_OK && !moves_involve(&moves, d->name))
            status = adopt(&deployment, &declared->consumer, &activation,
                           abandoned, &outcome, diag);
    }
    if (outcome == UNEVEN)
        why = *diag;
    adoption->adopted = outcome == ADOPTED;
    if (adoption->adopted)
        log_write(&app->log, LOG_WARN, &(struct log_about){.consumer = d->name},
                  "%s; continuing with this host's code%s",
                  cause_of(&known.release, &activation.former),
                  activation.awaited.count > 0
                      ? " until an event arrives that only that code handles"
                      : "");
    else if (status == STATUS_OK && abandoned && outcome != OVERTAKEN)
        status = record_stop(&known, d, adoption, reason,
                             outcome == UNEVEN ? why.message : NULL, diag);
    activations_free(&known);
    if (status != STATUS_OK || outcome != UNEVEN)
        return status;
    *diag = why;
    return STATUS_REFUSED;
}
