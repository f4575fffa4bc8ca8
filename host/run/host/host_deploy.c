#include "run/host/host_deploy.h"

#include <string.h>

#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "base/memory.h"
#include "run/host/host_parts.h"

/* How long a deployment is repeated while another session locks its tables. */
#define LOCKED_US (5 * CLOCK_SECOND)

struct host_deploy {
    struct rollout rollout; /* it owns deployment.script */
    struct worker_row row;
    bool requested, checked;
    int64_t locked_at; /* monotonic; 0: no lock was met */
    int64_t rests_until;
};

void host_deploy_free(struct host *host)
{
    struct host_deploy *d = host->release.deploy;

    if (d == NULL)
        return;
    rollout_close(&d->rollout);
    script_close(d->rollout.deployment.script);
    mem_free(d);
    host->release.deploy = NULL;
}

static struct host_deploy *begin(struct host *host, struct script *script,
                                 enum release_origin origin)
{
    struct host_deploy *d = mem_alloc(sizeof(*d));

    host_deploy_free(host);
    d->rollout.deployment = (struct deployment){.app = host->app,
                                                .script = script,
                                                .origin = origin,
                                                .worker = &d->row};
    host_release_poll_soon(host);
    return host->release.deploy = d;
}

void host_release_reload(struct host *host, struct script *script, bool accept)
{
    struct host_release *r = &host->release;
    struct host_deploy *d = begin(host, script, RELEASE_BY_RELOAD);

    r->has_outcome = false;
    buffer_clear(&r->outcome.findings);
    buffer_clear(&r->outcome.changes);
    host_release_remember(host, script_version(script));
    d->requested = true;
    d->checked = accept;
    d->rollout.replaces = ROLLOUT_ANY;
    d->rollout.deployment.accepts = accept ? RELEASE_ACCEPTS_ALL
                                           : RELEASE_ACCEPTS_NONE;
    d->rollout.deployment.findings = &r->outcome.findings;
}

const struct host_release_outcome *host_release_take_outcome(struct host *host)
{
    struct host_release *r = &host->release;

    /* The caller may rely on this worker's switch. */
    if (!r->has_outcome || r->poll_at == 0)
        return NULL;
    r->has_outcome = false;
    return &r->outcome;
}

void host_log_refusal(const struct log *log, const char *digest,
                      const char *reason, const char *code)
{
    struct buffer fields = BUFFER_EMPTY;

    if (strncmp(code, "plan/", strlen("plan/")) == 0)
        log_field(&fields, "code", text_of(code));
    log_write(log, LOG_ERROR,
              &(struct log_about){.fields = fields.data, .every = true},
              "this host's files were refused, so it runs release %.*s: %s",
              SCRIPT_VERSION_SHOWN, digest, reason);
    buffer_free(&fields);
}

static void note_refusal(struct host *host, const struct diag *why)
{
    struct host_release *r = &host->release;

    if (!host->options.supervised &&
        strcmp(r->standing.refusal.message, why->message) != 0)
        host_log_refusal(&host->app->log, r->standing.current.digest,
                         why->message, why->constraint);
    r->standing.refusal = *why;
    r->retry_at = clock_monotonic() + host->app->settings->lease_duration_us;
}

enum status host_deploy_consider(struct host *host, struct diag *diag)
{
    struct host_release *r = &host->release;
    struct host_standing *s = &r->standing;
    const bool was_due = s->files.verdict == SUCCESSION_DEPLOYS;
    bool restores;
    struct script *script;
    enum status status;

    /* A run until idle has decided at its start, and tries once more at most.
     */
    if (s->files.until_idle && (!was_due || r->retry_at != 0))
        return STATUS_OK;
    status = candidate_poll(&s->files, host->app, &s->current,
                            host_stands_by(host), diag);
    if (status == STATUS_OK && s->files.verdict < SUCCESSION_AWAITS &&
        !s->files.until_idle)
        s->refusal = (struct diag){.status = STATUS_OK};
    if (status != STATUS_OK || s->files.verdict != SUCCESSION_DEPLOYS ||
        clock_monotonic() < r->retry_at)
        return status;
    restores = s->files.restores[0] != '\0';
    status = restores
                 ? release_load(host->app, s->files.restores,
                                buffer_text(&s->files.had).data, &script, diag)
                 : application_script(host->app, buffer_text(&s->files.bundle),
                                      &script, diag);
    if (status == STATUS_OK)
        begin(host, script, restores ? RELEASE_BY_ROLLBACK : RELEASE_BY_START)
            ->rollout.replaces = s->current.number;
    else if (!backoff_helps(status))
        note_refusal(host, diag);
    return backoff_helps(status) ? status : STATUS_OK;
}

static void take_files(struct host *host, const struct script *script)
{
    struct buffer bundle = BUFFER_EMPTY;

    script_bundle(script, &bundle);
    host_release_set_files(host, script_version(script), buffer_text(&bundle),
                           false);
    buffer_free(&bundle);
}

static void end(struct host *host, const struct diag *error)
{
    struct host_release *r = &host->release;
    const struct host_deploy *d = r->deploy;
    const struct rollout *rollout = &d->rollout;

    if (d->requested) {
        r->has_outcome = true;
        r->outcome.error = *error;
        r->outcome.switched = rollout->switched;
        buffer_append_text(&r->outcome.changes, buffer_text(&rollout->changes));
        if (error->status == STATUS_OK)
            take_files(host, rollout->deployment.script);
    } else if (error->status != STATUS_OK) {
        note_refusal(host, error);
    } else {
        r->standing.refusal = *error;
        if (rollout->switched)
            log_write(&host->app->log,
                      r->standing.files.since == rollout->replaces ? LOG_INFO
                                                                   : LOG_WARN,
                      NULL, "%s release %.*s: %s",
                      rollout->deployment.origin == RELEASE_BY_START
                          ? "deployed this host's files as"
                          : "went back to the chosen",
                      SCRIPT_VERSION_SHOWN,
                      script_version(rollout->deployment.script),
                      buffer_text(&rollout->changes).data);
    }
    host_deploy_free(host);
    r->standing.files.polled_at = 0; /* this pause was no freeze */
    host_lease_poll_soon(host);      /* see host_release_allows_claims */
}

/* Whether to try again after a lock. Meanwhile the host does its other work. */
static bool awaits_lock(const struct host *host, enum status status,
                        const struct diag *diag)
{
    struct host_deploy *d = host->release.deploy;
    const int64_t now = clock_monotonic();

    if (status != STATUS_CONFLICT &&
        (status != STATUS_REFUSED ||
         strcmp(diag->constraint, DB_LOCK_TIMEOUT) != 0))
        return false;
    if (d->locked_at == 0)
        d->locked_at = now;
    d->rests_until = now + DB_DDL_PAUSE_US;
    /* A frozen host may hold a lock until the server ends its session. */
    return now - d->locked_at < (status == STATUS_CONFLICT
                                     ? application_timeout(host->app->settings)
                                     : LOCKED_US);
}

enum status host_deploy_step(struct host *host, bool *ended, struct diag *diag)
{
    struct host_standing *s = &host->release.standing;
    struct host_deploy *d = host->release.deploy;
    const char *digest = script_version(d->rollout.deployment.script);
    enum status status = STATUS_OK;

    if (clock_monotonic() < d->rests_until)
        return STATUS_OK;
    d->row = host_standing_row(s);
    if (d->requested)
        d->row.files = digest;
    d->row.refusal = NULL;
    d->rollout.had = buffer_text(&s->files.had).data;
    if (d->requested && !d->checked) {
        d->rollout.replaces = s->current.number;
        status = candidate_check_reload(&s->files, host->app, digest,
                                        &s->current, diag);
    }
    d->checked |= status == STATUS_OK;
    if (status == STATUS_OK)
        status = rollout_step(&d->rollout, diag);
    if (backoff_helps(status) && status != STATUS_CONFLICT)
        return status;
    /* The check holds only for the release that it has seen. */
    if (d->requested && d->rollout.overtaken)
        d->checked = d->rollout.done = d->rollout.overtaken = false;
    *ended = status == STATUS_OK ? d->rollout.done
                                 : !awaits_lock(host, status, diag);
    if (*ended)
        end(host,
            status == STATUS_OK ? &(struct diag){.status = STATUS_OK} : diag);
    return STATUS_OK;
}
