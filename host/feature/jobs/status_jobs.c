#include "feature/jobs/status_jobs.h"

#include "app/status/status_word.h"
#include "app/typed_events.h"
#include "feature/jobs/job_throttle.h"

#include <inttypes.h>

static void add_problem(struct status_report *report, const char *listener,
                        int64_t count, const char *status, const char *advice)
{
    struct buffer sentence = BUFFER_EMPTY;

    if (count == 0)
        return;
    buffer_printf(&sentence,
                  "listener '%s' has %" PRId64
                  " %s job%s; see `moontide jobs --status %s`, then %s",
                  listener, count, status, count == 1 ? "" : "s", status,
                  advice);
    status_word_keep(&report->arena, &report->problems, &report->nproblems,
                     &sentence);
    status_word_classify(
        report, strcmp(status, "failed") == 0 ? "jobs_failed" : "jobs_blocked",
        listener, count, NULL);
    buffer_free(&sentence);
}

static void note_wait(struct status_report *report, const struct typed_env *env,
                      const struct job_count *count)
{
    const struct declaration *d = job_view_listener(env->types,
                                                    count->listener);
    struct buffer sentence = BUFFER_EMPTY;
    struct diag ignored;
    int64_t now;

    if (count->rate_at == 0 ||
        job_store_now(env, &now, &ignored) != STATUS_OK ||
        job_throttle_wait(d, count->rate_at, now) == 0)
        return;
    buffer_printf(&sentence, "listener '%s' starts no job for ", d->name);
    status_word_age(&sentence, count->rate_at - now);
    buffer_append_string(
        &sentence,
        ", because a service answered 429; `moontide "
        "jobs retry --listener NAME --status pending` ends the wait");
    status_word_keep(&report->arena, &report->notes, &report->nnotes,
                     &sentence);
    buffer_free(&sentence);
}

void status_jobs_add(struct application *app, const struct script *script,
                     struct status_report *report)
{
    const struct typed_env env = typed_events_env(app, script, &report->arena);
    struct buffer sentence = BUFFER_EMPTY;
    struct diag diag;

    /* An application without typed listeners needs no privileges on these
     * tables. */
    if (job_view_counts(&env, &report->jobs, &diag) != STATUS_OK &&
        env.types != NULL && env.types->nlisteners > 0) {
        buffer_printf(&sentence, "the jobs cannot be read: %s", diag.message);
        status_word_keep(&report->arena, &report->problems, &report->nproblems,
                         &sentence);
        buffer_free(&sentence);
    }
    for (size_t i = 0; i < report->jobs.count; i++) {
        const struct job_count *count = &report->jobs.items[i];

        if (count->paused) {
            buffer_printf(&sentence,
                          "listener '%s' is paused; continue it with `moontide "
                          "jobs resume`",
                          count->listener);
            status_word_keep(&report->arena, &report->problems,
                             &report->nproblems, &sentence);
            status_word_classify(report, "jobs_paused", count->listener, 0,
                                 NULL);
            buffer_free(&sentence);
        }
        note_wait(report, &env, count);
        add_problem(report, count->listener, count->failed, "failed",
                    "retry or delete");
        add_problem(report, count->listener, count->blocked, "blocked",
                    "restore the handler, set renamed_from, or delete");
    }
}
