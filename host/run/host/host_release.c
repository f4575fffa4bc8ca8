/*
 * A worker notices an offer with its periodic refresh, and then polls quickly
 * until the offer has ended. A host whose files are the current release sends
 * no statement of its own for this.
 */
#include "run/host/host_release.h"

#include <string.h>

#include "app/deploy/facts/manifest.h"
#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "app/typed_events.h"
#include "run/host/host_deploy.h"
#include "run/host/host_hold.h"
#include "run/host/host_parts.h"
#include "run/host/host_switch.h"

#define POLLS_PER_LEASE 5
/* After such a pause, a deployment may have stopped waiting for this worker. */
#define AWAY_US CLOCK_SECOND

static const char *text_if(const struct diag *diag)
{
    return diag->status != STATUS_OK ? diag->message : NULL;
}

bool host_stands_by(const struct host *host)
{
    return host->release.standing.standby.status != STATUS_OK;
}

enum status host_release_report_failure(const struct host *host,
                                        struct diag *diag)
{
    const struct host_standing *s = &host->release.standing;

    if (host_stands_by(host))
        return diag_set(
            diag, STATUS_REFUSED, "this host cannot run release %.*s: %s",
            SCRIPT_VERSION_SHOWN, s->current.digest, s->standby.message);
    if (s->refusal.status == STATUS_OK || host->release.deploy != NULL)
        return STATUS_OK;
    *diag = s->refusal;
    return diag->status;
}

bool host_release_is_idle(const struct host *host)
{
    return host->release.offer.number == 0 && host->release.deploy == NULL &&
           host->release.poll_at != 0;
}

void host_release_poll_soon(struct host *host)
{
    host->release.poll_at = 0;
}

void host_release_keep_row(struct host *host)
{
    host->release.keeps_row = true;
}

size_t host_release_consumers(const struct host *host)
{
    size_t count;

    if (host_stands_by(host))
        return 0;
    (void)script_declarations(host->app->script, &count);
    return count + script_event_types(host->app->script)->nlisteners;
}

void host_release_notice(struct host *host, uint64_t hash)
{
    if (hash != host->release.noticed)
        host_release_poll_soon(host);
    host->release.noticed = hash;
}

void host_release_doubt(struct host *host)
{
    candidate_doubt(&host->release.standing.files, host->app);
    buffer_clear(&host->release.written);
    host_release_poll_soon(host);
}

void host_release_remember(struct host *host, const char *digests)
{
    struct host_release *r = &host->release;

    candidate_remember(&r->standing.files, digests);
    if (r->offered == NULL) /* it may no longer object */
        r->offer.id[0] = '\0';
    r->loads_again = true;
    host_release_poll_soon(host);
}

void host_release_set_files(struct host *host, const char *digest,
                            struct text bundle, bool arrive)
{
    struct host_release *r = &host->release;

    candidate_set(&r->standing.files, digest, bundle);
    r->standing.files.since = arrive ? CANDIDATE_ARRIVES : 0;
    r->retry_at = 0;
    r->standing.refusal = (struct diag){.status = STATUS_OK};
    host_release_note_files(host, false, NULL);
    host_release_remember(host, digest);
}

void host_release_note_files(struct host *host, bool edited,
                             const char *refusal)
{
    struct host_release *r = &host->release;

    r->edited = edited;
    r->declined = (struct diag){.status = STATUS_OK};
    if (refusal != NULL)
        diag_set(&r->declined, STATUS_REFUSED, "%s", refusal);
    host_release_poll_soon(host);
}

struct worker_row host_standing_row(const struct host_standing *s)
{
    return (struct worker_row){
        .instance = s->files.instance,
        .host = s->files.host,
        .files = s->files.digest[0] != '\0' ? s->files.digest : NULL,
        .refusal = text_if(&s->refusal),
        .release = s->current.number,
        .standby = text_if(&s->standby),
    };
}

static enum status write_row(struct host *host, struct diag *diag)
{
    struct application *app = host->app;
    struct host_release *r = &host->release;
    const struct releases all = releases_of(app);
    struct worker_row row = host_standing_row(&r->standing);
    int64_t now = 0;
    enum status status = db_begin(app->db, diag);

    row.edited = r->edited;
    if (r->declined.status != STATUS_OK)
        row.refusal = r->declined.message;
    if (r->offer.number > 0) {
        row.offer = r->offer.id;
        row.answer = r->answer;
        row.objection = text_if(&r->objection);
    }
    if (status == STATUS_OK)
        status = db_now(app->db, &now, diag);
    if (status == STATUS_OK && !r->standing.files.joined)
        status = worker_row_prune(app->db, now - 24 * 3600 * CLOCK_SECOND,
                                  diag);
    if (status == STATUS_OK)
        status = worker_row_write(&all, &row, now, diag);
    return db_end(app->db, status, diag);
}

enum status host_release_announce(struct host *host, struct diag *diag)
{
    struct host_release *r = &host->release;
    struct host_standing *s = &r->standing;
    const struct host_release_report report = {
        .current = &s->current,
        .offer = r->offer.id,
        .files = s->files.digest,
        .since = s->files.since,
        .consumers = host_release_consumers(host),
        .standby = text_if(&s->standby),
        .refusal = text_if(&s->refusal),
        .code = s->refusal.constraint,
        .ready = !host_stands_by(host) &&
                 !(s->refusal.status != STATUS_OK && s->files.has_server &&
                   s->files.verdict == SUCCESSION_DEPLOYS),
    };
    struct buffer state = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    buffer_printf(&state, "%s %s %s %d %d %d %lld %s %s %s", s->current.id,
                  s->files.digest, r->offer.id, (int)r->answer, r->edited,
                  report.ready, (long long)report.since, s->standby.message,
                  s->refusal.message, r->declined.message);
    if (!text_equal(buffer_text(&state), buffer_text(&r->written))) {
        if (host->options.reports != NULL)
            host->options.reports(host->options.reports_arg, &report);
        status = write_row(host, diag);
    }
    if (status == STATUS_OK) {
        s->files.joined = true;
        buffer_clear(&r->written);
        buffer_append_text(&r->written, buffer_text(&state));
    }
    buffer_free(&state);
    return status;
}

static void forget_offer(struct host_release *r)
{
    script_close(r->offered);
    r->offered = NULL;
    r->offer = (struct release_row){.number = 0};
    r->objection = (struct diag){.status = STATUS_OK};
    r->answer = WORKER_SILENT;
}

/* A lasting error is stored in *why, and leaves *script NULL. */
static enum status load(struct host *host, const char *digest,
                        struct script **script, struct diag *why,
                        struct diag *diag)
{
    const struct candidate *files = &host->release.standing.files;
    struct diag error;
    const enum status status = strcmp(digest, files->digest) == 0
                                   ? release_load_own(
                                         host->app, buffer_text(&files->bundle),
                                         script, &error)
                                   : release_load(host->app, digest,
                                                  buffer_text(&files->had).data,
                                                  script, &error);

    *why = (struct diag){.status = STATUS_OK};
    if (status != STATUS_OK)
        *(backoff_helps(status) ? diag : why) = error;
    return backoff_helps(status) ? status : STATUS_OK;
}

enum status host_release_load_live(struct host *host, const char *projection,
                                   struct script **script, struct diag *diag)
{
    struct application *app = host->app;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct arena arena = ARENA_EMPTY;
    struct diag why = {.status = STATUS_OK};
    const char *digest = NULL;
    enum status status = manifest_read_entry(&state, projection, MANIFEST_LIVE,
                                             &arena, &digest, diag);

    if (status == STATUS_OK && digest != NULL)
        status = load(host, digest, script, &why, diag);
    if (*script != NULL)
        script_watch(*script, host->options.slot);
    if (why.status != STATUS_OK)
        log_write(
            &app->log, LOG_WARN, &(struct log_about){.consumer = projection},
            "release %.*s, which has its live version, cannot be loaded: %s",
            SCRIPT_VERSION_SHOWN, digest, why.message);
    arena_free(&arena);
    return status;
}

static void log_switch(const struct host *host, const struct script *script,
                       const struct release_row *current,
                       const struct diag *why)
{
    const struct log *log = &host->app->log;

    if (host->options.supervised) /* the supervisor logs it once */
        return;
    if (script == NULL &&
        strcmp(why->message, host->release.standing.standby.message) != 0)
        log_write(log, LOG_ERROR, NULL,
                  "this host stands by, because it cannot run release %.*s: %s",
                  SCRIPT_VERSION_SHOWN, current->digest, why->message);
    else if (script != NULL)
        log_write(log, LOG_INFO, NULL, "switched to release %.*s",
                  SCRIPT_VERSION_SHOWN, current->digest);
}

/* If a failover has lost the release that ran, the host acts as at a start. */
static enum status follow(struct host *host, const struct release_row *current,
                          struct diag *diag)
{
    struct host_release *r = &host->release;
    struct host_standing *s = &r->standing;
    const struct releases all = releases_of(host->app);
    struct script *script = NULL;
    struct diag why = {.status = STATUS_OK};
    bool exists = true, changes;
    enum status status = s->current.number > 0
                             ? release_exists(&all, &s->current, &exists, diag)
                             : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    if (!exists)
        s->files.since = CANDIDATE_ARRIVES;
    if (!host_stands_by(host) &&
        strcmp(current->digest, s->current.digest) == 0) {
        /* A release that this worker has missed may have subscribed a handler.
         */
        status = typed_events_mark_subscribed(host->app, host->app->script,
                                              diag);
        if (status == STATUS_OK)
            s->current = *current;
        return status;
    }
    if (r->offered != NULL && strcmp(r->offer.digest, current->digest) == 0) {
        script = r->offered;
        r->offered = NULL;
    } else if (current->number == 0) {
        diag_set(&why, STATUS_REFUSED, "the database has no release");
    } else {
        status = load(host, current->digest, &script, &why, diag);
    }
    /* A worker with calls in flight treats the release as an offer. */
    if (script != NULL && !host_stands_by(host) &&
        host_hold_delays_switch(host, script)) {
        forget_offer(r);
        r->offer = *current;
        r->offered = script;
        r->answer = WORKER_DRAINS;
        return STATUS_OK;
    }
    if (status == STATUS_OK && (script != NULL || !host_stands_by(host)))
        status = host_leave_release(host, diag);
    if (status != STATUS_OK) {
        script_close(script);
        return status;
    }
    log_switch(host, script, current, &why);
    changes = script != NULL || !host_stands_by(host);
    s->current = *current;
    s->standby = why;
    if (changes)
        host_enter_release(host, script);
    return STATUS_OK;
}

static enum status answer(struct host *host, const struct release_row *offer,
                          struct diag *diag)
{
    struct host_release *r = &host->release;
    bool drained = true;
    enum status status = STATUS_OK;

    if (offer->number == 0 || offer->expired) {
        forget_offer(r);
        host_hold_end(host);
        return STATUS_OK;
    }
    if (strcmp(offer->id, r->offer.id) != 0) {
        forget_offer(r);
        host_hold_end(host);
        status = load(host, offer->digest, &r->offered, &r->objection, diag);
        if (status != STATUS_OK)
            return status;
        r->offer = *offer;
    }
    if (r->offered != NULL)
        status = host_hold(host, r->offered, &drained, diag);
    if (status == STATUS_OK)
        r->answer = r->offered == NULL ? WORKER_OBJECTS
                    : drained          ? WORKER_READY
                                       : WORKER_DRAINS;
    return status;
}

static int64_t next_poll(const struct host *host,
                         const struct release_head *head)
{
    const struct host_release *r = &host->release;

    if (r->offer.number > 0 || r->deploy != NULL)
        return clock_monotonic() + ROLLOUT_POLL_US;
    if (head->offer.state == RELEASE_BEGUN || host_stands_by(host) ||
        r->standing.files.verdict != SUCCESSION_FOLLOWS)
        return clock_monotonic() +
               host->app->settings->lease_duration_us / POLLS_PER_LEASE;
    return INT64_MAX;
}

static enum status catch_up(struct host *host, struct release_head *head,
                            struct diag *diag)
{
    struct host_release *r = &host->release;
    const struct releases all = releases_of(host->app);
    enum status status = release_read_head(&all, head, diag);

    if (status == STATUS_OK && head->offer.expired &&
        head->offer.state == RELEASE_BEGUN && r->deploy == NULL &&
        !host_stands_by(host)) {
        status = rollout_complete(
            host->app, head, buffer_text(&r->standing.files.had).data, diag);
        if (status == STATUS_OK)
            status = release_read_head(&all, head, diag);
    }
    if (status == STATUS_OK &&
        (strcmp(head->current.id, r->standing.current.id) != 0 ||
         (host_stands_by(host) && r->loads_again))) {
        status = follow(host, &head->current, diag);
        r->loads_again &= status != STATUS_OK;
    }
    if (status != STATUS_OK ||
        strcmp(head->current.id, r->standing.current.id) != 0)
        return status;
    return answer(host, &head->offer, diag);
}

static enum status poll_releases(struct host *host, struct diag *diag)
{
    struct host_release *r = &host->release;
    struct release_head head;
    bool moved = false, ended = false;
    enum status status = catch_up(host, &head, diag);

    if (status == STATUS_OK && r->deploy == NULL && r->offer.number == 0)
        status = host_deploy_consider(host, diag);
    if (status == STATUS_OK)
        status = host_release_announce(host, diag);
    if (status == STATUS_OK && r->deploy != NULL) {
        status = host_deploy_step(host, &ended, diag);
        moved = true;
    }
    /* This worker has the same duties towards its own offer. */
    if (status == STATUS_OK && moved)
        status = catch_up(host, &head, diag);
    if (status == STATUS_OK && moved)
        status = host_release_announce(host, diag);
    if (status == STATUS_OK)
        r->poll_at = ended ? 0 : next_poll(host, &head);
    return status;
}

enum status host_release_step(struct host *host, struct diag *diag)
{
    struct host_release *r = &host->release;
    bool undone;
    enum status status;

    if (clock_monotonic() < r->poll_at &&
        clock_monotonic() - host->refreshed_at < AWAY_US)
        return STATUS_OK;
    status = pending_commit_wait(&host->pending_commit, &undone, diag);
    if (status == STATUS_OK)
        status = poll_releases(host, diag);
    if (status != STATUS_OK)
        r->poll_at = 0;
    if (status != STATUS_OK && status != STATUS_CONFLICT)
        candidate_doubt(&r->standing.files, host->app);
    return status;
}

enum status host_release_allows_claims(struct host *host, bool *allows,
                                       struct diag *diag)
{
    struct host_standing *s = &host->release.standing;
    enum status status = STATUS_OK;

    *allows = true;
    if (s->files.verdict == SUCCESSION_AWAITS)
        status = candidate_poll(&s->files, host->app, &s->current,
                                host_stands_by(host), diag);
    if (status == STATUS_OK && s->files.verdict == SUCCESSION_DEPLOYS &&
        s->refusal.status == STATUS_OK) {
        *allows = false;
        host_release_poll_soon(host);
    }
    return status;
}

void host_release_open(struct host *host, struct host_standing *standing)
{
    host->release.standing = *standing;
    standing->files = (struct candidate){.since = 0};
    host->env.application = host->app->settings->application;
    host->env.release_id = host->release.standing.current.id;
}

enum status host_release_close(struct host *host, struct diag *diag)
{
    struct db *db = host->app->db;
    const char *instance = host->env.instance;
    int64_t now = 0;
    enum status status;

    host_deploy_free(host);
    status = db_begin(db, diag);
    if (status == STATUS_OK && !host->release.keeps_row)
        return db_end(db, worker_row_delete(db, instance, diag), diag);
    if (status == STATUS_OK)
        status = db_now(db, &now, diag);
    if (status == STATUS_OK)
        status = worker_row_linger(
            db, instance, now + host->app->settings->lease_duration_us, diag);
    return db_end(db, status, diag);
}

void host_release_free(struct host *host)
{
    struct host_release *r = &host->release;

    host_deploy_free(host);
    forget_offer(r);
    candidate_free(&r->standing.files);
    buffer_free(&r->written);
    buffer_free(&r->outcome.findings);
    buffer_free(&r->outcome.changes);
}
