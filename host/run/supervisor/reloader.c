#include "run/supervisor/reloader.h"

#include "app/config/config_change.h"
#include "app/deploy/plan/plan.h"
#include "engine/core/attempt_slot.h"
#include "run/supervisor/reload_trigger.h"
#include "run/supervisor/script_child.h"
#include "run/supervisor/supervisor_parts.h"

#include "base/json.h"
#include "base/memory.h"
#include "base/telemetry/metrics.h"

/* A switch is refused after this many workers have died attempting it. */
#define FIRST_TRIES 5

/* Log lines about reloads that bypass the rate limit, per minute. */
#define LINES_PER_MINUTE 30

enum reloader_phase {
    RELOADER_IDLE,
    RELOADER_CHECKING,
    RELOADER_FIRST, /* waiting for the first worker to switch */
    RELOADER_REST,  /* waiting for the other workers to switch */
};

struct reloader {
    struct supervisor *supervisor;
    struct reload_trigger trigger;
    struct script_child child;
    struct script_store store;
    enum reloader_phase phase;
    bool stopped;
    bool refused;                /* the last saved version was refused */
    struct reload_request round; /* request of the current round */
    struct script_version live, next;
    struct script_place live_place, next_place;
    struct script_place old_place; /* kept while a worker may read it */
    struct worker_process *first;  /* ordered to switch first, or NULL */
    char note[DIAG_MESSAGE_SIZE];  /* note from `first`, for the operator */
    struct buffer findings;        /* its plan, as JSON */
    int tries;
    int64_t began; /* monotonic start of the current round */
    struct config_change config;
    int64_t minute_began; /* monotonic */
    int reported;         /* lines logged since `minute_began` */
};

static const struct log *log_of(const struct reloader *reloader)
{
    return &reloader->supervisor->log;
}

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

static void begin_round(struct reloader *reloader);

/* A worker that starts later needs no flag: the deployment fences it. */
static void set_reloading(const struct supervisor *supervisor, bool reloading)
{
    for (int i = 0; i < supervisor->nworkers; i++)
        attempt_slot_set_reloading(supervisor->workers[i].memory.at, reloading);
}

static void answer(struct reloader *reloader, struct reload_request *request,
                   enum status status, bool changed, const char *changes,
                   const char *message)
{
    reload_request_answer(request, &(struct reload_answer){
                                       .status = status,
                                       .version = reloader->live.hash,
                                       .changed = changed,
                                       .changes = changes,
                                       .message = message,
                                       .plan = buffer_text(&reloader->findings),
                                   });
}

/* --- version records ------------------------------------------------------ */

static void record(struct reloader *reloader, const char *changes,
                   const char *error)
{
    struct supervisor *supervisor = reloader->supervisor;
    struct script_record record = {.live = error == NULL};

    reloader->refused = error != NULL;
    if (supervisor->maintenance == NULL || supervisor->maintenance_ended)
        return;
    memcpy(record.version,
           error == NULL ? reloader->live.hash : reloader->next.hash,
           sizeof(record.version));
    buffer_append_string(&record.changes, changes);
    buffer_append_string(&record.error, error != NULL ? error : "");
    maintenance_set_consumers(supervisor->maintenance,
                              reloader->live.consumers.count);
    maintenance_record(supervisor->maintenance, &record);
}

void reloader_record_start(struct reloader *reloader)
{
    struct buffer changes = BUFFER_EMPTY;

    script_version_changes(NULL, &reloader->live, &changes);
    record(reloader, changes.data, NULL);
    buffer_free(&changes);
}

/* --- the end of a round ----------------------------------------------------
 */

static void end_round(struct reloader *reloader)
{
    set_reloading(reloader->supervisor, false);
    reloader->phase = RELOADER_IDLE;
    reloader->first = NULL;
    script_version_free(&reloader->next);
    reloader->round = (struct reload_request){.wanted = false};
    if (reloader->supervisor->started) /* startup is not a reload */
        notify_systemd_send(&reloader->supervisor->notify, "READY=1");
    if (reloader->trigger.pending.wanted && !reloader->stopped)
        begin_round(reloader);
}

static void refuse(struct reloader *reloader, const struct diag *why)
{
    const char *code = reloader->findings.len > 0
                           ? plan_code_of_refusal(
                                 buffer_text(&reloader->findings), why->message)
                           : NULL;
    struct buffer fields = BUFFER_EMPTY;
    struct log_about about;

    if (code != NULL)
        log_field(&fields, "code", text_of(code));
    about = about_save(reloader);
    about.fields = fields.data;
    about.every = true; /* each save may have a different error */
    log_write(
        log_of(reloader), LOG_ERROR, &about,
        "the saved scripts were refused, and version %.*s keeps running: %s",
        SCRIPT_VERSION_SHOWN, reloader->live.hash, why->message);
    buffer_free(&fields);
    record(reloader, "", why->message);
    metrics_add(reloader->supervisor->metrics.at, METRIC_RELOADS, "refused", "",
                1);
    answer(reloader, &reloader->round, why->status, false, "", why->message);
    if (reloader->next_place.length > 0)
        script_store_drop(&reloader->store, &reloader->next_place);
    reloader->next_place = (struct script_place){.length = 0};
    end_round(reloader);
}

/* Whether every live worker runs the live version. */
static bool all_switched(const struct reloader *reloader)
{
    const struct supervisor *supervisor = reloader->supervisor;

    for (int i = 0; i < supervisor->nworkers; i++) {
        const struct worker_process *worker = &supervisor->workers[i];

        if (worker_process_alive(worker) &&
            strcmp(worker->scripts, reloader->live.hash) != 0)
            return false;
    }
    return true;
}

static void finish_if_done(struct reloader *reloader)
{
    struct buffer changes = BUFFER_EMPTY;
    struct log_about about;

    if (reloader->phase != RELOADER_REST || !all_switched(reloader))
        return;
    /* `next` now holds the previous version */
    script_version_changes(&reloader->next, &reloader->live, &changes);
    about = about_save(reloader);
    log_write(log_of(reloader), LOG_INFO, &about,
              "reloaded the scripts, version %.*s, in %lld ms: %s",
              SCRIPT_VERSION_SHOWN, reloader->live.hash,
              (long long)(clock_monotonic() - reloader->began) / 1000,
              changes.data);
    script_store_drop(&reloader->store, &reloader->old_place);
    metrics_add(reloader->supervisor->metrics.at, METRIC_RELOADS, "applied", "",
                1);
    record(reloader, changes.data, NULL);
    answer(reloader, &reloader->round, STATUS_OK, true, changes.data,
           reloader->note);
    buffer_free(&changes);
    end_round(reloader);
}

/* --- the switch ------------------------------------------------------------
 */

static void order(const struct supervisor *supervisor,
                  struct worker_process *worker,
                  const struct script_place *place, int64_t how)
{
    struct buffer text = BUFFER_EMPTY;
    char where[SCRIPT_PLACE_TEXT_SIZE];

    script_place_write(place, where);
    buffer_append_string(&text, where);
    for (int i = 0;
         (how & CHANNEL_SWITCH_FIRST) != 0 && i < supervisor->nworkers; i++)
        buffer_printf(&text, "\n%s", supervisor->workers[i].instance);
    worker->switching = true;
    worker_process_notify(worker, CHANNEL_SWITCH, how, text.data);
    buffer_free(&text);
}

static bool is_unchanged(const struct reloader *reloader)
{
    return strcmp(reloader->next.hash, reloader->live.hash) == 0;
}

static const struct script_place *ordered_place(const struct reloader *reloader)
{
    return reloader->phase == RELOADER_FIRST && !is_unchanged(reloader)
               ? &reloader->next_place
               : &reloader->live_place;
}

/* Ends a round in which the scripts on disk equal the running scripts. `took`
 * says whether they took consumers back from a later deployment; if not, the
 * note gives the reason. */
static void finish_unchanged(struct reloader *reloader, bool took)
{
    struct log_about about = about_save(reloader);
    const char *note = reloader->note;

    if (reloader->round.reported || reloader->refused)
        log_write(log_of(reloader),
                  *note != '\0' && !took ? LOG_WARN : LOG_INFO, &about,
                  "the scripts are %s, version %.*s%s%s",
                  reloader->refused ? "current again: they are unchanged"
                                    : "unchanged",
                  SCRIPT_VERSION_SHOWN, reloader->live.hash,
                  *note != '\0' ? "; " : "", note);
    if (took || reloader->refused)
        record(reloader, took ? note : "reverted to the running version", NULL);
    answer(reloader, &reloader->round, STATUS_OK, took, took ? note : "",
           took ? "" : note);
    end_round(reloader);
}

/* Orders one running worker to switch. If none runs, the first to become ready
 * gets the order. */
static void order_first(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;
    int64_t how = CHANNEL_SWITCH_FIRST |
                  (reloader->round.accept ? CHANNEL_SWITCH_ACCEPT : 0) |
                  (is_unchanged(reloader) ? CHANNEL_SWITCH_AGAIN : 0);

    if (reloader->phase != RELOADER_FIRST || reloader->first != NULL)
        return;
    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        if (worker->phase != WORKER_RUNNING)
            continue;
        reloader->first = worker;
        set_reloading(supervisor, true);
        order(supervisor, worker, ordered_place(reloader), how);
        return;
    }
    if (is_unchanged(reloader))
        finish_unchanged(reloader, false);
}

static void order_rest(struct reloader *reloader)
{
    struct supervisor *supervisor = reloader->supervisor;

    for (int i = 0; i < supervisor->nworkers; i++) {
        struct worker_process *worker = &supervisor->workers[i];

        if (worker->phase == WORKER_RUNNING && !worker->switching &&
            strcmp(worker->scripts, reloader->live.hash) != 0)
            order(supervisor, worker, &reloader->live_place, 0);
    }
    finish_if_done(reloader);
}

/* Makes the new version live, irreversibly. Workers started from now on load
 * it. */
static void go_live(struct reloader *reloader)
{
    struct script_version was = reloader->live;

    reloader->live = reloader->next;
    reloader->next = was;
    reloader->old_place = reloader->live_place;
    reloader->live_place = reloader->next_place;
    reloader->next_place = (struct script_place){.length = 0};
    reloader->first = NULL;
    reloader->phase = RELOADER_REST;
    http_process_switch(reloader->supervisor->http, &reloader->live_place);
    reload_trigger_watch(&reloader->trigger);
    order_rest(reloader);
}

void reloader_worker_ready(struct reloader *reloader,
                           struct worker_process *worker)
{
    (void)worker;
    if (reloader->stopped)
        return;
    if (reloader->phase == RELOADER_FIRST)
        order_first(reloader);
    else if (reloader->phase != RELOADER_CHECKING)
        order_rest(reloader);
}

static void take_kept(struct reloader *reloader, struct worker_process *worker,
                      const struct channel_message *answer_of_it)
{
    struct diag why;

    diag_set(&why, (enum status)answer_of_it->number, TEXT_FORMAT,
             TEXT_ARGS(answer_of_it->text));
    if (reloader->phase == RELOADER_FIRST && worker == reloader->first) {
        refuse(reloader, &why);
        return;
    }
    /* the other workers run the new version, and this worker loads it when it
     * restarts */
    log_write(log_of(reloader), LOG_WARN, NULL,
              "worker %d cannot switch to the new scripts and is restarted: %s",
              worker->number, why.message);
    worker_process_send(worker, CHANNEL_STOP);
}

/* Removes the first line of an answer. Only the first worker has a plan. */
static void take_findings(struct reloader *reloader, struct text *text)
{
    const char *end = text->len > 0 ? memchr(text->data, '\n', text->len)
                                    : NULL;
    const struct text line = {text->data,
                              end != NULL ? (size_t)(end - text->data) : 0};

    if (end == NULL)
        return;
    if (line.len > 0 && json_check(line, NULL, NULL) == STATUS_OK) {
        buffer_clear(&reloader->findings);
        buffer_append_text(&reloader->findings, line);
    }
    *text = (struct text){end + 1, text->len - line.len - 1};
}

void reloader_worker_answer(struct reloader *reloader,
                            struct worker_process *worker,
                            const struct channel_message *message)
{
    const struct script_place *place = ordered_place(reloader);
    struct channel_message rest = *message;

    if (!worker->switching || reloader->stopped)
        return;
    worker->switching = false;
    take_findings(reloader, &rest.text);
    message = &rest;
    if (message->type == CHANNEL_KEPT) {
        take_kept(reloader, worker, message);
        return;
    }
    if (message->text.len < DIGEST_LEN ||
        memcmp(message->text.data, place->hash, DIGEST_LEN) != 0) {
        worker_process_kill(worker, "it loaded the wrong script version");
        return;
    }
    memcpy(worker->scripts, place->hash, sizeof(worker->scripts));
    if (reloader->phase != RELOADER_FIRST || worker != reloader->first) {
        finish_if_done(reloader);
        return;
    }
    text_clean((struct text){message->text.data + DIGEST_LEN,
                             message->text.len - DIGEST_LEN},
               reloader->note, sizeof(reloader->note));
    if (is_unchanged(reloader))
        finish_unchanged(reloader, message->number != 0);
    else
        go_live(reloader);
}

void reloader_worker_gone(struct reloader *reloader,
                          struct worker_process *worker)
{
    struct diag diag;

    worker->switching = false;
    if (reloader->stopped)
        return;
    if (reloader->phase == RELOADER_REST) {
        finish_if_done(reloader);
        return;
    }
    if (reloader->phase != RELOADER_FIRST || worker != reloader->first)
        return;
    /* the worker's death may be unrelated to the new scripts */
    reloader->first = NULL;
    if (++reloader->tries < FIRST_TRIES) {
        order_first(reloader);
        return;
    }
    diag_set(&diag, STATUS_FAILED, "%d workers exited while switching to them",
             reloader->tries);
    refuse(reloader, &diag);
}

/* --- the check -------------------------------------------------------------
 */

static void start_first_worker(struct reloader *reloader)
{
    struct script_version was = reloader->live;

    reloader->live = reloader->next;
    reloader->next = was;
    reloader->live_place = reloader->next_place;
    reloader->next_place = (struct script_place){.length = 0};
    reload_trigger_watch(&reloader->trigger);
    end_round(reloader);
    worker_process_start(&reloader->supervisor->workers[0]);
}

static bool is_first_check(const struct reloader *reloader)
{
    return reloader->live.hash[0] == '\0';
}

static void begin_switch(struct reloader *reloader)
{
    reloader->phase = RELOADER_FIRST;
    reloader->tries = 0;
    order_first(reloader);
}

static void take_good(struct reloader *reloader, struct text bundle)
{
    struct diag diag;

    if (script_store_add(&reloader->store, bundle, &reloader->next_place,
                         &diag) != STATUS_OK) {
        if (is_first_check(reloader))
            supervisor_stop(reloader->supervisor, &diag);
        else
            refuse(reloader, &diag);
        return;
    }
    memcpy(reloader->next_place.hash, reloader->next.hash,
           sizeof(reloader->next_place.hash));
    if (is_first_check(reloader)) {
        start_first_worker(reloader);
        return;
    }
    begin_switch(reloader);
}

/* Whether files changed during an automatic check, which may then have read a
 * mix of two versions. Another round follows in that case. */
static bool is_outdated(struct reloader *reloader)
{
    return !is_first_check(reloader) && !reloader->round.reported &&
           reload_trigger_is_busy(&reloader->trigger);
}

static void on_checked(void *arg, const struct diag *failure,
                       struct script_version *version, struct text bundle)
{
    struct reloader *reloader = arg;

    if (reloader->stopped) {
        script_version_free(version);
        return;
    }
    reloader->next = *version;
    if (is_outdated(reloader)) {
        end_round(reloader);
        return;
    }
    if (failure != NULL) {
        if (is_first_check(reloader))
            supervisor_stop(reloader->supervisor, failure);
        else
            refuse(reloader, failure);
        return;
    }
    if (!is_unchanged(reloader))
        take_good(reloader, bundle);
    else if (reloader->round.waiting != NULL) /* see reload_terms.again */
        begin_switch(reloader);
    else
        finish_unchanged(reloader, false);
}

static void begin_round(struct reloader *reloader)
{
    reloader->round = reloader->trigger.pending;
    reloader->trigger.pending = (struct reload_request){.wanted = false};
    reloader->phase = RELOADER_CHECKING;
    reloader->note[0] = '\0';
    buffer_clear(&reloader->findings);
    reloader->began = clock_monotonic();
    if (reloader->supervisor->started)
        notify_systemd_send(&reloader->supervisor->notify,
                            "RELOADING=1\nMONOTONIC_USEC=%lld",
                            (long long)reloader->began);
    config_change_log(&reloader->config, log_of(reloader));
    /* watch first, so that a change during the check starts another round */
    reload_trigger_watch(&reloader->trigger);
    script_child_start(&reloader->child);
}

static void on_requested(void *arg)
{
    struct reloader *reloader = arg;

    if (reloader->phase == RELOADER_IDLE && !reloader->stopped &&
        !is_first_check(reloader))
        begin_round(reloader);
}

/* --- lifecycle ------------------------------------------------------------ */

enum status reloader_open(struct supervisor *supervisor,
                          struct reloader **reloader_out, struct diag *diag)
{
    struct reloader *reloader = mem_alloc(sizeof(*reloader));
    const struct settings *settings = supervisor->options->settings;
    enum status status;

    reloader->supervisor = supervisor;
    status = script_store_open(&reloader->store, diag);
    if (status == STATUS_OK)
        status = reload_trigger_open(&reloader->trigger, supervisor,
                                     &reloader->live, on_requested, reloader,
                                     diag);
    if (status != STATUS_OK) {
        reloader_free(reloader);
        return status;
    }
    reloader->config = (struct config_change){
        .settings = settings, .folder = supervisor->options->folder};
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

    if (why == NULL || reloader->phase < RELOADER_FIRST)
        return;
    diag_set(&diag, STATUS_UNAVAILABLE,
             "the reload will continue when the database is available: %s",
             why);
    answer(reloader, &reloader->round, diag.status, false, "", diag.message);
    answer(reloader, &reloader->trigger.pending, diag.status, false, "",
           diag.message);
}

void reloader_stop(struct reloader *reloader)
{
    if (reloader->stopped)
        return;
    reloader->stopped = true;
    answer(reloader, &reloader->round, STATUS_STOPPED, false, "",
           "the host is stopping");
    answer(reloader, &reloader->trigger.pending, STATUS_STOPPED, false, "",
           "the host is stopping");
    script_child_close(&reloader->child);
    reload_trigger_close(&reloader->trigger);
}

void reloader_free(struct reloader *reloader)
{
    if (reloader == NULL)
        return;
    script_version_free(&reloader->live);
    script_version_free(&reloader->next);
    script_store_close(&reloader->store);
    reload_trigger_free(&reloader->trigger);
    buffer_free(&reloader->findings);
    mem_free(reloader);
}

const struct script_place *reloader_place(const struct reloader *reloader)
{
    return &reloader->live_place;
}

int reloader_fd(const struct reloader *reloader)
{
    return reloader->store.read_fd;
}
