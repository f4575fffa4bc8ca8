#include "app/status/status_metrics.h"

#include "app/status/status_part.h"
#include "app/status/status_problem.h"
#include "app/status/status_release.h"

#include <strings.h>

static void write_topic(struct exposition *e, const struct status_topic *topic)
{
    if (topic->unread)
        return;
    exposition_labels(e, "topic", topic->name);
    exposition_gauge(e, "topic_end_position", topic->end,
                     "Position of the last message");
    exposition_gauge(e, "high_water_position", topic->mark,
                     "Position up to which consumers may read");
    if (!topic->hold_unread)
        exposition_gauge(e, "high_water_blocked", topic->blocked != NULL,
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
    exposition_gauge(e, "undelivered_messages", all,
                     "Messages that failed or wait for one that failed");
    exposition_gauge(e, "dead_letters", dead,
                     "Messages that wait for an operator");
    exposition_fraction(e, "dead_letter_oldest_seconds", now - oldest,
                        "Age of the oldest dead letter");
}

static void write_consumer(struct exposition *e,
                           const struct status_report *report,
                           const struct status_consumer *c)
{
    static const char *const states[] = {"new",    "running",    "paused",
                                         "halted", "rebuilding", NULL};
    const bool has_progress = (report->unread & UNREAD_PROGRESS) == 0;
    int64_t owned = 0;

    for (size_t i = 0; states[i] != NULL; i++) {
        exposition_labels(e, "consumer", c->name, "kind", c->type, "status",
                          states[i]);
        exposition_gauge(e, "consumer_status",
                         strcasecmp(c->state, states[i]) == 0,
                         "1 for the consumer's current state");
    }
    for (size_t i = 0; i < c->nowners; i++)
        if (c->owners[i].live)
            owned += (int64_t)c->owners[i].npartitions;
    exposition_labels(e, "consumer", c->name, "kind", c->type);
    if (has_progress)
        exposition_gauge(e, "consumer_position", c->position,
                         "Position of the lowest checkpoint");
    if (c->lag != STATUS_UNKNOWN) {
        exposition_gauge(e, "consumer_lag_events", c->lag, "Unread messages");
        exposition_fraction(e, "consumer_lag_seconds", c->lag_us,
                            "Age of the oldest unread message");
    }
    if (c->lag != STATUS_UNKNOWN || !report->locks.met)
        exposition_gauge(
            e, "consumer_stalled", status_problem_stalled(report, c),
            "1 if messages wait and the consumer does not advance");
    if (!c->owners_unread)
        exposition_gauge(e, "lease_owned", owned,
                         "Partitions with a live owner");
    if (has_progress)
        exposition_fraction(e, "rebuild_progress_ratio",
                            status_replay_percent(c) * 10000,
                            "Progress of a rebuild; 1 without one");
    if ((report->unread & UNREAD_UNDELIVERED) == 0)
        write_undelivered(e, c, report->now_us);
}

static void write_sagas(struct exposition *e,
                        const struct status_report *report)
{
    for (size_t i = 0; i < report->ndeadlines; i++) {
        const struct status_deadlines *d = &report->deadlines[i];

        exposition_labels(e, "saga", d->type);
        exposition_gauge(e, "deadlines", d->count, "Deadlines that are set");
        exposition_gauge(e, "deadline_overdue", d->overdue,
                         "Deadlines that should have fired");
        exposition_gauge(e, "deadline_dead_letters", d->dead,
                         "Deadlines that wait for an operator");
    }
    for (size_t i = 0; i < report->nsagas; i++) {
        const struct status_saga *saga = &report->sagas[i];

        exposition_labels(e, "saga", saga->type, "state", saga->state);
        exposition_gauge(e, "saga_unanswered_steps", saga->count,
                         "Saga steps whose reply is missing");
    }
    for (size_t i = 0; i < report->nunresolved; i++) {
        exposition_labels(e, "saga", report->unresolved[i].type);
        exposition_gauge(e, "sagas_unresolved", report->unresolved[i].count,
                         "Sagas with a problem that only a person can settle");
    }
}

static void write_release(struct exposition *e,
                          const struct status_report *report)
{
    int64_t refused = 0, standby = 0, differ = 0, edited = 0;

    for (size_t i = 0; i < report->nhosts; i++) {
        refused += report->hosts[i].refusal != NULL;
        standby += report->hosts[i].standby != NULL;
        differ += status_release_differs(report, &report->hosts[i]);
        edited += report->hosts[i].edited;
    }
    exposition_gauge(e, "scripts_refused", refused,
                     "Hosts whose files were refused");
    exposition_gauge(e, "scripts_differing", differ,
                     "Hosts whose files are not the current release");
    exposition_gauge(e, "scripts_edited", edited,
                     "Hosts whose edited files wait for a reload");
    exposition_gauge(e, "hosts_standby", standby,
                     "Hosts that cannot run the current release");
    exposition_gauge(
        e, "deployment_interrupted", status_release_is_interrupted(report),
        "Whether a deployment was interrupted after its first change");
    exposition_labels(e, "release", report->head.current.digest);
    exposition_gauge(e, "deployment", report->head.current.number,
                     "The number of the current release's deployment");
}

void status_metrics_write(const struct status_report *report,
                          const struct script *script, struct exposition *e)
{
    exposition_labels(e, "version", MOONTIDE_VERSION);
    exposition_gauge(e, "build_info", 1, "The version of this host");
    exposition_labels(e, NULL);
    exposition_gauge(e, "problems", (int64_t)report->nproblems,
                     "Problems that moontide status reports");
    exposition_gauge(e, "tables_locked", (int64_t)report->locks.tables.count,
                     "Tables that another session keeps from being read");
    if ((report->unread & UNREAD_HOSTS) == 0)
        write_release(e, report);
    for (size_t i = 0; i < report->ntopics; i++)
        write_topic(e, &report->topics[i]);
    for (size_t i = 0; i < report->nconsumers; i++)
        write_consumer(e, report, &report->consumers[i]);
    write_sagas(e, report);
    for (size_t i = 0; report->features[i] != NULL; i++) {
        const struct status_part *part = report->features[i]->status;

        if (part != NULL && part->metrics != NULL && !report->parts_unread[i])
            part->metrics(report->parts[i], report, script, e);
    }
}
