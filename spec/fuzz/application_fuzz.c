/*
 * Any bytes as batches of valid events for the application in application/,
 * which has every kind of consumer. See docs/internals/proof.md.
 */
#include "application/oracle.h"

#include "app/command/append_batch.h"
#include "app/command/command_group.h"
#include "feature/inbox/inboxes.h"
#include "feature/outbox/sender.h"
#include "front/features.h"
#include "run/host/host_live.h"
#include "run/host/host_parts.h"
#include "run/host/start.h"

#define EVENTS_MAX  24
#define BATCHES_MAX 4
#define ROUNDS_MAX  2000 /* of one run; a host that needs more is stalled */
#define WAIT_US     (15 * 60 * CLOCK_SECOND) /* exceeds the scripts' delays */
#define COMPARED    8                        /* one of so many inputs */

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* An open host with one choice of settings. */
static struct variant {
    struct settings settings;
    struct application app, saved_app;
    struct host *host;
    struct sealed_image image;
} variants[2][2]; /* by `strict`, and by whether batches have one event */

static bool verbose;

struct run {
    struct application *app;
    struct host *host;
    struct writer writer;
    struct draft drafts[EVENTS_MAX];
    int count; /* of the drafts */
    int rounds;
    char *log;
    size_t log_size;
};

/* --- the host ------------------------------------------------------------- */

static struct connector_result receive(void *self, const char *publisher,
                                       const struct cloudevent *event,
                                       struct arena *arena)
{
    struct wire_message message;
    struct diag diag;

    (void)self;
    if (text_equal(event->type, TEXT_LITERAL("app.Bounced")))
        return (struct connector_result){
            .outcome = CONNECTOR_REJECTED,
            .error = arena_string(
                arena, (struct text){event->key.data,
                                     text_utf8_prefix(event->key, 400)})};
    must(
        cloudevent_encode(event, CLOUDEVENT_STRUCTURED, arena, &message, &diag),
        &diag);
    oracle_check_json("a sent message", message.body);
    oracle_note_sent(publisher, event);
    return (struct connector_result){.outcome = CONNECTOR_SENT};
}

static bool pass_time(void *arg, int64_t us)
{
    (void)arg;
    system_sleep(us);
    return false;
}

static void close_host(struct run *run)
{
    FILE *log = run->app->log.out;
    struct diag diag;

    must(host_close(run->host, &diag), &diag);
    application_close(run->app);
    (void)fclose(log);
    if (verbose)
        (void)fputs(run->log, stderr);
    for (const char *at = run->log, *end; (end = strchr(at, '\n')) != NULL;
         at = end + 1)
        oracle_check_json("a log line", (struct text){at, (size_t)(end - at)});
    free(run->log);
}

/* Runs the host until it is idle and no retry is left. */
static void settle(struct run *run)
{
    struct host_progress progress;
    struct diag diag;

    do {
        system_sleep(CLOCK_SECOND / 100);
        host_retry_stalled(run->host);
        do {
            if (++run->rounds > ROUNDS_MAX)
                fault("the host does not finish its work");
            must(host_step(run->host, &progress, &diag), &diag);
        } while (!progress.idle);
        must(host_stalled(run->host, &diag), &diag);
    } while (oracle_run("SELECT * FROM retrying", NULL, 0, NULL));
}

static void pass_delays(struct run *run)
{
    if (!oracle_run("SELECT * FROM scheduled", NULL, 0, NULL))
        return;
    system_sleep(WAIT_US);
    settle(run);
}

/* --- the entrances -------------------------------------------------------- */

static void write_events(struct run *run, struct draft **drafts, size_t count)
{
    struct append_event events[EVENTS_MAX];
    struct append_result results[EVENTS_MAX];
    struct append_batch batch = {.kind = drafts[0]->entrance == ENTRANCE_EMIT
                                             ? INPUT_EMIT
                                             : INPUT_APPEND,
                                 .events = events,
                                 .results = results,
                                 .count = count};
    struct diag diag;
    size_t bad;

    for (size_t i = 0; i < count; i++)
        events[i] = drafts[i]->event;
    must(append_batch_write(&batch, run->app, &bad, &diag), &diag);
}

static void deliver(struct run *run, struct draft **drafts, size_t count)
{
    static const enum cloudevent_binding bindings[] = {
        CLOUDEVENT_STRUCTURED, CLOUDEVENT_HEADERS, CLOUDEVENT_RAW};
    struct wire_message messages[EVENTS_MAX];
    struct inbox_batch batch = {.inbox = inbox_declaration_find(
                                    script_inboxes(run->app->script), "post"),
                                .messages = messages,
                                .count = count,
                                .arena = &run->writer.arena};
    struct diag diag;

    for (size_t i = 0; i < count; i++) {
        const struct draft *d = drafts[i];
        struct buffer *id = &run->writer.out;

        buffer_printf(id, "%d:" TEXT_FORMAT, d->n, TEXT_ARGS(d->ref));
        const struct cloudevent event = {.id = writer_take(&run->writer),
                                         .source = TEXT_LITERAL("/fuzz"),
                                         .type = d->event.type,
                                         .key = d->event.key,
                                         .revision = TEXT_LITERAL("0"),
                                         .metadata = d->event.metadata,
                                         .payload = d->event.payload};

        must(cloudevent_encode(&event, bindings[d->n % COUNT(bindings)],
                               batch.arena, &messages[i], &diag),
             &diag);
    }
    must(inboxes_accept(run->app, &batch, &diag), &diag);
    for (size_t i = 0; i < count; i++) {
        const struct inbox_item *item = &batch.items[i];

        if (item->outcome != INBOX_STORED)
            fault("an inbox message is %s: " TEXT_FORMAT,
                  inbox_outcome_word(item->outcome),
                  TEXT_ARGS(text_of(item->reason)));
        drafts[i]->event.id = item->event.id;
    }
}

static void check_command(void *arg, size_t index,
                          const struct aggregate_outcome *outcome,
                          const struct diag *diag)
{
    const struct draft *d = ((struct draft **)arg)[index];

    if (diag != NULL)
        fault("a command failed: %s", diag->message);
    if (outcome->rejected != (d->later == 2) ||
        (outcome->rejected && !text_equal(outcome->reason, d->ref)))
        fault("command %d has a wrong outcome", d->n);
}

static void send_commands(struct run *run, struct draft **drafts, size_t count)
{
    struct aggregate_command commands[EVENTS_MAX];

    for (size_t i = 0; i < count; i++)
        commands[i] = (struct aggregate_command){
            .aggregate = TEXT_LITERAL("app.wallet"),
            .id = drafts[i]->event.key,
            .name = drafts[i]->event.type,
            .args = drafts[i]->event.payload,
            .metadata = drafts[i]->event.metadata};
    command_group_run(run->app, commands, count, check_command, drafts);
}

/* Sends the drafts from `first` on, in one call for each entrance. */
static void send_batch(struct run *run, int first)
{
    static void (*const senders[])(struct run *, struct draft **, size_t) = {
        write_events, write_events, deliver, send_commands};

    for (enum entrance entrance = 0; entrance < COUNT(senders); entrance++) {
        struct draft *drafts[EVENTS_MAX];
        size_t count = 0;

        for (int i = first; i < run->count; i++)
            if (run->drafts[i].entrance == entrance)
                drafts[count++] = &run->drafts[i];
        if (count > 0)
            senders[entrance](run, drafts, count);
        for (size_t i = 0; i < count; i++)
            oracle_note_given(drafts[i]);
    }
}

/* --- one input ------------------------------------------------------------ */

/* A reply gets the id of the last message that its saga has sent. */
static const struct draft *draw_event(struct run *run, bool plain)
{
    struct draft *d = &run->drafts[run->count++];
    struct buffer id = BUFFER_EMPTY;

    draft_begin(d, &run->writer, run->count, plain);
    if (d->kind->answers != NULL)
        (void)oracle_run(
            "SELECT id FROM sent WHERE type = ? AND key = ? "
            "ORDER BY rowid DESC LIMIT 1",
            (struct text[]){text_of(d->kind->answers), d->event.key}, 2, &id);
    draft_finish(d, &run->writer, (struct text){id.data, id.len});
    buffer_free(&id);
    if (verbose)
        (void)fprintf(stderr,
                      "%d: " TEXT_FORMAT " '" TEXT_FORMAT "' %s " TEXT_FORMAT
                      "\n",
                      d->n, TEXT_ARGS(d->event.type), TEXT_ARGS(d->event.key),
                      d->event.payload.data, TEXT_ARGS(d->event.metadata));
    return d;
}

/* With `plain`, the events have their usual spelling, and each is a batch of
 * its own for the consumers. `results` may be NULL. */
static void run_input(const uint8_t *data, size_t size, bool plain,
                      struct buffer *results)
{
    struct run run = {.writer = {.at = data, .end = data + size}};
    struct writer *w = &run.writer;
    const unsigned options = draw(w);
    struct variant *variant = &variants[options % 2][plain];

    sealed_restore(&variant->image);
    variant->app = variant->saved_app;
    variant->app.log.out = open_memstream(&run.log, &run.log_size);
    run.app = &variant->app;
    run.host = variant->host;
    if (options / 2 % 2 == 1 && !plain)
        host_live_enable(run.host);
    for (int batch = 1; w->at < w->end && run.count < EVENTS_MAX; batch++) {
        const int first = run.count;
        const struct draft *last;

        do
            last = draw_event(&run, plain);
        while (w->at < w->end && run.count < EVENTS_MAX &&
               (!last->ends_batch || batch == BATCHES_MAX));
        send_batch(&run, first);
        settle(&run);
        if (last->waits && w->at < w->end && run.count < EVENTS_MAX)
            pass_delays(&run);
    }
    pass_delays(&run);
    close_host(&run);
    oracle_check();
    if (results != NULL)
        (void)oracle_run("SELECT * FROM results", NULL, 0, results);
    arena_free(&w->arena);
    buffer_free(&w->out);
}

static void compare(const char *drawn, const char *plain)
{
    size_t line = 0, at = 0;

    for (; drawn[at] == plain[at] && drawn[at] != '\0'; at++)
        if (drawn[at] == '\n')
            line = at + 1;
    if (drawn[at] != plain[at])
        fault("plain single events have other results:\n%.*s\n%.*s",
              (int)strcspn(drawn + line, "\n"), drawn + line,
              (int)strcspn(plain + line, "\n"), plain + line);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buffer drawn = BUFFER_EMPTY, plain = BUFFER_EMPTY;
    unsigned sum = 0;

    if (size == 0)
        return 0;
    for (size_t i = 0; i < size; i++)
        sum += data[i];
    if (sum % COMPARED != 0 && !verbose) {
        run_input(data, size, false, NULL);
        return 0;
    }
    run_input(data, size, false, &drawn);
    run_input(data, size, true, &plain);
    compare(buffer_text(&drawn).data, buffer_text(&plain).data);
    buffer_free(&drawn);
    buffer_free(&plain);
    return 0;
}

static void open_variant(struct variant *variant, bool strict, int batch)
{
    static const struct sender_function destination = {.send = receive,
                                                       .immediate = true};
    static const sig_atomic_t stop;
    const struct settings_source source = {.config_path = APP_DIR
                                           "/moontide.conf.lua",
                                           .database = "sqlite::memory:"};
    const unsigned needs = APPLICATION_SCRIPTS | APPLICATION_DATABASE |
                           APPLICATION_TABLES;
    const struct host_options options = {.wait = pass_time};
    struct settings *settings = &variant->settings;
    struct start start = {.stop = &stop};
    struct run run = {.app = &variant->app};
    struct diag diag;

    must(settings_load(&source, settings, &diag), &diag);
    settings->features = features_all;
    settings->inputs.strict = strict;
    settings->batch = batch;
    sealed_begin(&variant->image);
    must(application_load(settings, needs, TEXT_NONE, run.app, &diag), &diag);
    run.app->log.out = NULL;
    run.app->stand_in = &destination;
    must(application_reach(run.app, needs, &diag), &diag);
    must(start_host(&start, run.app, &options, &run.host, &diag), &diag);
    oracle_install();
    settle(&run);
    host_wakeup_close(run.host); /* a descriptor cannot be restored */
    sealed_save();
    variant->saved_app = variant->app;
    variant->host = run.host;
}

/* The entropic schedule and a search for leaks after each input would take half
 * of the time; leaks are still reported at the exit. With counters, every
 * second input would join the corpus. The caller's own flags take precedence.
 */
static void add_default_flags(int *argc, char ***argv)
{
    static char flags[][16] = {"-entropic=0", "-use_counters=0",
                               "-detect_leaks=0", "-len_control=0",
                               "-max_len=512"};
    static char **all;
    int count = 1;

    all = mem_alloc((*argc + COUNT(flags) + 1) * sizeof(*all));
    all[0] = (*argv)[0];
    for (size_t i = 0; i < COUNT(flags); i++)
        all[count++] = flags[i];
    for (int i = 1; i < *argc; i++)
        all[count++] = (*argv)[i];
    *argc = count;
    *argv = all;
}

int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    add_default_flags(argc, argv);
    verbose = getenv("FUZZ_VERBOSE") != NULL;
    pool_load();
    for (int strict = 0; strict <= 1; strict++) {
        open_variant(&variants[strict][0], strict, strict ? 5 : EVENTS_MAX);
        open_variant(&variants[strict][1], strict, 1);
    }
    return 0;
}
