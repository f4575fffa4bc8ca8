#include "run/supervisor/reloader.h"

#include "app/config/config_change.h"
#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "run/supervisor/reload_link.h"
#include "run/supervisor/reload_trigger.h"
#include "run/supervisor/script_child.h"
#include "run/supervisor/supervisor_parts.h"

#include "base/json.h"
#include "base/memory.h"
#include "base/telemetry/metrics.h"

#include <errno.h>
#include <unistd.h>

/* A reload is refused after this many workers have died attempting it. */
#define DEPLOYER_TRIES 5

/* Log lines about reloads that bypass the rate limit, per minute. */
#define LINES_PER_MINUTE 30

enum reloader_phase {
    RELOADER_IDLE,
    RELOADER_CHECKING,
    RELOADER_DEPLOYING,
    RELOADER_FOLLOWING, /* waiting for the other workers to switch */
};

struct reloader {
    struct supervisor *supervisor;
    struct reload_trigger trigger;
    struct script_child child;
    enum reloader_phase phase;
    bool has_checked; /* the start's check has ended */
    bool stopped;
    struct buffer root; /* see reload_link_root; of the last complete round */
    struct checked_files edit; /* on disk, but not the host's files */
    struct config_change config;
    int64_t minute_began; /* monotonic */
    int reported;         /* lines logged since `minute_began` */

    /* The current round. */
    struct reload_request round;
    int64_t began; /* monotonic */
    bool notified; /* the service manager has got RELOADING=1 */
    struct buffer next_root;
    struct checked_files next;
    bool linked;                     /* a link has switched to `next` */
    struct worker_process *deployer; /* may be NULL */
    int tries;
    bool switched;
    struct buffer changes, findings; /* see struct host_release_outcome */
};

/* Returns the log attributes for a reload's result. The first lines of each
 * minute bypass the rate limit, because a person who saves a file wants to see
 * each result. A program that saves constantly is rate-limited as usual. */
static struct log_about about_save(struct reloader *reloader)
{
    int64_t now = clock_monotonic();

    if (now - reloader->minute_began >= 60 * CLOCK_SECOND) {
        reloader->minute_began = now;
        reloader->reported = 0;
    }
    return (struct log_about){.every = reloader->reported++ < LINES_PER_MINUTE};
}

static const char *current_digest(const struct reloader *reloader)
{
    return reloader->supervisor->standing.host.digest;
}

/* Whether the round deploys an edit in place. */
static bool applies_edits(const struct reloader *reloader)
{
    return reloader->round.is_explicit ||
           reloader->supervisor->options->settings->reload_watch ==
               SETTINGS_WATCH_SAVES;
}

static void answer(struct reloader *reloader, struct reload_request *request,
                   enum status status, const char *message)
{
    const bool changed = status == STATUS_OK && reloader->switched;

    reload_request_answer(
        request,
        &(struct reload_answer){
            .status = status,
            .version = current_digest(reloader),
            .changed = changed,
            .changes = changed ? buffer_text(&reloader->changes).data : "",
            .message = message,
            .plan = buffer_text(&reloader->findings),
        });
}

/* --- the end of a round --------------------------------------------------- */

static void begin_round(struct reloader *reloader);

static void take_files(struct reloader *reloader, bool arrive)
{
    local_files_set(reloader->supervisor, &reloader->next, arrive);
    reload_trigger_watch(&reloader->trigger);
}

/* An edit that waits or was refused may be deployed by a subcommand. */
static void take_deployed_edit(struct reloader *reloader)
{
    const char *digest = reloader->edit.digest;

    if (*digest == '\0' || strcmp(digest, current_digest(reloader)) != 0 ||
        strcmp(digest, reloader->supervisor->files.checked.digest) == 0)
        return;
    local_files_set(reloader->supervisor, &reloader->edit, false);
    reload_trigger_watch(&reloader->trigger);
}

static void end_round(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;

    if (reloader->notified)
        notify_systemd_send(&supervisor->notify, "READY=1");
    supervisor->standing.defers = false;
    standing_update(supervisor);
    reloader->phase = RELOADER_IDLE;
    reloader->deployer = NULL;
    reloader->round = (struct reload_request){.wanted = false};
    checked_files_free(&reloader->edit);
    reloader->edit = reloader->next;
    reloader->next = (struct checked_files){.nfiles = 0};
    if (!reloader->stopped)
        take_deployed_edit(reloader);
    if (reloader->trigger.pending.wanted && !reloader->stopped)
        begin_round(reloader);
}

static void refuse(struct reloader *reloader, const struct diag *why)
{
    struct supervisor *supervisor = reloader->supervisor;
    const char *code = reloader->findings.len > 0
                           ? plan_code_of_refusal(
                                 buffer_text(&reloader->findings), why->message)
                           : NULL;
    struct buffer fields = BUFFER_EMPTY;

    if (code != NULL)
        log_field(&fields, "code", text_of(code));
    /* Each save may have a different error. */
    log_write(
        &supervisor->log, LOG_ERROR,
        &(struct log_about){.every = true, .fields = fields.data},
        "the saved scripts were refused, and version %.*s keeps running: %s",
        SCRIPT_VERSION_SHOWN, current_digest(reloader), why->message);
    buffer_free(&fields);
    metrics_add(supervisor->metrics.at, METRIC_RELOADS, "refused", "", 1);
    /* A link has the same effect with and without a reload after it. */
    if (reloader->linked && reloader->next.digest[0] != '\0')
        take_files(reloader, true);
    else
        local_files_note(supervisor, false, why->message);
    answer(reloader, &reloader->round, why->status, why->message);
    end_round(reloader);
}

static void log_unchanged(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;
    const struct log_about about = about_save(reloader);

    log_write(&supervisor->log, LOG_INFO, &about,
              "the scripts are unchanged, version %.*s", SCRIPT_VERSION_SHOWN,
              supervisor->files.checked.digest);
}

static void finish(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;
    struct standing *standing = &supervisor->standing;
    const char *digest = supervisor->files.checked.digest;

    if (reloader->switched) {
        const struct log_about about = about_save(reloader);

        log_write(&supervisor->log, LOG_INFO, &about,
                  "reloaded the scripts, version %.*s, in %lld ms: %s",
                  SCRIPT_VERSION_SHOWN, digest,
                  (long long)(clock_monotonic() - reloader->began) / 1000,
                  buffer_text(&reloader->changes).data);
        metrics_add(supervisor->metrics.at, METRIC_RELOADS, "applied", "", 1);
        memcpy(standing->logged, digest, sizeof(standing->logged));
    } else if (strcmp(standing->logged, digest) == 0) {
        log_unchanged(reloader);
    }
    answer(reloader, &reloader->round, STATUS_OK, standing->host.standby);
    end_round(reloader);
}

/* --- the deployment ------------------------------------------------------- */

/* If no worker runs, the first to become ready gets the order. */
static void order(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;
    struct diag diag;

    if (reloader->deployer != NULL && worker_process_alive(reloader->deployer))
        return;
    /* The worker's death may be unrelated to the new scripts. */
    if (reloader->deployer != NULL && ++reloader->tries == DEPLOYER_TRIES) {
        diag_set(&diag, STATUS_FAILED,
                 "%d workers exited while switching to them", reloader->tries);
        refuse(reloader, &diag);
        return;
    }
    reloader->deployer = NULL;
    for (int i = 0; i < supervisor->nworkers; i++) {
        if (supervisor->workers[i].phase != WORKER_RUNNING)
            continue;
        reloader->deployer = &supervisor->workers[i];
        worker_process_notify(reloader->deployer, CHANNEL_RELOAD,
                              reloader->round.accept, reloader->next.bundle);
        return;
    }
}

void reloader_continue(struct reloader *reloader)
{
    if (reloader->stopped)
        return;
    if (reloader->phase == RELOADER_IDLE)
        take_deployed_edit(reloader);
    else if (reloader->phase == RELOADER_DEPLOYING)
        order(reloader);
    else if (reloader->phase == RELOADER_FOLLOWING &&
             standing_is_settled(reloader->supervisor))
        finish(reloader);
}

void reloader_take_outcome(struct reloader *reloader,
                           const struct worker_process *worker,
                           const struct channel_message *message)
{
    struct text findings = message->text;
    const bool switched = channel_field(&findings).len > 0;
    const struct text text = channel_field(&findings);
    struct diag why;

    if (reloader->stopped || reloader->phase != RELOADER_DEPLOYING ||
        worker != reloader->deployer)
        return;
    if (findings.len > 0 && json_check(findings, NULL, NULL) == STATUS_OK)
        buffer_append_text(&reloader->findings, findings);
    if (message->number != STATUS_OK) {
        diag_set(&why, (enum status)message->number, TEXT_FORMAT,
                 TEXT_ARGS(text));
        refuse(reloader, &why);
        return;
    }
    reloader->switched = switched;
    buffer_append_text(&reloader->changes, text);
    reloader->phase = RELOADER_FOLLOWING;
    take_files(reloader, false);
    reloader_continue(reloader);
}

static void deploy(struct reloader *reloader)
{
    local_files_remember(reloader->supervisor, reloader->next.digest);
    reloader->supervisor->standing.defers = reloader->supervisor->started;
    reloader->phase = RELOADER_DEPLOYING;
    reloader->tries = 0;
    order(reloader);
}

/* --- the check ------------------------------------------------------------ */

/* Takes a change on disk that deploys nothing. */
static void note_edit(struct reloader *reloader, bool edited)
{
    struct supervisor *supervisor = reloader->supervisor;
    const struct local_files *files = &supervisor->files;

    if (edited && !files->edited)
        log_write(&supervisor->log, LOG_WARN,
                  &(struct log_about){.every = true},
                  "the scripts were edited in place, and wait for `moontide "
                  "reload`; version %.*s keeps running",
                  SCRIPT_VERSION_SHOWN, current_digest(reloader));
    else if (!edited && (files->edited || files->refusal.len > 0))
        log_unchanged(reloader);
    local_files_note(supervisor, edited, "");
    end_round(reloader);
}

static void take_first(struct reloader *reloader, const struct diag *failure)
{
    if (failure != NULL) {
        supervisor_stop(reloader->supervisor, failure);
        return;
    }
    reloader->has_checked = true;
    take_files(reloader, true);
    worker_process_start(&reloader->supervisor->workers[0]);
    end_round(reloader);
}

static void take_later(struct reloader *reloader, const struct diag *failure)
{
    const bool differs = strcmp(reloader->next.digest,
                                reloader->supervisor->files.checked.digest) !=
                         0;

    if (failure != NULL && (reloader->linked || applies_edits(reloader))) {
        refuse(reloader, failure);
    } else if (reloader->linked && !reloader->round.is_explicit) {
        take_files(reloader, true);
        end_round(reloader);
    } else if (reloader->round.is_explicit ||
               (differs && applies_edits(reloader))) {
        deploy(reloader);
    } else {
        note_edit(reloader, differs || failure != NULL);
    }
}

/* A host needs no scripts folder, but must not lose one unnoticed. */
static bool has_no_files(const struct reloader *reloader)
{
    return reloader->supervisor->files.checked.digest[0] == '\0' &&
           access(reloader->next_root.data, F_OK) != 0 && errno == ENOENT;
}

static void on_checked(void *arg, const struct diag *failure,
                       struct checked_files *checked)
{
    struct reloader *reloader = arg;
    const struct buffer before = reloader->root;

    reloader->next = *checked;
    /* Files that changed during the check may be a mix of two versions. */
    if (reloader->has_checked && !reloader->round.is_explicit &&
        reload_trigger_is_busy(&reloader->trigger)) {
        end_round(reloader);
        return;
    }
    reloader->linked = reloader->supervisor->options->settings->reload_watch !=
                           SETTINGS_WATCH_NOTHING &&
                       reload_link_switched(&reloader->trigger.folders,
                                            buffer_text(&before).data,
                                            reloader->next_root.data,
                                            &reloader->next);
    if (failure != NULL && has_no_files(reloader)) {
        answer(reloader, &reloader->round, failure->status, failure->message);
        reloader->round.is_explicit = reloader->linked = false;
        failure = NULL;
    }
    reloader->root = reloader->next_root;
    reloader->next_root = before;
    if (reloader->has_checked)
        take_later(reloader, failure);
    else
        take_first(reloader, failure);
}

static void begin_round(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;

    reloader->round = reload_trigger_take(&reloader->trigger);
    reloader->phase = RELOADER_CHECKING;
    reloader->switched = false;
    buffer_clear(&reloader->changes);
    buffer_clear(&reloader->findings);
    reloader->began = clock_monotonic();
    reloader->notified = supervisor->standing.announced &&
                         applies_edits(reloader);
    if (reloader->notified)
        notify_systemd_send(&supervisor->notify,
                            "RELOADING=1\nMONOTONIC_USEC=%lld",
                            (long long)reloader->began);
    config_change_log(&reloader->config, &supervisor->log);
    /* watch first, so that a change during the check starts another round */
    reload_trigger_watch(&reloader->trigger);
    reload_link_root(&reloader->trigger.folders, &reloader->next_root);
    script_child_start(&reloader->child);
}

static void on_requested(void *arg)
{
    struct reloader *reloader = arg;

    if (reloader->phase == RELOADER_IDLE && !reloader->stopped &&
        reloader->has_checked)
        begin_round(reloader);
}

/* --- lifecycle ------------------------------------------------------------ */

enum status reloader_open(struct supervisor *supervisor,
                          struct reloader **reloader_out, struct diag *diag)
{
    struct reloader *reloader = mem_alloc(sizeof(*reloader));
    const enum status status = reload_trigger_open(
        &reloader->trigger, supervisor, on_requested, reloader, diag);

    if (status != STATUS_OK) {
        reloader_free(reloader);
        return status;
    }
    reloader->supervisor = supervisor;
    reloader->config = (struct config_change){
        .settings = supervisor->options->settings,
        .folder = supervisor->options->folder};
    script_child_init(&reloader->child, &supervisor->loop, supervisor->options,
                      supervisor->config.fd, on_checked, reloader);
    *reloader_out = reloader;
    return STATUS_OK;
}

void reloader_start(struct reloader *reloader)
{
    begin_round(reloader);
}

void reloader_outage(struct reloader *reloader, const char *why)
{
    struct diag diag;

    if (why == NULL || reloader->phase < RELOADER_DEPLOYING)
        return;
    diag_set(&diag, STATUS_UNAVAILABLE,
             "the reload will continue when the database is available: %s",
             why);
    answer(reloader, &reloader->round, diag.status, diag.message);
    answer(reloader, &reloader->trigger.pending, diag.status, diag.message);
}

void reloader_stop(struct reloader *reloader)
{
    if (reloader->stopped)
        return;
    reloader->stopped = true;
    answer(reloader, &reloader->round, STATUS_STOPPED, "the host is stopping");
    answer(reloader, &reloader->trigger.pending, STATUS_STOPPED,
           "the host is stopping");
    script_child_close(&reloader->child);
    reload_trigger_close(&reloader->trigger);
}

void reloader_free(struct reloader *reloader)
{
    if (reloader == NULL)
        return;
    checked_files_free(&reloader->next);
    checked_files_free(&reloader->edit);
    reload_trigger_free(&reloader->trigger);
    buffer_free(&reloader->root);
    buffer_free(&reloader->next_root);
    buffer_free(&reloader->changes);
    buffer_free(&reloader->findings);
    mem_free(reloader);
}
