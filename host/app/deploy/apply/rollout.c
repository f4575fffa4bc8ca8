/*
 *   plan --> offer --> answers --> plan_apply --> deployment_activate
 *
 * The offer lets each live worker load the scripts, finish its calls and stop
 * its changed consumers. That spares repeated calls, and levels partitions for
 * a new key. Correctness depends only on the fence in deployment_activate, so a
 * silent worker is not awaited for long.
 *
 * Invariant: a deployment that has changed anything is BEGUN, so another
 * process completes it after a crash.
 */
#include "app/deploy/apply/rollout.h"

#include <string.h>

#include "app/deploy/apply/plan_apply.h"
#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "app/release_load.h"
#include "base/backoff.h"
#include "base/system.h"

#define SILENT_US (2 * CLOCK_SECOND)
/* A worker that was ready must level again if another saves a later position.
 */
#define LEVEL_US (3 * CLOCK_SECOND)
/* Renewals of an offer within its lifetime. */
#define RENEWALS 4

static void forget_previous(struct rollout *r)
{
    script_close(r->loaded);
    r->deployment.previous = r->loaded = NULL;
    arena_free(&r->deployment.scan.arena);
    r->deployment.scan = (struct type_scan){.count = 0};
}

/* A release that does not load is left to the plan. */
static enum status read_previous(struct rollout *r,
                                 const struct release_row *current,
                                 struct diag *diag)
{
    struct deployment *d = &r->deployment;
    struct application *app = d->app;
    enum status status;

    forget_previous(r);
    d->current = *current;
    d->unloaded = (struct diag){.status = STATUS_OK};
    if (current->number == 0)
        return STATUS_OK;
    if (app->script != NULL &&
        strcmp(script_version(app->script), current->digest) == 0) {
        d->previous = app->script;
        return STATUS_OK;
    }
    status = release_load_previous(app, current->digest, r->had, &r->loaded,
                                   &d->unloaded);
    d->previous = r->loaded;
    if (!backoff_helps(status))
        return STATUS_OK;
    *diag = d->unloaded;
    return status;
}

/* The plan expects the current release in app->script. */
static enum status with_previous(struct deployment *d,
                                 enum status (*run)(struct deployment *,
                                                    struct diag *),
                                 struct diag *diag)
{
    struct script *own = d->app->script;
    enum status status;

    d->app->script = d->previous != NULL ? d->previous : d->script;
    status = run(d, diag);
    d->app->script = own;
    return status;
}

enum status rollout_restart(struct deployment *d, struct diag *diag)
{
    enum status status;

    d->previous = d->script = d->app->script;
    status = plan_apply(d, diag);
    arena_free(&d->scan.arena);
    return status;
}

static bool needs_level(enum status status, const struct diag *diag)
{
    return status == STATUS_REFUSED &&
           strcmp(diag->constraint, plan_code(CHANGE_KEY)) == 0;
}

static enum status has_workers(struct application *app, bool *any,
                               struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct arena arena = ARENA_EMPTY;
    struct worker_rows rows;
    const enum status status = worker_row_list(&all, &arena, &rows, diag);

    *any = false;
    WORKER_EACH (w, &rows)
        *any |= w->heartbeat != 0;
    arena_free(&arena);
    return status;
}

static bool settings_differ(const struct script *a, const struct script *b)
{
    return script_is_strict(a) != script_is_strict(b) ||
           !text_equal(script_settings(a)->app, script_settings(b)->app);
}

static void describe_changes(struct rollout *r)
{
    const struct deployment *d = &r->deployment;
    struct script_version before = {.nfiles = 0}, after = {.nfiles = 0};

    if (d->previous != NULL)
        script_version_of(d->previous, &before);
    script_version_of(d->script, &after);
    buffer_clear(&r->changes);
    script_version_changes(&before, &after, &r->changes);
    if (d->previous != NULL && settings_differ(d->previous, d->script))
        buffer_printf(&r->changes, "%ssettings changed",
                      r->changes.len > 0 ? "; " : "");
    script_version_free(&before);
    script_version_free(&after);
}

static enum status write_offer(struct rollout *r, struct diag *diag)
{
    struct deployment *d = &r->deployment;
    struct application *app = d->app;
    const struct releases all = releases_of(app);
    const struct uuid id = uuid_v7(&app->ids, clock_now(&app->clock));
    struct release_text text = {.bundle = BUFFER_EMPTY};
    int64_t now = 0;
    enum status status = release_text_of(app, d->script, &text, diag);

    describe_changes(r);
    d->offer = (struct release_row){.number = d->current.number + 1,
                                    .origin = d->origin,
                                    .accepts = d->accepts};
    uuid_format(&id, d->offer.id);
    memcpy(d->offer.digest, script_version(d->script), DIGEST_LEN);
    if (status == STATUS_OK)
        status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK)
        status = release_offer(&all, &d->offer, &text, r->changes.data,
                               now + app->settings->lease_duration_us, diag);
    release_text_free(&text);
    r->offered_at = r->renewed_at = clock_monotonic();
    r->awaited_at = 0;
    r->answered = false;
    return db_end(app->db, status, diag);
}

static bool awaits_remedy(const struct rollout *r)
{
    return r->remedy != NULL && !r->remedy->done;
}

/* A refusal must not disturb the workers, so the plan precedes the offer. */
static enum status offer(struct rollout *r, const struct release_row *current,
                         struct diag *diag)
{
    bool watched = false;
    enum status status = read_previous(r, current, diag);

    if (status == STATUS_OK)
        status = has_workers(r->deployment.app, &watched, diag);
    if (status == STATUS_OK && watched)
        status = awaits_remedy(r)
                     ? remedy_check(r->remedy, &r->deployment, diag)
                     : with_previous(&r->deployment, plan_apply_check, diag);
    if (status == STATUS_OK || needs_level(status, diag))
        status = write_offer(r, diag);
    r->answered = !watched;
    return status;
}

/* A start goes ahead, because it may be replacing the hosts that object. */
static enum status read_answers(struct rollout *r, struct diag *diag)
{
    const struct deployment *d = &r->deployment;
    const struct settings *settings = d->app->settings;
    const struct releases all = releases_of(d->app);
    const int64_t waited = clock_monotonic() - r->offered_at;
    struct arena arena = ARENA_EMPTY;
    struct worker_rows rows;
    bool waits = false;
    enum status status = worker_row_list(&all, &arena, &rows, diag);

    WORKER_EACH (w, &rows) {
        const enum worker_answer answer = w->offer != NULL &&
                                                  strcmp(w->offer,
                                                         d->offer.id) == 0
                                              ? w->answer
                                              : WORKER_SILENT;

        if (status != STATUS_OK || w->heartbeat == 0)
            continue;
        if (answer == WORKER_OBJECTS && d->origin != RELEASE_BY_START)
            status = diag_set(diag, STATUS_REFUSED,
                              "the host on %s could not run these scripts: %s; "
                              "update or stop that host first",
                              w->machine, w->objection);
        waits |= (answer == WORKER_SILENT && waited < SILENT_US) ||
                 (answer == WORKER_DRAINS &&
                  waited < SILENT_US + settings->http_timeout_us);
    }
    arena_free(&arena);
    r->answered = status == STATUS_OK && !waits;
    if (!r->answered || r->awaited_at == 0)
        r->awaited_at = clock_monotonic();
    return status;
}

static enum status proceed(struct rollout *r, struct diag *diag)
{
    struct deployment *d = &r->deployment;
    enum status status = STATUS_OK;

    if (clock_monotonic() - r->renewed_at >
        d->app->settings->lease_duration_us / RENEWALS) {
        status = deployment_renew(d, diag);
        r->renewed_at = clock_monotonic();
    }
    if (status == STATUS_OK && !r->answered)
        status = read_answers(r, diag);
    if (status != STATUS_OK || !r->answered)
        return status;
    if (awaits_remedy(r))
        status = remedy_apply(r->remedy, d, diag);
    if (status == STATUS_OK)
        status = with_previous(d, plan_apply, diag);
    if (needs_level(status, diag) && r->awaited_at != 0 &&
        clock_monotonic() - r->awaited_at < LEVEL_US) {
        r->answered = false;
        return STATUS_OK;
    }
    if (status != STATUS_OK)
        return status;
    r->done = true;
    r->switched = strcmp(d->current.digest, d->offer.digest) != 0;
    d->current = d->offer;
    d->current.state = RELEASE_DEPLOYED;
    return STATUS_OK;
}

static enum status withdraw(struct application *app,
                            const struct release_row *row, struct diag *diag)
{
    const struct releases all = releases_of(app);
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = release_withdraw(&all, row, diag);
    return db_end(app->db, status, diag);
}

static enum status claim(struct application *app, const struct release_row *row,
                         struct diag *diag)
{
    const struct releases all = releases_of(app);
    int64_t now = 0;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK)
        status = release_claim(&all, row,
                               now + app->settings->lease_duration_us, diag);
    return db_end(app->db, status, diag);
}

static enum status complete(struct application *app,
                            const struct release_head *head, const char *had,
                            bool *loads, struct diag *diag)
{
    const struct release_row *row = &head->offer;
    struct rollout r = {.deployment = {.app = app,
                                       .origin = row->origin,
                                       .accepts = row->accepts,
                                       .offer = *row},
                        .had = had};
    struct deployment *d = &r.deployment;
    enum status status = release_load(app, row->digest, had, &d->script, diag);

    *loads = status == STATUS_OK;
    if (!*loads)
        return backoff_helps(status) ? status : STATUS_OK;
    status = claim(app, row, diag);
    if (status != STATUS_OK) {
        script_close(d->script);
        return status == STATUS_CONFLICT ? STATUS_OK : status;
    }
    status = read_previous(&r, &head->current, diag);
    if (status == STATUS_OK)
        status = with_previous(d, plan_apply, diag);
    forget_previous(&r);
    script_close(d->script);
    if (backoff_helps(status))
        return status;
    if (status == STATUS_OK) {
        log_write(&app->log, LOG_WARN, NULL,
                  "completed the interrupted deployment of release %.*s",
                  SCRIPT_VERSION_SHOWN, row->digest);
        return STATUS_OK;
    }
    log_write(
        &app->log, LOG_ERROR, NULL,
        "the interrupted deployment of release %.*s cannot be completed: %s",
        SCRIPT_VERSION_SHOWN, row->digest, diag->message);
    return withdraw(app, row, diag);
}

enum status rollout_complete(struct application *app,
                             const struct release_head *head, const char *had,
                             struct diag *diag)
{
    bool loads;

    return complete(app, head, had, &loads, diag);
}

/* Makes room for this rollout. */
static enum status end_expired(const struct rollout *r,
                               const struct release_head *head,
                               struct diag *diag)
{
    struct application *app = r->deployment.app;
    bool loads = false;
    const enum status status = head->offer.state == RELEASE_BEGUN
                                   ? complete(app, head, r->had, &loads, diag)
                                   : STATUS_OK;

    return status == STATUS_OK && !loads ? withdraw(app, &head->offer, diag)
                                         : status;
}

/* `deploy` and `rollback` also record their choice of a release that runs, and
 * sign it with a new key. */
static enum status check_reached(const struct deployment *d,
                                 const struct release_row *current,
                                 bool *reached, struct diag *diag)
{
    bool lacks = true;
    enum status status = STATUS_OK;

    *reached = strcmp(current->digest, script_version(d->script)) == 0;
    if (!*reached ||
        !release_is_chosen(&(struct release_row){.origin = d->origin}))
        return STATUS_OK;
    if (release_is_chosen(current))
        status = release_lacks_signature(d->app, current->digest, &lacks, diag);
    *reached = !lacks;
    return status;
}

static enum status advance(struct rollout *r, struct diag *diag)
{
    struct deployment *d = &r->deployment;
    const struct releases all = releases_of(d->app);
    struct release_head head;
    enum status status = release_read_head(&all, &head, diag);

    if (status != STATUS_OK)
        return status;
    if (head.offer.number > 0 && strcmp(head.offer.id, d->offer.id) == 0) {
        d->offer.state = head.offer.state;
        return proceed(r, diag);
    }
    /* The reply to the switch was lost, or another process has completed it. */
    r->switched = d->offer.number > 0 &&
                  strcmp(head.current.id, d->offer.id) == 0 &&
                  strcmp(d->current.digest, d->offer.digest) != 0;
    d->offer = (struct release_row){.number = 0};
    if (head.offer.number > 0 && !head.offer.expired)
        return STATUS_OK;
    if (head.offer.number > 0)
        return end_expired(r, &head, diag);
    status = check_reached(d, &head.current, &r->done, diag);
    if (status != STATUS_OK)
        return status;
    r->overtaken = !r->done && r->replaces != ROLLOUT_ANY &&
                   r->replaces != head.current.number;
    if (r->done || r->overtaken) {
        r->done = true;
        d->current = head.current;
        return STATUS_OK;
    }
    status = offer(r, &head.current, diag);
    return status == STATUS_OK ? proceed(r, diag) : status;
}

enum status rollout_step(struct rollout *r, struct diag *diag)
{
    struct deployment *d = &r->deployment;
    struct diag ignored; /* the offer then expires */
    const enum status status = advance(r, diag);

    if (status == STATUS_OK || backoff_helps(status) || d->offer.number == 0)
        return status;
    (void)!withdraw(d->app, &d->offer, &ignored);
    d->offer.number = 0;
    return status;
}

enum status rollout_run(struct rollout *r, const volatile sig_atomic_t *stop,
                        struct diag *diag)
{
    struct application *app = r->deployment.app;
    int64_t failed_at = 0;

    while (!*stop || r->deployment.offer.state == RELEASE_BEGUN) {
        enum status status = rollout_step(r, diag);

        if (status == STATUS_OK ? r->done : !backoff_helps(status))
            return status;
        failed_at = status == STATUS_OK ? 0
                    : failed_at != 0    ? failed_at
                                        : clock_monotonic();
        if (failed_at != 0 &&
            clock_monotonic() - failed_at > application_timeout(app->settings))
            return status;
        system_sleep(db_is_lock_timeout(diag) && status == STATUS_CONFLICT
                         ? DB_DDL_PAUSE_US
                         : ROLLOUT_POLL_US);
        if (status == STATUS_LOST || status == STATUS_UNAVAILABLE)
            (void)!db_reopen(app->db, diag); /* the next step reports it */
    }
    return diag_set(diag, STATUS_STOPPED, "stopped; nothing was deployed");
}

void rollout_close(struct rollout *r)
{
    struct deployment *d = &r->deployment;
    struct diag ignored; /* the offer then expires */

    if (!r->done && d->offer.number > 0 && d->offer.state == RELEASE_OFFERED)
        (void)!withdraw(d->app, &d->offer, &ignored);
    forget_previous(r);
    buffer_free(&r->changes);
}
