#include "run/host/start.h"

#include "app/deploy/apply/upgrade.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "app/deploy/plan/plan_rights.h"
#include "app/installation_name.h"
#include "app/release_load.h"
#include "base/system.h"
#include "driver/db/url.h"
#include "engine/partition/instance.h"
#include <string.h>

#define FIRST_PAUSE (CLOCK_SECOND / 200)
#define PAUSE_CAP   (CLOCK_SECOND / 4)

/* Hosts that start together wait for each other briefly. Only longer waits are
 * logged. */
#define QUIET_US (2 * CLOCK_SECOND)

static void pause_for(const struct start *start, int64_t us)
{
    if (start->wait != NULL)
        (void)start->wait(start->wait_arg, us);
    else
        system_sleep(us);
}

static void begin(struct start *start)
{
    if (start->began != 0)
        return;
    start->began = clock_monotonic();
    start->backoff = backoff_make(FIRST_PAUSE, PAUSE_CAP);
}

/* Whether the error is transient. A database that was never reached fails the
 * start at once, because its URL is probably wrong. A database that was reached
 * before is retried. */
static bool is_passing(struct start *start, enum status status)
{
    start->lost |= status == STATUS_LOST;
    return status == STATUS_CONFLICT || status == STATUS_BUSY ||
           status == STATUS_LOST ||
           (start->lost && status == STATUS_UNAVAILABLE);
}

/* Waits after a failed attempt. Returns OK to try again, or the final
 * status. */
static enum status wait_for_others(struct start *start,
                                   const struct application *app,
                                   enum status status, struct diag *diag)
{
    int64_t wait_timeout = application_timeout(app->settings);
    int64_t waited = clock_monotonic() - start->began;

    if (!is_passing(start, status))
        return status;
    if (waited >= wait_timeout && !*start->stop)
        return diag_wrap(diag, "startup has waited for %lld s",
                         (long long)(waited / CLOCK_SECOND));
    if (waited >= QUIET_US && !start->logged) {
        start->logged = true;
        log_write(&app->log, LOG_WARN, NULL,
                  "%s; startup will wait up to %lld s", diag->message,
                  (long long)(wait_timeout / CLOCK_SECOND));
    }
    if (!*start->stop)
        pause_for(start, status == STATUS_CONFLICT && db_is_lock_timeout(diag)
                             ? DB_DDL_PAUSE_US
                             : backoff_next(&start->backoff));
    if (*start->stop)
        return diag_set(
            diag, STATUS_STOPPED,
            "stopped while startup was waiting for other processes");
    return STATUS_OK;
}

static enum status reach(struct start *start, struct application *app,
                         unsigned needs, struct diag *diag)
{
    enum status status = application_reach(app, needs, diag);

    if (status == STATUS_OK || (needs & APPLICATION_TABLES) == 0 ||
        !upgrade_is_due(app, diag))
        return status;
    status = upgrade_check(app, diag);
    if (status == STATUS_OK)
        status = upgrade_reach(app, needs, start->stop, diag);
    /* A migration may take longer than the rest of the start may wait. */
    if (status == STATUS_OK)
        start->began = clock_monotonic();
    return status;
}

enum status start_application(struct start *start,
                              const struct settings *settings, unsigned needs,
                              struct text bundle, struct application *app,
                              struct diag *diag)
{
    enum status status = application_load(settings, needs, bundle, app, diag);
    enum status tried;

    if (status != STATUS_OK)
        return status;
    /* A new SQLite file would have no release to run. */
    if (app->script == NULL)
        needs |= APPLICATION_HOST;
    begin(start);
    do {
        tried = reach(start, app, needs, diag);
        status = wait_for_others(start, app, tried, diag);
    } while (tried != STATUS_OK && status == STATUS_OK);
    if (status == STATUS_PERMANENT && diag->denied && app->script != NULL)
        status = plan_rights_explain(app, diag);
    /* A restart would not find the file either. */
    if (status == STATUS_UNAVAILABLE && app->script == NULL &&
        db_url_file(settings->database) != NULL &&
        !db_url_file_exists(settings->database))
        status = diag->status = STATUS_CONFIG;
    if (status != STATUS_OK && app->script == NULL)
        diag_wrap(diag,
                  "there is no folder '%s', so the host needs the release in "
                  "its database",
                  settings->scripts);
    if (status != STATUS_OK)
        application_close(app);
    return status;
}

/* Reconnects if the previous attempt lost the connection. */
static enum status connect_again(struct application *app, enum status before,
                                 struct diag *diag)
{
    if (before != STATUS_LOST && before != STATUS_UNAVAILABLE)
        return STATUS_OK;
    return db_reopen(app->db, diag);
}

/* A start that is choosing its release. */
struct choice {
    struct start *start;
    struct application *app;
    bool joins, supervised;
    struct script *files; /* app->script at first */
    struct host_standing standing;
    struct rollout rollout;
    struct worker_row row;
    bool deployed;
    int64_t watched_at, heartbeat; /* see watch_rivals */
};

static const char *had_by(const struct choice *c)
{
    return buffer_text(&c->standing.files.had).data;
}

/* A killed host looks alive until it expires, and a run until idle cannot
 * decide later. Returns whether to look again. */
static bool watch_rivals(struct choice *c)
{
    struct candidate *files = &c->standing.files;

    if (!files->until_idle || files->verdict == SUCCESSION_DEPLOYS ||
        files->rival_heartbeat == 0 || files->rivals_are_dead)
        return false;
    if (c->watched_at == 0) {
        c->watched_at = clock_monotonic();
        c->heartbeat = files->rival_heartbeat;
    }
    if (files->rival_heartbeat > c->heartbeat)
        return false;
    files->rivals_are_dead = clock_monotonic() - c->watched_at >=
                             runners_silence(c->app);
    return true;
}

/* Sets *waits while another deployment is in progress. */
static enum status read_current(struct choice *c, bool *waits,
                                struct diag *diag)
{
    const struct releases all = releases_of(c->app);
    struct release_head head;
    enum status status = release_read_head(&all, &head, diag);

    if (status == STATUS_OK && head.offer.expired &&
        head.offer.state == RELEASE_BEGUN) {
        status = rollout_complete(c->app, &head, had_by(c), diag);
        if (status == STATUS_OK)
            status = release_read_head(&all, &head, diag);
    }
    c->standing.current = head.current;
    *waits = head.offer.number > 0 && !head.offer.expired &&
             !(c->joins && head.current.number > 0);
    return status;
}

static void begin_rollout(struct choice *c)
{
    const struct start *start = c->start;

    c->row = host_standing_row(&c->standing);
    c->rollout = (struct rollout){
        .deployment = {.app = c->app,
                       .script = c->files,
                       .origin = start->origin,
                       .accepts = start->accepts,
                       .has_tables = start->has_tables,
                       .worker = &c->row},
        .replaces = start->origin == RELEASE_BY_START
                        ? c->standing.current.number
                        : ROLLOUT_ANY,
        .had = had_by(c),
    };
}

static void end_rollout(struct choice *c)
{
    rollout_close(&c->rollout);
    c->rollout = (struct rollout){.done = false};
}

/* Only a running host can level the partitions for a new key. */
static bool continues_after(const struct choice *c, const struct diag *refusal)
{
    if (c->standing.current.number == 0 ||
        (refusal->status != STATUS_REFUSED && refusal->status != STATUS_CONFIG))
        return false;
    return !c->start->insists ||
           (c->start->until_idle &&
            strcmp(refusal->constraint, plan_code(CHANGE_KEY)) == 0);
}

static enum status step_rollout(struct choice *c, bool *waits,
                                struct diag *diag)
{
    const enum status status = rollout_step(&c->rollout, diag);

    *waits = status == STATUS_OK && (!c->rollout.done || c->rollout.overtaken);
    if (status == STATUS_OK ? !c->rollout.done : backoff_helps(status))
        return status;
    if (status == STATUS_OK)
        c->standing.current = c->rollout.deployment.current;
    if (status == STATUS_OK)
        c->standing.files.verdict = SUCCESSION_FOLLOWS;
    c->deployed = status == STATUS_OK && c->rollout.switched;
    end_rollout(c);
    if (status == STATUS_OK || !continues_after(c, diag))
        return status;
    c->standing.refusal = *diag;
    return STATUS_OK;
}

/* A chosen release is restored by the first round, before any work. */
static enum status step_choice(struct choice *c, bool *waits, struct diag *diag)
{
    struct candidate *files = &c->standing.files;
    enum status status;

    if (c->rollout.deployment.app != NULL)
        return step_rollout(c, waits, diag);
    status = read_current(c, waits, diag);
    if (status != STATUS_OK || *waits || c->joins)
        return status;
    files->since = CANDIDATE_ARRIVES;
    status = candidate_poll(files, c->app, &c->standing.current, false, diag);
    *waits = status == STATUS_OK && watch_rivals(c);
    if (status != STATUS_OK || *waits ||
        c->standing.refusal.status != STATUS_OK ||
        ((files->verdict != SUCCESSION_DEPLOYS || files->restores[0] != '\0') &&
         c->start->origin == RELEASE_BY_START))
        return status;
    begin_rollout(c);
    return step_rollout(c, waits, diag);
}

static enum status choose(struct choice *c, struct diag *diag)
{
    bool waits = true;
    enum status status = STATUS_OK;

    c->deployed = false;
    while (!*c->start->stop &&
           (status = step_choice(c, &waits, diag)) == STATUS_OK && waits) {
        pause_for(c->start, ROLLOUT_POLL_US);
        c->start->began = clock_monotonic(); /* these waits end by themselves */
    }
    if (status == STATUS_OK && waits)
        return diag_set(
            diag, STATUS_STOPPED,
            "stopped while startup was waiting for other processes");
    if (status == STATUS_OK && c->standing.current.number == 0 && !c->joins)
        return diag_set(
            diag, STATUS_CONFIG,
            "there is no folder '%s', and the database has no release; add "
            "scripts, or run `moontide deploy` where they are",
            c->app->settings->scripts);
    return status;
}

static void use_script(struct choice *c, struct script *script)
{
    if (c->app->script != c->files)
        script_close(c->app->script);
    c->app->script = script;
}

/* A host with files of its own can wait for a release that it can run. */
static enum status cannot_run(struct choice *c, struct diag *diag)
{
    struct host_standing *s = &c->standing;

    if (s->refusal.status != STATUS_OK) {
        *diag = s->refusal;
        return diag->status;
    }
    if (c->start->insists || (c->files == NULL && !c->joins)) {
        diag->status = STATUS_REFUSED;
        return diag_wrap(diag, "this host cannot run release %.*s",
                         SCRIPT_VERSION_SHOWN, s->current.digest);
    }
    s->standby = *diag;
    use_script(c, c->files);
    if (!c->supervised)
        log_write(&c->app->log, LOG_ERROR, NULL,
                  "this host stands by, because it cannot run release %.*s: %s",
                  SCRIPT_VERSION_SHOWN, s->current.digest, diag->message);
    return STATUS_OK;
}

static enum status take_current(struct choice *c, struct diag *diag)
{
    struct host_standing *s = &c->standing;
    const bool is_own = c->files != NULL &&
                        strcmp(s->files.digest, s->current.digest) == 0;
    struct script *script = c->files;
    enum status status = is_own ? STATUS_OK
                                : release_load(c->app, s->current.digest,
                                               had_by(c), &script, diag);

    s->standby = (struct diag){.status = STATUS_OK};
    if (status == STATUS_OK)
        use_script(c, script);
    if (status == STATUS_OK && !c->joins && !c->deployed)
        status = rollout_restart(
            &(struct deployment){.app = c->app,
                                 .has_tables = c->start->has_tables,
                                 .current = s->current},
            diag);
    return status == STATUS_OK || is_own || backoff_helps(status)
               ? status
               : cannot_run(c, diag);
}

static void log_choice(const struct choice *c, const struct host_standing *s)
{
    if (c->joins || c->files == NULL || s->standby.status != STATUS_OK ||
        c->app->script == c->files)
        return;
    if (s->refusal.status == STATUS_OK)
        log_write(&c->app->log, LOG_WARN, NULL,
                  "this host runs the current release %.*s, and not its own "
                  "files; `moontide deploy` makes the files current",
                  SCRIPT_VERSION_SHOWN, s->current.digest);
    else if (!c->start->insists && !c->supervised)
        host_log_refusal(&c->app->log, s->current.digest, s->refusal.message,
                         s->refusal.constraint);
}

static void open_choice(struct choice *c, const struct host_options *options)
{
    struct candidate *files = &c->standing.files;
    struct buffer bundle = BUFFER_EMPTY;

    if (options->instance_id != NULL)
        text_clean(text_of(options->instance_id), files->instance,
                   sizeof(files->instance));
    else
        instance_new_id(&c->app->ids, files->instance);
    text_clean(text_of(c->start->host_id != NULL ? c->start->host_id
                                                 : files->instance),
               files->host, sizeof(files->host));
    files->until_idle = c->start->until_idle;
    files->since = c->start->since;
    candidate_remember(files, c->start->had);
    if (c->files == NULL)
        return;
    script_bundle(c->files, &bundle);
    candidate_set(files, script_version(c->files), buffer_text(&bundle));
    buffer_free(&bundle);
}

/* A start that fails after its deployment is no host of that release. */
static void withdraw_row(const struct choice *c)
{
    struct db *db = c->app->db;
    struct diag ignored; /* the row then expires */

    if (db_begin(db, &ignored) == STATUS_OK)
        (void)!db_end(
            db, worker_row_delete(db, c->standing.files.instance, &ignored),
            &ignored);
}

enum status start_host(struct start *start, struct application *app,
                       const struct host_options *options, struct host **host,
                       struct diag *diag)
{
    struct host_options own = options != NULL
                                  ? *options
                                  : (struct host_options){.joins = false};
    struct choice c = {.start = start,
                       .app = app,
                       .joins = own.joins,
                       .supervised = own.supervised,
                       .files = app->script};
    enum status tried = STATUS_OK;
    enum status status;

    own.stays = !start->until_idle && !start->has_tables;
    open_choice(&c, &own);
    begin(start);
    do {
        use_script(&c, c.files);
        tried = connect_again(app, tried, diag);
        if (tried == STATUS_OK && c.files != NULL)
            tried = installation_name_apply(app, diag);
        if (tried == STATUS_OK)
            tried = choose(&c, diag);
        if (tried == STATUS_OK)
            tried = take_current(&c, diag);
        if (tried == STATUS_OK && c.files == NULL && app->script != NULL)
            tried = installation_name_apply(app, diag);
        if (tried == STATUS_OK)
            tried = host_open(app, &own, &c.standing, host, diag);
        status = wait_for_others(start, app, tried, diag);
    } while (tried != STATUS_OK && status == STATUS_OK);
    end_rollout(&c);
    if (status == STATUS_OK) {
        log_choice(&c, &c.standing);
        if (app->script != c.files)
            script_close(c.files);
    } else {
        use_script(&c, c.files);
        withdraw_row(&c);
    }
    candidate_free(&c.standing.files);
    return status;
}
