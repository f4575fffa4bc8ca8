#include "front/cli/operate/status_print.h"

#include "app/deploy/facts/script_version.h"
#include "app/deploy/plan/plan.h"
#include "app/status/status_code.h"
#include "app/status/status_release.h"
#include "feature/archive/status_streams.h"
#include "feature/inbox/status_inbox.h"
#include "feature/jobs/status_jobs.h"
#include "feature/outbox/status_outbox.h"
#include "front/cli/operate/activity_print.h"
#include "front/cli/operate/jobs.h"
#include "front/cli/operate/schedules.h"
#include "front/cli/output.h"
#include "front/codes/codes.h"

#include <inttypes.h>

#define COLUMNS_MAX 8
/* Maximum characters of a failure reason in the table; `status CONSUMER` shows
 * the whole reason. */
#define ERROR_CHARS 60

static void print_problems(FILE *out, bool color,
                           const struct status_report *report)
{
    struct buffer line = BUFFER_EMPTY;

    for (size_t i = 0; i < report->nproblems; i++) {
        buffer_clear(&line);
        buffer_append_string(&line, color ? "\033[1;31mproblem:\033[0m "
                                          : "problem: ");
        output_safe(&line, text_of(report->problems[i]));
        plan_append_code(&line, report->problem_codes[i]);
        fprintf(out, "%s\n", line.data);
    }
    buffer_free(&line);
}

/* The note about other files leads, because the report is not about them. */
static void print_notes(FILE *out, const struct status_report *report,
                        bool leading)
{
    const char *leader = status_code_name(CODE_FILES_DIFFER);
    struct buffer line = BUFFER_EMPTY;

    for (size_t i = 0; i < report->nnotes; i++) {
        if ((strcmp(report->note_codes[i], leader) == 0) != leading)
            continue;
        buffer_clear(&line);
        buffer_append_string(&line, "note: ");
        output_safe(&line, text_of(report->notes[i]));
        plan_append_code(&line, report->note_codes[i]);
        fprintf(out, "%s\n", line.data);
    }
    buffer_free(&line);
}

static void print_figure(struct output_table *table, bool unread, int64_t value)
{
    if (unread)
        output_cell_string(table, "?");
    else
        output_cell_int64(table, value);
}

static void print_topics(FILE *out, bool color,
                         const struct status_report *report)
{
    static const char *const headings[] = {"topic", ">mark", ">end", NULL};
    struct output_table table;

    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < report->ntopics; i++) {
        output_cell_string(&table, report->topics[i].name);
        print_figure(&table, report->topics[i].unread, report->topics[i].mark);
        print_figure(&table, report->topics[i].unread, report->topics[i].end);
    }
    output_table_end(&table, out);
}

static void print_lag(struct output_table *table,
                      const struct status_consumer *consumer)
{
    struct buffer cell = BUFFER_EMPTY;

    if (consumer->lag == STATUS_UNKNOWN) {
        output_cell_string(table, "?");
        output_cell_string(table, "?");
        return;
    }
    if (consumer->lag_estimated && consumer->lag < STATUS_LAG_LIMIT)
        buffer_append_char(&cell, '~');
    output_grouped(&cell, consumer->lag);
    if (consumer->lag >= STATUS_LAG_LIMIT)
        buffer_append_char(&cell, '+');
    output_cell(table, buffer_text(&cell));
    buffer_clear(&cell);
    if (consumer->lag > 0)
        output_duration(&cell, consumer->lag_us);
    else
        buffer_append_char(&cell, '-');
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

/* Prints the count of each status and the age of its oldest message, for
 * example "2 FAILED (3 min 5 s), 5 WAITING (2 s)". */
static void print_undelivered(struct output_table *table,
                              const struct status_report *report,
                              const struct status_consumer *consumer)
{
    struct buffer cell = BUFFER_EMPTY;

    for (size_t i = 0; i < consumer->nundelivered; i++) {
        const struct status_undelivered *u = &consumer->undelivered[i];

        bool dead = strncmp(u->status, "DEAD", 4) == 0;

        buffer_printf(&cell, "%s%" PRId64 " %s", i > 0 ? ", " : "",
                      dead ? u->failed : u->count, u->status);
        if (dead && u->count > u->failed)
            buffer_printf(&cell, " and %" PRId64 " blocked",
                          u->count - u->failed);
        buffer_append_string(&cell, " (");
        output_duration(&cell, report->now_us - u->oldest_at);
        buffer_append_char(&cell, ')');
    }
    if (consumer->nundelivered == 0)
        buffer_append_char(
            &cell, (report->unread & UNREAD_UNDELIVERED) != 0 ? '?' : '-');
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

static void print_state(struct output_table *table,
                        const struct status_consumer *consumer)
{
    struct buffer cell = BUFFER_EMPTY;

    buffer_append_string(&cell, consumer->state);
    if (consumer->replay_through != 0)
        buffer_printf(&cell, ", replayed %" PRId64 " %%",
                      status_replay_percent(consumer));
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

static void print_rate(struct output_table *table,
                       const struct status_consumer *consumer)
{
    struct buffer cell = BUFFER_EMPTY;

    if (consumer->rate < 0)
        buffer_append_char(&cell, '?');
    else
        buffer_printf(&cell, "%.0f/s", consumer->rate);
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

/* `error` may be NULL. */
static void print_error(struct output_table *table, const char *error)
{
    struct text reason = text_of(error);
    struct buffer cell = BUFFER_EMPTY;
    size_t shown;

    if (error == NULL) {
        output_cell_string(table, "-");
        return;
    }
    shown = text_utf8_prefix_chars(reason, ERROR_CHARS);
    buffer_append(&cell, reason.data, shown);
    if (shown < reason.len)
        buffer_append_string(&cell, "...");
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

static void print_consumers(FILE *out, bool color,
                            const struct status_report *report)
{
    const char *headings[COLUMNS_MAX + 1] = {"consumer", "state", ">position",
                                             ">lag", ">behind"};
    size_t n = 5;
    bool rated = false, failed = false;
    struct output_table table;

    for (size_t i = 0; i < report->nconsumers; i++) {
        rated = rated || report->consumers[i].rate >= 0;
        failed = failed || report->consumers[i].failure.position != 0;
    }
    if (rated)
        headings[n++] = ">rate";
    if (failed)
        headings[n++] = "last error";
    headings[n++] = "undelivered";
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < report->nconsumers; i++) {
        const struct status_consumer *consumer = &report->consumers[i];

        output_cell_string(&table, consumer->name);
        print_state(&table, consumer);
        print_figure(&table, (report->unread & UNREAD_PROGRESS) != 0,
                     consumer->position);
        print_lag(&table, consumer);
        if (rated)
            print_rate(&table, consumer);
        if (failed)
            print_error(&table, consumer->failure.position != 0
                                    ? consumer->failure.reason
                                    : NULL);
        print_undelivered(&table, report, consumer);
    }
    output_table_end(&table, out);
}

/* Prefers the error of a dead deadline to that of one being retried. */
static const char *last_error(const struct status_deadlines *d)
{
    return d->last_dead.saga != NULL ? d->last_dead.reason
                                     : d->last_failed.reason;
}

static void print_deadlines(FILE *out, bool color,
                            const struct status_report *report)
{
    const char *headings[] = {"saga",     ">deadlines", ">failed", ">dead",
                              ">overdue", "next at",    NULL,      NULL};
    struct output_table table;
    char at[CLOCK_TEXT_SIZE];
    bool failed = false;

    if (report->ndeadlines == 0)
        return;
    for (size_t i = 0; i < report->ndeadlines; i++)
        failed = failed || last_error(&report->deadlines[i]) != NULL;
    if (failed)
        headings[6] = "last error";
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < report->ndeadlines; i++) {
        const struct status_deadlines *d = &report->deadlines[i];

        output_cell_string(&table, d->type);
        output_cell_int64(&table, d->count);
        output_cell_int64(&table, d->failed);
        output_cell_int64(&table, d->dead);
        output_cell_int64(&table, d->overdue);
        if (d->next_at != 0)
            clock_format(d->next_at, at);
        output_cell_string(&table, d->next_at != 0 ? at : "");
        if (failed)
            print_error(&table, last_error(d));
    }
    output_table_end(&table, out);
}

static void print_pending(FILE *out, bool color,
                          const struct status_report *report)
{
    static const char *const headings[] = {
        "publisher",  ">staged", ">sending", ">parked",
        ">scheduled", ">oldest", NULL};
    const struct status_outbox *own = status_part_of(report,
                                                     &status_outbox_part);
    struct output_table table;

    if (own->count == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < own->count; i++) {
        const struct outbox_pending *pending = &own->pending[i];
        struct buffer age = BUFFER_EMPTY;

        if (pending->oldest_at != 0)
            output_duration(&age, report->now_us - pending->oldest_at);
        output_cell_string(&table, pending->route);
        output_cell_int64(&table, pending->count);
        output_cell_int64(&table, pending->processing);
        output_cell_int64(&table, pending->parked);
        output_cell_int64(&table, pending->scheduled);
        output_cell(&table, buffer_text(&age));
        buffer_free(&age);
    }
    output_table_end(&table, out);
}

/* Prints the owners of the one requested consumer. */
static void print_owners(FILE *out, bool color,
                         const struct status_consumer *consumer)
{
    static const char *const headings[] = {"instance", "host", ">partitions",
                                           "which", NULL};
    struct output_table table;

    if (consumer->nowners == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < consumer->nowners; i++) {
        const struct status_owner *owner = &consumer->owners[i];
        struct buffer which = BUFFER_EMPTY;

        for (size_t p = 0; p < owner->npartitions; p++)
            buffer_printf(&which, "%s%" PRId64, p > 0 ? " " : "",
                          owner->partitions[p]);
        output_cell_string(&table, owner->instance);
        output_cell_string(&table, owner->live ? owner->host : "lease expired");
        output_cell_int64(&table, (int64_t)owner->npartitions);
        output_cell(&table, buffer_text(&which));
        buffer_free(&which);
    }
    output_table_end(&table, out);
}

static void print_reason(struct output_table *table, const char *reason)
{
    const struct code *code = codes_of_failure(text_of(reason));
    struct buffer cell = BUFFER_EMPTY;

    buffer_append_text(&cell, text_of(reason));
    if (code != NULL)
        buffer_printf(&cell, " [%s]", code->name);
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

static void print_failed(FILE *out, bool color,
                         const struct status_consumer *consumer)
{
    static const char *const headings[] = {
        ">position", "key", "type", "status", ">failures", "reason", NULL};
    struct output_table table;
    int64_t undelivered = 0;

    if (consumer->nfailed == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < consumer->nfailed; i++) {
        const struct status_failure *failed = &consumer->failed[i];

        output_cell_int64(&table, failed->position);
        output_cell_string(&table, failed->key);
        output_cell_string(&table, failed->type);
        output_cell_string(&table, failed->status);
        output_cell_int64(&table, failed->count);
        print_reason(&table, failed->reason);
    }
    output_table_end(&table, out);
    for (size_t i = 0; i < consumer->nundelivered; i++)
        undelivered += consumer->undelivered[i].count;
    if (consumer->nfailed == STATUS_FAILED_LIMIT &&
        undelivered > STATUS_FAILED_LIMIT)
        fprintf(out, "the first %d failed messages\n", STATUS_FAILED_LIMIT);
}

static void add_compaction(struct output_table *table,
                           const struct status_report *report,
                           const struct status_compaction *compaction)
{
    struct buffer cell = BUFFER_EMPTY;

    output_cell_string(table, compaction->topic);
    if (compaction->through < 0)
        output_cell_string(table, "never");
    else
        output_cell_int64(table, compaction->through);
    output_cell_int64(table, compaction->mark);
    if (compaction->waiting_since == 0)
        buffer_append_char(&cell, '-');
    else
        output_duration(&cell, report->now_us - compaction->waiting_since);
    output_cell(table, buffer_text(&cell));
    buffer_clear(&cell);
    if (compaction->holder == NULL)
        buffer_append_char(&cell, '-');
    else
        buffer_printf(&cell, "%s '%s' at %" PRId64, compaction->holder_type,
                      compaction->holder, compaction->holder_position);
    output_cell(table, buffer_text(&cell));
    buffer_free(&cell);
}

static void print_compactions(FILE *out, bool color,
                              const struct status_report *report)
{
    static const char *const headings[] = {"compaction", ">through", ">mark",
                                           ">behind",    "held by",  NULL};
    struct output_table table;

    if (report->ncompactions == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < report->ncompactions; i++)
        add_compaction(&table, report, &report->compactions[i]);
    output_table_end(&table, out);
}

static void print_streams(FILE *out, bool color,
                          const struct status_report *report)
{
    static const char *const headings[] = {"streams", ">closed", ">archived",
                                           NULL};
    const struct status_closed *own = status_part_of(report,
                                                     &status_streams_part);
    struct output_table table;

    if (own->nstreams == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < own->nstreams; i++) {
        output_cell_string(&table, own->streams[i].aggregate);
        output_cell_int64(&table, own->streams[i].closed);
        output_cell_int64(&table, own->streams[i].archived);
    }
    output_table_end(&table, out);
}

static void print_archives(FILE *out, bool color,
                           const struct status_report *report)
{
    static const char *const headings[] = {"archive", "state", ">streams",
                                           NULL};
    const struct status_closed *own = status_part_of(report,
                                                     &status_streams_part);
    struct output_table table;

    if (own->narchives == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < own->narchives; i++) {
        output_cell_string(&table, own->archives[i].file);
        output_cell_string(&table, own->archives[i].state);
        output_cell_int64(&table, own->archives[i].streams);
    }
    output_table_end(&table, out);
}

static void print_inboxes(FILE *out, bool color,
                          const struct status_report *report)
{
    static const char *const headings[] = {
        "inbox",    "from",  ">stored", ">duplicate", ">expired", ">ignored",
        ">refused", ">dead", ">lag",    "state",      NULL};
    const struct status_inboxes *own = status_part_of(report,
                                                      &status_inbox_part);
    struct output_table table;

    if (own->count == 0)
        return;
    fputc('\n', out);
    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < own->count; i++) {
        const struct inbox_state *inbox = &own->items[i];

        output_cell_string(&table, inbox->name);
        output_cell_string(&table, inbox->from);
        for (int outcome = 0; outcome < INBOX_OUTCOMES; outcome++)
            output_cell_int64(&table, inbox->counts[outcome]);
        output_cell_int64(&table, inbox->dead_letters);
        if (inbox->source.lag >= 0)
            output_cell_int64(&table, inbox->source.lag);
        else
            output_cell_string(&table, "-");
        output_cell_string(&table, inbox->source.paused_at != 0 ? "paused"
                                   : inbox->error != NULL       ? "unavailable"
                                                                : "active");
    }
    output_table_end(&table, out);
}

static void print_host(FILE *out, const struct status_report *report,
                       const struct status_host *host)
{
    char since[CLOCK_TEXT_SIZE];
    struct buffer line = BUFFER_EMPTY;

    clock_format(host->since, since);
    buffer_append_string(&line, "host ");
    output_safe(&line, text_of(host->machine));
    buffer_printf(&line, " %s %.*s since %.19s",
                  host->standby != NULL ? "cannot run" : "runs",
                  SCRIPT_VERSION_SHOWN, host->release, since);
    if (status_release_differs(report, host))
        buffer_printf(&line, "; it has the files of %.*s", SCRIPT_VERSION_SHOWN,
                      host->files);
    fprintf(out, "%s\n", line.data);
    buffer_free(&line);
}

static void print_release(FILE *out, const struct status_report *report)
{
    const struct release_row *current = &report->head.current;

    if (current->number == 0)
        return;
    fprintf(out, "\nrelease %.*s is current (deployment %lld, by %s)\n",
            SCRIPT_VERSION_SHOWN, current->digest, (long long)current->number,
            release_origin_word(current->origin));
    for (size_t i = 0; i < report->nhosts; i++)
        print_host(out, report, &report->hosts[i]);
}

void status_print(const struct status_report *report, bool alone, bool hints,
                  bool color, FILE *out)
{
    const struct status_jobs *jobs = status_jobs_of(report);

    print_notes(out, report, true);
    print_problems(out, color, report);
    print_notes(out, report, false);
    if (hints && report->nproblems + report->nnotes > 0)
        fprintf(out, CODES_HINT "\n",
                report->nproblems > 0 ? report->problem_codes[0]
                                      : report->note_codes[0]);
    if (report->nproblems + report->nnotes > 0)
        fputc('\n', out);
    if ((report->unread & UNREAD_TOPICS) == 0)
        print_topics(out, color, report);
    else
        fputs("the topics are unknown\n", out);
    fputc('\n', out);
    if (report->nconsumers > 0)
        print_consumers(out, color, report);
    else if ((report->unread & UNREAD_CONSUMERS) != 0)
        fputs("the consumers are unknown\n", out);
    else
        fputs("no consumers\n", out);
    activity_print(out, color, report);
    print_deadlines(out, color, report);
    if (!alone) {
        print_pending(out, color, report);
        print_inboxes(out, color, report);
        if (jobs->counts.count > 0) {
            fputc('\n', out);
            jobs_print_counts(out, color, &jobs->counts, report->now_us);
        }
        schedules_print_status(out, color, &jobs->intake);
        print_compactions(out, color, report);
        print_streams(out, color, report);
        print_archives(out, color, report);
        print_release(out, report);
    }
    for (size_t i = 0; alone && i < report->nconsumers; i++) {
        print_owners(out, color, &report->consumers[i]);
        print_failed(out, color, &report->consumers[i]);
    }
}
