#include "app/status/status_metrics.h"

#include "app/status/status_problem.h"
#include "feature/inbox/inbox_state.h"

#include <strings.h>

static void gauge(struct exposition *e, const char *name, int64_t value,
                  const char *help)
{
    exposition_metric(e, name, "gauge", help);
    exposition_integer(e, "", value);
}

static void fraction(struct exposition *e, const char *name, int64_t millionths,
                     const char *help)
{
    exposition_metric(e, name, "gauge", help);
    exposition_millionths(e, "", millionths);
}

static int64_t age(int64_t now, int64_t since)
{
    return since != 0 ? now - since : 0;
}

static void write_topic(struct exposition *e, const struct status_topic *topic)
{
    exposition_labels(e, "topic", topic->name);
    gauge(e, "topic_end_position", topic->end, "Position of the last message");
    gauge(e, "high_water_position", topic->mark,
          "Position up to which consumers may read");
    gauge(e, "high_water_blocked", topic->blocked != NULL,
          "1 if an open transaction holds the mark back");
}

static void write_undelivered(struct exposition *e,
                              const struct status_consumer *c, int64_t now)
{
    int64_t all = 0, dead = 0, oldest = now;

    for (size_t i = 0; i < c->nundelivered; i++) {
        const struct status_undelivered *u = &c->undelivered[i];

        all += u->count;
        if (strstr(u->status, "DEAD_LETTER") == NULL)
            continue;
        dead += u->count;
        if (u->oldest_at < oldest)
            oldest = u->oldest_at;
    }
    gauge(e, "undelivered_messages", all,
          "Messages that failed or wait for one that failed");
    gauge(e, "dead_letters", dead, "Messages that wait for an operator");
    fraction(e, "dead_letter_oldest_seconds", now - oldest,
             "Age of the oldest dead letter");
}

static void write_consumer(struct exposition *e,
                           const struct status_report *report,
                           const struct status_consumer *c)
{
    static const char *const states[] = {"new",    "running",    "paused",
                                         "halted", "rebuilding", NULL};
    int64_t owned = 0;

    for (size_t i = 0; states[i] != NULL; i++) {
        exposition_labels(e, "consumer", c->name, "kind", c->type, "status",
                          states[i]);
        gauge(e, "consumer_status", strcasecmp(c->state, states[i]) == 0,
              "1 for the consumer's current state");
    }
    for (size_t i = 0; i < c->nowners; i++)
        if (c->owners[i].live)
            owned += (int64_t)c->owners[i].npartitions;
    exposition_labels(e, "consumer", c->name, "kind", c->type);
    gauge(e, "consumer_position", c->position,
          "Position of the lowest checkpoint");
    if (c->lag != STATUS_UNKNOWN) {
        gauge(e, "consumer_lag_events", c->lag, "Unread messages");
        fraction(e, "consumer_lag_seconds", c->lag_us,
                 "Age of the oldest unread message");
    }
    gauge(e, "consumer_stalled", status_problem_stalled(report, c),
          "1 if messages wait and the consumer does not advance");
    gauge(e, "lease_owned", owned, "Partitions with a live owner");
    fraction(e, "rebuild_progress_ratio", status_replay_percent(c) * 10000,
             "Progress of a rebuild; 1 without one");
    write_undelivered(e, c, report->now_us);
}

static void write_sagas(struct exposition *e,
                        const struct status_report *report)
{
    for (size_t i = 0; i < report->ndeadlines; i++) {
        const struct status_deadlines *d = &report->deadlines[i];

        exposition_labels(e, "saga", d->type);
        gauge(e, "deadlines", d->count, "Deadlines that are set");
        gauge(e, "deadline_overdue", d->overdue,
              "Deadlines that should have fired");
        gauge(e, "deadline_dead_letters", d->dead,
              "Deadlines that wait for an operator");
    }
    for (size_t i = 0; i < report->nsagas; i++) {
        const struct status_saga *saga = &report->sagas[i];

        exposition_labels(e, "saga", saga->type, "state", saga->state);
        gauge(e, "saga_unanswered_steps", saga->count,
              "Saga steps whose reply is missing");
    }
}

static void write_publisher(struct exposition *e,
                            const struct outbox_pending *p, int64_t now)
{
    exposition_labels(e, "publisher", p->route);
    gauge(e, "outbox_pending", p->count + p->processing,
          "Messages that wait or are being sent");
    gauge(e, "outbox_scheduled", p->scheduled, "Messages that are not due yet");
    gauge(e, "outbox_parked", p->parked, "Messages that wait for an operator");
    fraction(e, "outbox_oldest_seconds", age(now, p->oldest_at),
             "Age of the oldest unsent message");
    gauge(e, "outbox_paused", p->paused, "1 if the publisher is paused");
    gauge(e, "outbox_unavailable", p->error != NULL,
          "1 if the destination is unavailable");
}

static void write_outbox(struct exposition *e,
                         const struct status_report *report,
                         const struct publishers *declared)
{
    for (size_t i = 0; i < report->npending; i++)
        write_publisher(e, &report->pending[i], report->now_us);
    for (size_t i = 0; i < declared->count; i++) {
        const struct outbox_pending idle = {.route = declared->items[i].name};
        bool listed = false;

        for (size_t k = 0; k < report->npending; k++)
            listed |= strcmp(report->pending[k].route, idle.route) == 0;
        if (!listed)
            write_publisher(e, &idle, report->now_us);
    }
}

static void write_inbox(struct exposition *e, const struct inbox_state *inbox)
{
    exposition_metric(e, "inbox_messages_total", "counter",
                      "Messages that all hosts have received");
    for (enum inbox_outcome i = 0; i < INBOX_OUTCOMES; i++) {
        exposition_labels(e, "inbox", inbox->name, "result",
                          inbox_outcome_word(i));
        exposition_integer(e, "", inbox->counts[i]);
    }
    exposition_labels(e, "inbox", inbox->name);
    gauge(e, "inbox_dead_letters", inbox->dead_letters,
          "Messages that wait for an operator");
    gauge(e, "inbox_unavailable", inbox->error != NULL,
          "1 if the inbox cannot receive");
    gauge(e, "inbox_paused", inbox->source.paused_at != 0,
          "1 if the inbox is paused");
    gauge(e, "inbox_gaps", inbox->gaps,
          "Ranges of messages that the broker deleted unread");
    if (inbox->source.lag >= 0)
        gauge(e, "inbox_lag", inbox->source.lag,
              "Messages that wait in the broker");
}

static void write_jobs(struct exposition *e, const struct job_count *count)
{
    exposition_labels(e, "listener", count->listener);
    gauge(e, "jobs_pending", count->pending, "Jobs that wait to run");
    gauge(e, "jobs_scheduled", count->scheduled, "Jobs that are not due yet");
    gauge(e, "jobs_running", count->running, "Jobs that are claimed");
    gauge(e, "jobs_failed", count->failed, "Jobs that wait for an operator");
    gauge(e, "jobs_blocked", count->blocked, "Jobs without a handler");
}

void status_metrics_write(const struct status_report *report,
                          const struct script *script, struct exposition *e)
{
    int64_t refused = 0;

    for (size_t i = 0; i < report->nscripts; i++)
        refused += report->scripts[i].refused_at != 0;
    exposition_labels(e, "version", MOONTIDE_VERSION);
    gauge(e, "build_info", 1, "The version of this host");
    exposition_labels(e, NULL);
    gauge(e, "problems", (int64_t)report->nproblems,
          "Problems that moontide status reports");
    gauge(e, "scripts_refused", refused,
          "Hosts that refused the latest scripts");
    for (size_t i = 0; i < report->ntopics; i++)
        write_topic(e, &report->topics[i]);
    for (size_t i = 0; i < report->nconsumers; i++)
        write_consumer(e, report, &report->consumers[i]);
    write_sagas(e, report);
    write_outbox(e, report, script_publishers(script));
    for (size_t i = 0; i < report->ninboxes; i++)
        write_inbox(e, &report->inboxes[i]);
    for (size_t i = 0; i < report->jobs.count; i++)
        write_jobs(e, &report->jobs.items[i]);
}
