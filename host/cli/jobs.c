#include "cli/jobs.h"

#include "base/json.h"
#include "cli/operator.h"
#include "cli/output.h"
#include "model/typed/typed_history.h"
#include "ops/op_jobs.h"

#define FIELD_WIDTH 14
#define ERROR_WIDTH 100

static void age_cell(struct output_table *table, int64_t time, int64_t now)
{
    struct buffer age = BUFFER_EMPTY;

    if (time != 0)
        output_duration(&age, now > time ? now - time : 0);
    output_cell(table, buffer_text(&age));
    buffer_free(&age);
}

static void due_cell(struct output_table *table, int64_t left)
{
    struct buffer text = BUFFER_EMPTY;

    buffer_append_string(&text, "due in ");
    output_duration(&text, left);
    output_cell(table, buffer_text(&text));
    buffer_free(&text);
}

void jobs_print_counts(FILE *out, bool color, const struct job_counts *counts,
                       int64_t now)
{
    static const char *const headings[] = {"jobs of", ">pending", ">running",
                                           ">failed", ">blocked", ">scheduled",
                                           ">oldest", NULL};
    struct output_table table;

    output_table_begin(&table, headings, color);
    for (size_t i = 0; i < counts->count; i++) {
        const struct job_count *count = &counts->items[i];

        output_cell_string(&table, count->listener);
        output_cell_int64(&table, count->pending);
        output_cell_int64(&table, count->running);
        output_cell_int64(&table, count->failed);
        output_cell_int64(&table, count->blocked);
        output_cell_int64(&table, count->scheduled);
        age_cell(&table, count->oldest_at, now);
    }
    output_table_end(&table, out);
}

static void print_list(struct cli *cli, const struct op_job_list *list,
                       int64_t now)
{
    static const char *const headings[] = {"id",   "listener",   "type",
                                           "key",  "status",     ">attempts",
                                           ">age", "last error", NULL};
    struct output_table table;
    char id[UUID_TEXT_LEN + 1];

    if (list->jobs.count == 0) {
        if (!cli->quiet)
            fputs(cli_given(cli, "status")
                      ? "no jobs\n"
                      : "no jobs; --status done lists completed ones\n",
                  cli->err);
        return;
    }
    output_table_begin(&table, headings, cli->color_out);
    for (size_t i = 0; i < list->jobs.count; i++) {
        const struct job *job = &list->jobs.items[i];
        struct text error = text_of(job->error != NULL ? job->error : "");
        struct buffer shown = BUFFER_EMPTY;

        uuid_format(&job->id, id);
        output_cell_string(&table, id);
        output_cell_string(&table, job->listener);
        output_cell_string(&table, job->type);
        output_cell_string(&table, job->key != NULL ? job->key : "");
        output_cell_string(&table, job_view_status(list->types, job));
        output_cell_int64(&table, job->attempts);
        if (job->created_at > now && job->status == JOB_SCHEDULED)
            due_cell(&table, job->created_at - now);
        else
            age_cell(&table, job->created_at, now);
        buffer_append(&shown, error.data, text_utf8_prefix(error, ERROR_WIDTH));
        buffer_append_string(&shown, shown.len < error.len ? "..." : "");
        output_cell(&table, buffer_text(&shown));
        buffer_free(&shown);
    }
    output_table_end(&table, cli->out);
    if (list->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n",
                list->jobs.count);
}

static void print_field(FILE *out, const char *name, const char *value)
{
    output_field(out, FIELD_WIDTH, name, text_of(value));
}

static void print_time(FILE *out, const char *name, int64_t time)
{
    if (name != NULL && time != 0)
        output_field_time(out, FIELD_WIDTH, name, time);
}

/* Prints each line of job->errors as "attempt, time, error". */
static void print_errors(FILE *out, const char *lines)
{
    struct buffer shown = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    const char *end;

    for (; lines != NULL && (end = strchr(lines, '\n')) != NULL;
         lines = end + 1) {
        const struct text line = {lines, (size_t)(end - lines)};
        struct json_members members;
        struct json_value value;
        struct text key;

        if (json_check(line, NULL, NULL) != STATUS_OK || *lines != '{')
            continue;
        members = json_members_of(json_first(line));
        buffer_clear(&shown);
        while (json_members_next(&members, &scratch, &key, &value)) {
            buffer_append_string(&shown, shown.len > 0 ? "  " : "attempt ");
            if (value.kind == JSON_STRING)
                json_decode_string(value, &shown);
            else
                buffer_append_text(&shown, value.raw);
        }
        output_field(out, FIELD_WIDTH, "error", buffer_text(&shown));
    }
    buffer_free(&shown);
    buffer_free(&scratch);
}

static void print_job(FILE *out, const struct op_job_list *list)
{
    static const char *const due[] = {[JOB_DELAYED] = "next attempt",
                                      [JOB_RUNNING] = "lease until",
                                      [JOB_FAILED] = "failed at",
                                      [JOB_DONE] = "completed at"};
    const struct job *job = list->jobs.items;
    char text[UUID_TEXT_LEN + 1];

    print_field(out, "listener", job->listener);
    print_field(out, "status", job_view_status(list->types, job));
    print_field(out, "waits for",
                job->status == JOB_HELD ? "an earlier job with the same key"
                                        : NULL);
    print_field(out, "waits for",
                job->status == JOB_FAILING ? "on_failed" : NULL);
    snprintf(text, sizeof(text), "%d", job->priority);
    print_field(out, "priority", job->priority != 0 ? text : NULL);
    print_field(out, "unique", job->unique);
    snprintf(text, sizeof(text), "%d", job->attempts);
    print_field(out, "attempts", text);
    print_field(out, "last error", job->error);
    output_field_trace(out, FIELD_WIDTH, job->trace);
    print_errors(out, job->errors);
    print_time(out, job->status == JOB_SCHEDULED ? "due at" : "created at",
               job->created_at);
    print_time(out, "retried at", job->retried_at);
    print_time(out, "last attempt", job->attempted_at);
    print_time(out, due[job->status], job->due_at);
    print_field(out, "type", job->type);
    uuid_format(&job->event_id, text);
    print_field(out, "event id", text);
    print_field(out, "key", job->key);
    print_time(out, "occurred at", list->events->message.occurred_at);
    print_field(out, "metadata", list->events->message.metadata.data);
    print_field(out, "payload", list->events->message.payload.data);
    print_field(out, "unreadable", list->events->error);
}

static void print_events(struct cli *cli, const struct typed_history *history)
{
    for (size_t i = 0; i < history->count; i++) {
        const struct message *m = &history->events[i].message;

        fputs(i > 0 ? "\n" : "", cli->out);
        output_field_id(cli->out, FIELD_WIDTH, "event id", &m->id);
        output_field(cli->out, FIELD_WIDTH, "key", m->key);
        print_time(cli->out, "occurred at", m->occurred_at);
        output_field(cli->out, FIELD_WIDTH, "metadata", m->metadata);
        output_field(cli->out, FIELD_WIDTH, "payload", m->payload);
        print_field(cli->out, "unreadable", history->events[i].error);
    }
    if (history->count == 0 && !cli->quiet)
        fputs("no events\n", cli->err);
    if (history->more && !cli->quiet)
        fprintf(cli->err, "the first %zu; --limit shows more\n",
                history->count);
}

static void print_count(struct cli *cli, int64_t count)
{
    struct buffer line = BUFFER_EMPTY;

    operator_count(&line, count, "job");
    if (operator_is(cli, "check"))
        fprintf(cli->out, "the tables fit the declarations; %s checked\n",
                line.data);
    else if (count == 0 && !operator_is(cli, "replay") &&
             !cli_given(cli, "status"))
        fputs("no failed job matches: nothing changed; --status selects other "
              "jobs\n",
              cli->out);
    else
        fprintf(cli->out, "%s %s\n", line.data,
                operator_is(cli, "delete") ? "deleted" : "queued");
    buffer_free(&line);
}

static bool sets_pause(struct cli *cli)
{
    return operator_is(cli, "pause") || operator_is(cli, "resume");
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const char *sql = call->data;

    if (operator_is(cli, "list"))
        print_list(cli, call->data, clock_now(call->env.clock));
    else if (operator_is(cli, "show"))
        print_job(cli->out, call->data);
    else if (operator_is(cli, "events"))
        print_events(cli, call->data);
    else if (operator_is(cli, "counts"))
        jobs_print_counts(cli->out, cli->color_out, call->data,
                          clock_now(call->env.clock));
    else if (operator_is(cli, "migration"))
        fputs(*sql != '\0' ? sql : "-- No table needs a change.\n", cli->out);
    else if (!cli->quiet && sets_pause(cli))
        fprintf(cli->out, "listener '%s' is %s\n", op_text(call, "listener"),
                operator_is(cli, "pause") ? "paused" : "running");
    else if (!cli->quiet)
        print_count(cli, *(const int64_t *)call->data);
}

enum status cli_jobs(struct cli *cli, struct diag *diag)
{
    static const char *const id[] = {"id", NULL};
    static const char *const listener[] = {"listener", NULL};

    return operator_run(
        cli, operator_is(cli, "replay") || sets_pause(cli) ? listener : id,
        print_result, diag);
}
