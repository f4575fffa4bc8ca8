#include "run/host/host_tables.h"

#include "base/memory.h"
#include "engine/batch/transaction.h"
#include "engine/operate/table_readers.h"
#include "engine/step/checkpoint_cache.h"
#include "run/host/host_deadlines.h"
#include "run/host/host_parts.h"
#include "store/source/source.h"
#include "store/source/source_store.h"

/* How long a starting host waits for a source's first answer before it runs
 * without that source. */
#define FIRST_NEWS_US CLOCK_SECOND

/* Interval between saves of a mark whose anchor has not moved. The stored mark
 * may be outdated, because it only speeds up a start. */
#define SAVE_PAUSE_US (5 * CLOCK_SECOND)

/* A run until idle waits this long for the open transactions that hold back the
 * mark. */
#define HOLDERS_WAIT_US CLOCK_SECOND

struct host_table {
    struct source *source; /* NULL until the first refresh */
    struct source_news news;
    struct source_stored saved;
    int64_t saved_at;    /* monotonic */
    int64_t restored_at; /* the latest restore whose consumers were halted */
    int64_t asked_at;    /* monotonic time of host_tables_ask */
    int64_t goal; /* the source's end at the first poll after `asked_at`; -1 if
                     unknown */
    /* The monotonic time, or 0, and the deadline_clock at which a due deadline
     * began to wait for a poll. */
    int64_t end_asked_at, end_time;
    bool lock_logged;
    struct source_notes noted;
    int64_t noted_at; /* monotonic */
    bool logged[SOURCE_FINDINGS];
};

struct host_table *host_table_new(const char *topic)
{
    return topic_table_source(topic) != NULL
               ? mem_alloc(sizeof(struct host_table))
               : NULL;
}

void host_table_free(struct host_table *table)
{
    if (table != NULL && table->source != NULL)
        source_attach(table->source, NULL, NULL, false);
    mem_free(table);
}

void host_table_forget(struct host_table *table)
{
    table->saved = (struct source_stored){.mark = 0};
    table->noted = (struct source_notes){.lineage = 0};
}

/* --- marks ---------------------------------------------------------------- */

static bool is_read(const struct host *host, const struct host_topic *topic)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            return true;
    return false;
}

static struct operate_env operate_env_of(const struct host *host)
{
    return (struct operate_env){.db = host->app->db,
                                .names = host->env.names,
                                .clock = &host->app->clock};
}

/* Call it before `save`, which overwrites the evidence of the restore. */
static enum status halt_readers(struct host *host, struct host_topic *topic,
                                struct diag *diag)
{
    struct host_table *t = topic->table;
    const struct operate_env env = operate_env_of(host);
    enum status status;

    if (t->news.state.restored_at <= t->restored_at)
        return STATUS_OK;
    status = table_readers_halt(&env, topic->name, &host->app->log, diag);
    if (status != STATUS_OK)
        return status;
    t->restored_at = t->news.state.restored_at;
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic && host->consumers[i].started)
            host->consumers[i].reload = true;
    return STATUS_OK;
}

/* A new start or anchor is saved before any consumer sees it. `resume --accept`
 * reads the start, and a restore to a position between the anchor and a
 * checkpoint would go unnoticed. */
static enum status save(struct host *host, struct host_topic *topic,
                        struct diag *diag)
{
    struct host_table *t = topic->table;
    const struct source_state *state = &t->news.state;
    const struct source_stored now = {state->mark.mark, state->mark.start,
                                      state->origin, state->anchor};
    enum status status;

    if (now.start == t->saved.start && now.origin == t->saved.origin &&
        memcmp(&now.anchor, &t->saved.anchor, sizeof(now.anchor)) == 0 &&
        (now.mark == t->saved.mark ||
         (now.mark > t->saved.mark &&
          clock_monotonic() - t->saved_at < SAVE_PAUSE_US)))
        return STATUS_OK;
    status = source_store_write(host->app->db, host->env.names, topic->name,
                                &now, diag);
    if (status == STATUS_OK) {
        t->saved = now;
        t->saved_at = clock_monotonic();
    }
    return status;
}

static enum status save_notes(struct host *host, struct host_topic *topic,
                              struct diag *diag)
{
    struct host_table *t = topic->table;
    const struct source_notes now = {t->news.state.anchor.lineage,
                                     t->news.state.saw_all,
                                     t->news.state.doubts};
    bool due = now.lineage != t->noted.lineage ||
               now.saw_all != t->noted.saw_all;
    enum status status;

    /* One row is enough for a warning. */
    for (enum source_doubt i = 0; i < SOURCE_DOUBTS; i++) {
        if (now.doubts.at[i] == t->noted.doubts.at[i])
            continue;
        if (t->noted.doubts.at[i] == 0)
            log_write(&host->app->log, LOG_WARN,
                      &(struct log_about){.topic = topic->name},
                      SOURCE_DOUBT_FORMAT, (long long)now.doubts.at[i],
                      source_doubt_texts[i]);
        due |= t->noted.doubts.at[i] == 0 ||
               clock_monotonic() - t->noted_at >= SAVE_PAUSE_US;
    }
    if (!due)
        return STATUS_OK;
    status = source_store_write_notes(host->app->db, host->env.names,
                                      topic->name, &now, diag);
    if (status == STATUS_OK) {
        t->noted = now;
        t->noted_at = clock_monotonic();
    }
    return status;
}

/* Retries the source's stalled consumers in the next round. */
static void end_stalls(struct host *host, const struct host_topic *topic)
{
    host->refreshed_at = 0;
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            host->consumers[i].stalled_until = 0;
    host_wakeup_send(host);
}

static void publish(struct host *host, struct host_topic *topic)
{
    struct host_table *t = topic->table;
    const struct source_state *state = &t->news.state;

    topic->watch.mark = state->mark;
    memcpy(topic->watch.detector.blocked, state->blocked,
           sizeof(state->blocked));
    mark_watch_log(&topic->watch, &host->app->log);
    if (t->goal < 0 && t->news.polled_at >= t->asked_at)
        t->goal = state->mark.end;
    if (t->end_asked_at != 0 && state->unlocked_at >= t->end_asked_at) {
        t->end_asked_at = 0;
        host_deadlines_end_read(host, topic, t->end_time);
    }
    if (t->end_asked_at == 0 || state->locked[0] != '\0')
        append_lock_log(
            &host->app->log, &(struct log_about){.topic = topic->name},
            t->end_asked_at != 0 ? state->locked : NULL, &t->lock_logged);
    for (int i = 0; i < SOURCE_FINDINGS; i++) {
        const char *finding = state->findings.text[i];

        if (finding[0] != '\0' && !t->logged[i])
            log_write(&host->app->log, LOG_WARN,
                      &(struct log_about){.topic = topic->name}, "%s", finding);
        t->logged[i] = finding[0] != '\0';
    }
}

/* An idle source's own polls may repeat an earlier answer, so this asks for
 * one. A table without an index is always read, and keeps its rest between
 * polls. */
static enum status ask_for_end(struct host *host, struct host_topic *topic,
                               struct diag *diag)
{
    struct host_table *t = topic->table;
    enum status status;

    if (t->end_asked_at != 0) /* a reopened source has forgotten it */
        source_await_unlocked(t->source, t->end_asked_at);
    if (!host_deadlines_need_end(host, topic))
        return STATUS_OK;
    host_deadlines_end_asked(host, topic);
    if (t->end_asked_at != 0)
        return STATUS_OK;
    status = host_deadlines_clock(host, &t->end_time, diag);
    if (status != STATUS_OK)
        return status;
    t->end_asked_at = clock_monotonic();
    source_await_unlocked(t->source, t->end_asked_at);
    if (t->news.state.indexed || !host->env.live)
        source_ask(t->source, 0);
    return STATUS_OK;
}

enum status host_table_refresh(struct host *host, struct host_topic *topic,
                               struct diag *diag)
{
    struct host_table *t = topic->table;

    const bool failed = t->news.status != STATUS_OK;
    enum status status = host_wakeup_open(host, diag);

    t->source = source_of(topics_find(&host->app->topics, topic->name));
    if (status != STATUS_OK || !is_read(host, topic)) {
        source_attach(t->source, NULL, NULL, false);
        t->news.polled_at = 0;
        return status;
    }
    source_attach(t->source, host_wakeup_send, host, host->options.stays);
    status = ask_for_end(host, topic, diag);
    if (status == STATUS_OK)
        status = source_take_news(t->source, &t->news, diag);
    if (failed && t->news.status == STATUS_OK)
        end_stalls(host, topic);
    if (status != STATUS_OK || t->news.status != STATUS_OK ||
        t->news.polled_at == 0)
        return status;
    status = halt_readers(host, topic, diag);
    if (status == STATUS_OK)
        status = save(host, topic, diag);
    if (status == STATUS_OK)
        status = save_notes(host, topic, diag);
    if (status != STATUS_OK) {
        t->news.polled_at = 0;
        return status;
    }
    publish(host, topic);
    return STATUS_OK;
}

/* --- consumers ------------------------------------------------------------ */

static bool has_news(const struct host_table *t)
{
    return t->news.polled_at != 0 && t->news.status == STATUS_OK;
}

/* A consumer that starts at the end needs a mark near the end. Otherwise it
 * would handle old rows. */
static bool is_known(const struct host_table *t, const struct declaration *d)
{
    return has_news(t) && (t->news.state.complete || !d->starts_now);
}

/* A projection needs no check, because a new source halts it with
 * DECLARATION_CHANGED. */
static enum status check_renamed(struct host *host,
                                 const struct host_consumer *hosted,
                                 struct diag *diag)
{
    const struct consumer_name *name = &hosted->declared.consumer.name;
    const struct operate_env env = operate_env_of(host);

    if (strcmp(name->type, CONSUMER_TYPE_PROJECTION) == 0)
        return STATUS_OK;
    return table_readers_check_new(&env, name, hosted->topic->name,
                                   script_sources(host->app->script), diag);
}

enum status host_table_may_start(struct host *host,
                                 const struct host_consumer *hosted,
                                 bool *ready, struct diag *diag)
{
    struct host_table *t = hosted->topic->table;
    const bool opening = t != NULL && t->source == NULL &&
                         host->refreshed_at == 0;
    enum status status = STATUS_OK;

    if (t == NULL)
        return STATUS_OK;
    if (t->source == NULL || source_is_closed(t->source))
        status = host_table_refresh(host, hosted->topic, diag);
    if (status == STATUS_OK && opening) {
        source_start(t->source, FIRST_NEWS_US);
        status = host_table_refresh(host, hosted->topic, diag);
    }
    *ready &= is_known(t, hosted->declared.declaration);
    return status == STATUS_OK && *ready ? check_renamed(host, hosted, diag)
                                         : status;
}

enum status host_table_check(const struct host_consumer *hosted,
                             struct diag *diag)
{
    const struct host_table *t = hosted->topic->table;

    if (t == NULL || t->news.status == STATUS_OK)
        return STATUS_OK;
    *diag = t->news.error;
    return t->news.status;
}

bool host_table_is_absent(const struct host_consumer *hosted)
{
    return hosted->topic->table != NULL && !has_news(hosted->topic->table) &&
           declaration_is_projection(hosted->declared.declaration);
}

static int64_t highest_checkpoint(const struct consumer *c)
{
    int64_t highest = 0;

    for (int p = 0; p < c->checkpoints.reached.partitions; p++)
        if (c->checkpoints.reached.position[p] > highest)
            highest = c->checkpoints.reached.position[p];
    return highest;
}

/* The halt is stored, because the source soon grows past the checkpoint again,
 * and nothing would then reveal the skipped rows. */
static enum status halt(struct consumer *c, int64_t end, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    const int64_t checkpoint = highest_checkpoint(c);
    struct checkpoint_lock lock = {.epoch = 0};
    bool runs = false;
    enum status status = transaction_begin(c, &runs, &lock, diag);

    if (status != STATUS_OK || !runs)
        return status;
    status = registry_set_state(env->db, &c->row, CONSUMER_HALTED,
                                HALT_MISSING_HISTORY, clock_now(env->clock),
                                diag);
    status = db_end(env->db, status, diag);
    if (status != STATUS_OK)
        return status;
    log_write(env->log, LOG_ERROR,
              &(struct log_about){.consumer = c->name.name, .topic = c->source},
              "halted with MISSING_HISTORY: the checkpoint is %lld, but the "
              "source ends at position %lld: it " SOURCE_RESTORED,
              (long long)checkpoint, (long long)end);
    return checkpoint_cache_reload(c, diag);
}

enum status host_table_step(struct host_consumer *hosted, bool *steps,
                            bool *worked, struct diag *diag)
{
    struct host_table_reader *reader = &hosted->table_reader;
    struct consumer *c = &hosted->declared.consumer;
    const struct host_table *t = hosted->topic->table;
    int64_t checkpoint;

    /* A run until idle uses nothing that was read before it began. */
    *steps = t == NULL || (has_news(t) && t->goal >= 0);
    if (t == NULL || !*steps || !consumer_runs(c) || c->leases.count == 0) {
        reader->beyond_since = 0;
        return STATUS_OK;
    }
    checkpoint = highest_checkpoint(c);
    *steps = checkpoint <= t->news.state.drawn;
    if (*steps) {
        reader->beyond_since = 0;
        return late_step(c, &reader->late, worked, diag);
    }
    /* Poll the source again, because another host may have read further since
     * the last poll. */
    if (reader->beyond_since == 0) {
        reader->beyond_since = clock_monotonic();
        source_ask(t->source, checkpoint);
    }
    if (t->news.polled_at < reader->beyond_since)
        return STATUS_OK;
    reader->beyond_since = 0;
    *worked = true;
    return halt(c, t->news.state.drawn, diag);
}

/* --- running until idle --------------------------------------------------- */

void host_tables_ask(struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        struct host_consumer *hosted = &host->consumers[i];
        struct host_table *t = hosted->topic->table;

        if (t == NULL)
            continue;
        t->asked_at = clock_monotonic();
        t->goal = -1;
        hosted->table_reader.late.due_at = 0;
        if (t->source != NULL)
            source_ask(t->source, 0);
    }
}

static bool is_idle(const struct host_consumer *hosted)
{
    const struct host_table *t = hosted->topic->table;
    const struct source_state *state = &t->news.state;
    const struct consumer *c = &hosted->declared.consumer;

    /* A source error from before host_tables_ask may be outdated. */
    if (t->news.status != STATUS_OK)
        return hosted->stalled &&
               (t->news.polled_at >= t->asked_at ||
                clock_monotonic() - t->asked_at > FIRST_NEWS_US);
    if (hosted->stalled && t->goal >= 0)
        return hosted->stalled_until != 0;
    if (t->goal < 0 || (t->end_asked_at != 0 && state->locked[0] == '\0') ||
        source_is_awaited(t->source) || hosted->table_reader.beyond_since != 0)
        return false;
    if (state->mark.mark < t->goal && state->mark.mark < state->mark.end &&
        (state->settles || t->news.polled_at - t->asked_at < HOLDERS_WAIT_US))
        return false;
    return !hosted->started || !late_is_watched(c) ||
           hosted->table_reader.late.checked_at >= t->asked_at;
}

bool host_tables_are_idle(const struct host *host)
{
    for (size_t i = 0; i < host->nconsumers; i++)
        if (host->consumers[i].topic->table != NULL &&
            !is_idle(&host->consumers[i]))
            return false;
    return true;
}
