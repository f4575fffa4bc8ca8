#include "feature/jobs/status_jobs.h"

#include "app/status/status_json.h"
#include "app/status/status_lock.h"
#include "app/status/status_word.h"
#include "app/typed_events.h"
#include "feature/jobs/job_subscribe.h"
#include "feature/jobs/job_throttle.h"
#include "feature/jobs/job_unattended.h"
#include "sql_statements.h"

#include <inttypes.h>

static void add_problem(struct status_report *report, const char *listener,
                        int64_t count, const char *status, const char *advice)
{
    if (count == 0)
        return;
    status_word_say(
        report, true,
        strcmp(status, "failed") == 0 ? CODE_JOBS_FAILED : CODE_JOBS_BLOCKED,
        "listener '%s' has %" PRId64
        " %s job%s; see `moontide jobs --status %s`, then %s",
        listener, count, status, count == 1 ? "" : "s", status, advice);
    status_word_classify(report, listener, count, NULL);
}

static void note_wait(struct status_report *report, const struct typed_env *env,
                      const struct job_count *count)
{
    const struct declaration *d = job_listener_named(env->types,
                                                     count->listener);
    struct buffer sentence = BUFFER_EMPTY;
    struct diag ignored;
    int64_t now;

    if (count->head->rate_at == 0 ||
        job_store_now(env, &now, &ignored) != STATUS_OK ||
        job_throttle_wait(d, count->head->rate_at, now) == 0)
        return;
    buffer_printf(&sentence, "listener '%s' starts no job for ", d->name);
    status_word_age(&sentence, count->head->rate_at - now);
    buffer_append_string(
        &sentence,
        ", because a service answered 429; `moontide "
        "jobs retry --listener NAME --status pending` ends the wait");
    status_word_keep(report, false, CODE_JOBS_THROTTLED, &sentence);
    buffer_free(&sentence);
}

struct lacking {
    struct status_report *report;
    const char *listener;
    enum status_code code;
};

static enum status take_lacking(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct lacking *l = arg;
    const int64_t count = db_get_int64(row, 0);
    const char *error = arena_string(&l->report->arena, db_get_text(row, 1));

    (void)diag;
    if (count == 0)
        return STATUS_OK;
    status_word_say(l->report, true, l->code,
                    "listener '%s' has %" PRId64
                    " job%s that no host could run so far: %s",
                    l->listener, count, count == 1 ? "" : "s", error);
    status_word_classify(l->report, l->listener, count, error);
    return STATUS_OK;
}

static enum status note_lacking(struct status_report *report, struct db *db,
                                const char *listener, struct diag *diag)
{
    const enum status status = db_rows_each(
        db,
        SQL(JOB_LACKING, db_string(listener), db_string(FAILURE_CONFIG ": %")),
        take_lacking, &(struct lacking){report, listener, CODE_JOBS_CONFIG},
        diag);

    if (status != STATUS_OK)
        return status;
    return db_rows_each(db,
                        SQL(JOB_LACKING, db_string(listener),
                            db_string(FAILURE_READ ": %it waits for%")),
                        take_lacking,
                        &(struct lacking){report, listener, CODE_JOBS_READ},
                        diag);
}

static enum status note_removed(const struct status_reading *reading,
                                const struct typed_env *env, struct diag *diag)
{
    struct buffer sentence = BUFFER_EMPTY;
    struct job_fates fates = {.count = 0};
    const enum status status = env->types != NULL && env->types->count > 0
                                   ? job_subscribe_compare(
                                         env,
                                         reading->app->settings->application,
                                         &fates, diag)
                                   : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < fates.count; i++) {
        const struct job_fate *fate = &fates.items[i];

        if (fate->stored.release != NULL || fate->handled ||
            typed_find(env->types, text_of(fate->stored.type)) == NULL)
            continue;
        job_subscribe_describe(fate, &sentence);
        status_word_keep(reading->report, false, CODE_JOBS_REMOVED, &sentence);
    }
    buffer_free(&sentence);
    return status;
}

static enum status read_all(void *self, const struct status_reading *reading,
                            struct diag *diag)
{
    struct status_jobs *own = self;
    struct status_report *report = reading->report;
    const struct typed_env env = typed_events_env(reading->app, reading->script,
                                                  &report->arena);
    enum status status = job_view_counts(&env, &own->counts, diag);

    own->counts_unread = status_lock_met(reading, &status, diag);
    if (own->counts_unread)
        own->counts.count = 0;
    /* An application without typed listeners needs no privileges on these
     * tables. */
    if (status != STATUS_OK && env.types != NULL && env.types->nlisteners > 0)
        status_word_say(report, true, CODE_UNREADABLE,
                        "the jobs cannot be read: %s", diag->message);
    for (size_t i = 0; i < own->counts.count; i++) {
        const struct job_count *count = &own->counts.items[i];

        if (count->paused) {
            status_word_say(
                report, true, CODE_JOBS_PAUSED,
                "listener '%s' is paused; continue it with `moontide "
                "jobs resume`",
                count->listener);
            status_word_classify(report, count->listener, 0, NULL);
        }
        job_unattended_check(reading, &env, &own->counts, count);
        note_wait(report, &env, count);
        if (status == STATUS_OK && count->pending > 0 &&
            count->head->due_at[JOB_DELAYED] != JOB_NEVER)
            status = note_lacking(report, env.db, count->listener, diag);
        add_problem(report, count->listener, count->failed, "failed",
                    "retry or delete");
        add_problem(
            report, count->listener, count->blocked, "blocked",
            "restore the handler, set renamed_from, unsubscribe or delete");
    }
    if (status == STATUS_OK && !own->counts_unread)
        status = note_removed(reading, &env, diag);
    (void)status_lock_met(reading, &status, diag);
    status_intake_add(reading, &own->intake);
    return STATUS_OK;
}

static void members(struct result *r, const void *self)
{
    const struct status_jobs *own = self;

    if (status_json_known(r, "jobs", own->counts_unread))
        job_view_counts_member(r, &own->counts);
    status_intake_members(r, &own->intake);
}

static void write_jobs(struct exposition *e, const struct job_count *count)
{
    exposition_labels(e, "listener", count->listener);
    exposition_gauge(e, "jobs_pending", count->pending,
                     "Jobs that wait to run");
    exposition_gauge(e, "jobs_scheduled", count->scheduled,
                     "Jobs that are not due yet");
    exposition_gauge(e, "jobs_running", count->running,
                     "Jobs that are claimed");
    exposition_gauge(e, "jobs_failed", count->failed,
                     "Jobs that wait for an operator");
    exposition_gauge(e, "jobs_blocked", count->blocked,
                     "Jobs without a handler");
}

static void write_metrics(const void *self, const struct status_report *report,
                          const struct script *script, struct exposition *e)
{
    const struct status_jobs *own = self;

    (void)report, (void)script;
    for (size_t i = 0; i < own->counts.count; i++)
        write_jobs(e, &own->counts.items[i]);
}

const struct status_part status_jobs_part = {
    .size = sizeof(struct status_jobs),
    .read[STATUS_LAST] = read_all,
    .members = members,
    .keys = {"jobs", "schedules", "job_requests"},
    .metrics = write_metrics,
};
