/*
 * A killed host keeps its leases until they expire, so a lease does not prove
 * that the later deployment is alive. judge() remembers the latest heartbeat of
 * its hosts, and the caller repeats the call while the verdict is CONTEST_WAIT.
 *
 * Invariant: without `force`, scripts take superseded consumers back only if no
 * instance runs them, or if no new heartbeat arrives for runners_silence().
 *
 * Example: a host of release 1 restarts while release 2 owns `mail`, whose last
 * heartbeat was at 12:00:00. If another arrives at 12:00:02, the verdict is
 * CONTEST_LEAVE, because deploying would undo a rolling upgrade. If none
 * arrives during 6 seconds (with the default lease.heartbeat), it is
 * CONTEST_TAKE.
 *
 * Work without leases, such as a schedule, has no heartbeats. The hosts'
 * records (app/deploy/facts/script_record.h) show whether its scripts still
 * run.
 */
#include "app/deploy/apply/contest.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/facts/later_hosts.h"
#include "app/deploy/facts/removed_steps.h"
#include "app/deploy/facts/script_record.h"
#include "app/deploy/plan/consumer_rename.h"
#include "app/feature.h"
#include "app/rebuild/side_by_side.h"

/* The declarations of the running scripts that another version owns. */
struct contest_superseded {
    const char *kind, *name; /* of the first one */
    size_t count;
    struct runners runners;
    /* A projection that these scripts can own again only after a rollback. It
     * is not counted as superseded. */
    const struct declaration *switched;
};

void contest_count_superseded(struct contest_superseded *superseded,
                              const char *kind, const char *name)
{
    if (superseded->count++ > 0)
        return;
    superseded->kind = kind;
    superseded->name = name;
}

/* Whether earlier scripts have adopted the consumer from the deployed ones,
 * whose hosts would adopt it again when they return. */
static bool is_adopted(const struct activations *known,
                       const struct declaration *d,
                       const struct predecessor *former)
{
    const struct release *release = &known->release;

    return release_is_older(release) && release->deployed == release->newest &&
           release_of_name(&known->manifest, d->name) == release->newest &&
           former->known && former->release < release->newest &&
           !manifest_is_uneven(&known->manifest, d->name);
}

static enum status add_superseded(struct activations *known,
                                  const struct declaration *d,
                                  struct contest_superseded *superseded,
                                  struct diag *diag)
{
    struct application *app = known->deployment->app;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct shadow shadow = shadow_step_of(app, d->name);
    const char *successor = NULL;
    const struct saga_declared saga = removed_steps_of(app, d, false);
    struct saga_deployed deployed = {false, false};
    struct predecessor former;
    const struct owner *owner = &former.owner;
    enum status status = predecessor_read(&known->state, &known->manifest,
                                          &name, &known->arena, &former, diag);

    if (status == STATUS_OK && declaration_is_projection(d))
        status = shadow_read(&shadow, diag);
    else if (status == STATUS_OK && owner->consumer_id[0] == '\0')
        status = consumer_rename_successor(app, app->script, d, &known->arena,
                                           &successor, diag);
    else if (status == STATUS_OK && owner->role == OWNER_ANY)
        status = saga_declared_deployed(&saga, &deployed, diag);
    if (status == STATUS_OK && side_by_side_defers(&shadow, d) &&
        side_by_side_is_previous(&shadow, d)) {
        superseded->switched = d;
    } else if (status == STATUS_OK && !owner_allows(owner, d->version)) {
        contest_count_superseded(superseded, declaration_consumer_type(d),
                                 d->name);
        status = runners_add(app, &name, &superseded->runners, diag);
    } else if (status == STATUS_OK &&
               (owner->is_acting || is_adopted(known, d, &former) ||
                deployed.is_other || successor != NULL)) {
        contest_count_superseded(superseded, declaration_consumer_type(d),
                                 d->name);
    }
    shadow_free(&shadow);
    return status;
}

static void write_note(const struct contest_superseded *superseded,
                       struct contest *contest)
{
    bool takes = contest->verdict == CONTEST_TAKE;
    struct buffer note = BUFFER_EMPTY;

    if (superseded->count > 0) {
        buffer_printf(&note, "%s %s '%s'",
                      takes ? "took back" : "other hosts run", superseded->kind,
                      superseded->name);
        if (superseded->count > 1)
            buffer_printf(&note, " (and %zu more)", superseded->count - 1);
        buffer_append_string(
            &note, takes ? " from a later deployment"
                         : " with scripts that were deployed later; to go back "
                           "to this host's scripts, run `moontide reload "
                           "--accept`");
    }
    if (superseded->switched != NULL)
        buffer_printf(
            &note,
            "%sprojection '%s' is not in effect, because its scripts "
            "match the table from before its side-by-side rebuild; to "
            "use them, run `moontide rebuild %s` with --rollback or "
            "--side-by-side",
            note.len > 0 ? "; " : "", superseded->switched->name,
            superseded->switched->name);
    text_clean(buffer_text(&note), contest->note, sizeof(contest->note));
    buffer_free(&note);
}

static enum contest_verdict judge(const struct application *app,
                                  const struct runners *runners,
                                  struct contest *contest)
{
    if (contest->since == 0) {
        contest->since = clock_monotonic();
        contest->heartbeat = runners->heartbeat;
    }
    if (runners->heartbeat > contest->heartbeat)
        return CONTEST_LEAVE;
    return runners->any &&
                   clock_monotonic() - contest->since < runners_silence(app)
               ? CONTEST_WAIT
               : CONTEST_TAKE;
}

enum status contest_reload(struct application *app, bool force,
                           struct contest *contest, struct diag *diag)
{
    size_t count, leased;
    const struct declaration *list = script_declarations(app->script, &count);
    const struct deployment deployment = {.app = app, .script = app->script};
    struct activations known = {.deployment = &deployment};
    struct contest_superseded superseded = {.count = 0};
    bool alone = true;
    enum status status = activations_read(&known, diag);

    if (status == STATUS_OK)
        status = db_begin_read(app->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = add_superseded(&known, &list[i], &superseded, diag);
    leased = superseded.count;
    FEATURE_EACH (f, app->settings, status == STATUS_OK)
        if (f->deploy.superseded != NULL)
            status = f->deploy.superseded(app, &superseded, diag);
    /* No lease tells whether the hosts of the features' work are gone. */
    if (status == STATUS_OK && superseded.count > leased)
        status = script_record_is_alone(app, app->script, &alone, diag);
    db_rollback(app->db);
    activations_free(&known);
    if (status != STATUS_OK)
        return status;
    if (superseded.count == 0 || (!alone && !force))
        contest->verdict = CONTEST_LEAVE;
    else
        contest->verdict = force ? CONTEST_TAKE
                                 : judge(app, &superseded.runners, contest);
    write_note(&superseded, contest);
    return STATUS_OK;
}

/* Sets *found if a deployment has renamed the consumer, and ended before its
 * activation. These scripts must still start, because the others may be refused
 * until a consumer has caught up. */
static enum status find_unfinished_rename(struct activations *known,
                                          const struct declaration *d,
                                          bool *found, struct diag *diag)
{
    struct application *app = known->deployment->app;
    const char *successor = NULL;
    enum status status;

    if (declaration_is_projection(d) || known->release.number == 0)
        return STATUS_OK;
    status = consumer_rename_successor(app, app->script, d, &known->arena,
                                       &successor, diag);
    for (size_t i = 0; successor != NULL && i < d->nrenamed_from; i++)
        if (text_equal(d->renamed_from[i], text_of(successor)))
            successor = NULL;
    *found |= successor != NULL &&
              release_of_name(&known->manifest, successor) ==
                  known->release.number;
    return status;
}

enum status contest_start(struct application *app, bool levels,
                          struct contest *contest, struct diag *diag)
{
    const struct deployment deployment = {.app = app, .script = app->script};
    struct activations known = {.deployment = &deployment};
    struct later_hosts later = {.heard_at = 0};
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    bool followed;
    enum status status = activations_read(&known, diag);
    const bool older = release_is_older(&known.release);

    if (status == STATUS_OK && older)
        status = later_hosts_read(app, &known.state, &known.manifest,
                                  &known.release, &later, diag);
    followed = later.heard_at != 0 && !later.runners.any;
    for (size_t i = 0; status == STATUS_OK && !older && i < count; i++)
        status = find_unfinished_rename(&known, &list[i], &followed, diag);
    contest->levels = levels && later.await_levelling;
    contest->verdict = followed || contest->levels
                           ? CONTEST_LEAVE
                           : judge(app, &later.runners, contest);
    contest->newest = known.release.newest;
    activations_free(&known);
    return status;
}
