/* A source's connection, mark and searches for late rows. */
#include "base/backoff.h"
#include "base/hash.h"
#include "base/refusal.h"
#include "base/system.h"
#include "driver/db/url.h"
#include "store/source/source_linked.h"
#include "store/source/source_parts.h"
#include "store/source/source_store.h"
#include "store/topic/topic_external.h"

/* A source sends no notifications, so it is polled at least this often unless
 * poll.min_interval is longer. */
#define POLL_MAX_US (CLOCK_SECOND / 10)

/* A chunk that no consumer has used for this long is freed. */
#define CHUNK_KEEP_US (10 * CLOCK_SECOND)

/* How long a subcommand waits for a gap to become final. */
#define HOLDERS_WAIT_US (CLOCK_SECOND / 2)
#define SETTLE_WAIT_US  (11 * CLOCK_SECOND)
#define GAP_PAUSE_US    (CLOCK_SECOND / 50)

/* The result of a search is dropped if its owner does not take it within this
 * duration. */
#define PROBE_KEEP_US (5 * CLOCK_SECOND)

/* How long a subcommand, and a process that waits_briefly, wait for an answer.
 */
#define PATIENCE_US   (120 * CLOCK_SECOND)
#define BRIEF_WAIT_US (10 * CLOCK_SECOND)

int64_t source_patience(const struct source *source)
{
    return source->env->waits_briefly ? BRIEF_WAIT_US : PATIENCE_US;
}

enum status source_fail(const struct source *source, const struct diag *error,
                        struct diag *diag)
{
    enum status status = error->status;
    struct diag shown = *error;

    if (backoff_helps(status) && source->wake == NULL)
        status = STATUS_UNAVAILABLE;
    else if (status != STATUS_CONFIG)
        status = STATUS_REFUSED;
    db_url_mask_message(&shown);
    return diag_set(diag, status, "source '%s': %s",
                    topic_table_source(topic_name(source->topic)),
                    shown.message);
}

static enum status locate(struct source *source, struct source_place *place,
                          struct diag *error)
{
    const struct source_env *env = source->env;

    if (source->declared.text[SOURCE_NAME] == NULL)
        return diag_set(error, STATUS_CONFIG,
                        "no script declares it; `moontide check` lists the "
                        "declarations");
    arena_reset(&source->scratch);
    return env->locate(env->arg, &source->declared, &source->scratch, place,
                       error);
}

enum status source_open(struct source *source, struct diag *diag)
{
    const struct source_env *env = source->env;
    struct source_report *report = &source->report;
    struct source_feed_options options = {
        .declared = &source->declared,
        .partitions = env->partitions,
        .poll_min_us = env->poll_min_us,
        .poll_max_us = env->poll_max_us < POLL_MAX_US ? env->poll_max_us
                                                      : POLL_MAX_US,
        .wake = source->wake,
        .wake_arg = source->wake_arg,
    };
    struct source_stored stored;
    enum status status;

    if (source->wake == NULL)
        source_list_use(source->list, source);
    if (source->feed != NULL)
        return STATUS_OK;
    if (options.poll_max_us < options.poll_min_us)
        options.poll_max_us = options.poll_min_us;
    report->status = locate(source, &options.place, &report->error);
    if (report->status != STATUS_OK)
        return source_fail(source, &report->error, diag);
    status = source_store_read(env->db, env->names, topic_name(source->topic),
                               &stored, diag);
    if (status == STATUS_OK)
        status = source_store_read_notes(env->db, env->names,
                                         topic_name(source->topic),
                                         &source->notes, diag);
    if (status != STATUS_OK)
        return status;
    options.mark = stored.mark;
    options.origin = stored.origin;
    options.saw_all = source->notes.saw_all != 0;
    options.anchor = stored.anchor;
    options.anchor.lineage = source->notes.lineage;
    source->url_hash = hash_fnv1a64(text_of(options.place.url));
    source->borrows = options.place.db != NULL;
    if (source->wake != NULL && !source_has_late_rows(source) &&
        !db_url_is_embedded(options.place.url) &&
        !source_linked_accepts(options.place.url))
        options.watch = source_list_watch(source->list, &options.place);
    options.starts_idle = source->stays && options.watch != NULL &&
                          !source->borrows;
    report->status = source_feed_new(&options, &source->feed, &report->error);
    return report->status == STATUS_OK
               ? STATUS_OK
               : source_fail(source, &report->error, diag);
}

static void drop_probe(struct source *source)
{
    source_feed_drop(source->feed, source->probe);
    source->probe = NULL;
}

void source_close(struct source *source)
{
    source_cache_clear(&source->cache, source->feed);
    drop_probe(source);
    source_feed_free(source->feed);
    source->feed = NULL;
    source->report = (struct source_report){.began = 0};
    source->unanswered_at = 0;
    arena_free(&source->scratch);
    buffer_free(&source->probe_owner);
}

static void take_report(struct source *source)
{
    const int64_t restored_at = source->report.state.restored_at;
    const int64_t archives = source->report.state.archives_version;

    source_feed_report(source->feed, &source->report);
    if (source->report.state.restored_at != restored_at ||
        source->report.state.archives_version != archives)
        source_cache_clear(&source->cache, source->feed);
}

/* A database that was added to a running host may have its URL corrected. */
static void follow_url(struct source *source)
{
    struct source_place place = {.url = NULL};
    struct diag ignored;

    source->located_at = source->report.began;
    if (source->report.status != STATUS_OK &&
        locate(source, &place, &ignored) == STATUS_OK &&
        hash_fnv1a64(text_of(place.url)) != source->url_hash)
        source_close(source);
}

enum status source_poll(struct source *source, int64_t wait_us,
                        struct source_state *state, struct diag *diag)
{
    const int64_t asked = clock_monotonic();
    struct source_report *report = &source->report;
    enum status status;

    if (source->wake == NULL)
        follow_url(source);
    status = source_open(source, diag);
    if (status != STATUS_OK)
        return status;
    take_report(source);
    if (source->env->waits_briefly && report->began < source->unanswered_at)
        wait_us = 0;
    source_feed_poll(source->feed, 0, wait_us);
    take_report(source);
    if (wait_us > 0 && report->began < asked)
        source->unanswered_at = asked;
    if (source->wake == NULL)
        source_cache_clear(&source->cache, source->feed);
    if (report->status == STATUS_OK && report->began < asked)
        report->status = diag_set(&report->error, STATUS_UNAVAILABLE,
                                  "its database does not answer");
    *state = report->state;
    return report->status == STATUS_OK
               ? STATUS_OK
               : source_fail(source, &report->error, diag);
}

/* A host starts a source's consumers only after the source's first poll, so a
 * host need not wait here. */
enum status source_mark(void *self, bool waits, struct high_water_mark *mark,
                        struct diag *diag)
{
    struct source *source = self;
    struct source_state state = source->report.state;
    const int64_t began = clock_monotonic();
    const bool first = source->report.began == 0;
    enum status status = STATUS_OK;

    while (source->wake == NULL || source->report.began == 0) {
        status = source_poll(source, source_patience(source), &state, diag);
        if (status != STATUS_OK || !waits || !first || state.complete ||
            clock_monotonic() - began >
                (state.settles ? SETTLE_WAIT_US : HOLDERS_WAIT_US))
            break;
        system_sleep(GAP_PAUSE_US);
    }
    if (status == STATUS_OK && state.rule == NULL)
        return source_fail(source, &source->report.error, diag);
    *mark = state.mark;
    return status;
}

const struct source_state *source_last_state(const struct source *source)
{
    return &source->report.state;
}

bool source_has_late_rows(const struct source *source)
{
    return source->declared.text[SOURCE_MARKS] == NULL;
}

/* --- in a host ------------------------------------------------------------ */

void source_attach(struct source *source, void (*wake)(void *arg), void *arg,
                   bool stays)
{
    if (source->wake != wake || source->wake_arg != arg)
        source_close(source);
    source->wake = wake;
    source->wake_arg = arg;
    source->stays = stays;
}

bool source_is_closed(const struct source *source)
{
    return source->feed == NULL || source->borrows;
}

enum status source_take_news(struct source *source, struct source_news *news,
                             struct diag *diag)
{
    const struct source_report *report = &source->report;
    enum status status = source_open(source, diag);

    if (status != STATUS_OK && report->status == STATUS_OK)
        return status;
    if (status == STATUS_OK) {
        if (source->borrows)
            source_feed_poll(source->feed, 0, 0);
        take_report(source);
        source_cache_expire(&source->cache, source->feed,
                            clock_monotonic() - CHUNK_KEEP_US);
    }
    source->awaited = false;
    news->state = report->state;
    news->polled_at = report->began;
    news->status = report->status == STATUS_OK
                       ? STATUS_OK
                       : source_fail(source, &report->error, &news->error);
    if (source->located_at != report->began)
        follow_url(source);
    return STATUS_OK;
}

void source_start(struct source *source, int64_t wait_us)
{
    if (source->feed != NULL)
        source_feed_start(source->feed, wait_us);
}

void source_ask(struct source *source, int64_t checkpoint)
{
    if (source->feed != NULL)
        source_feed_poll(source->feed, checkpoint, 0);
}

void source_await_unlocked(struct source *source, int64_t since)
{
    if (source->feed != NULL)
        source_feed_await_unlocked(source->feed, since);
}

bool source_is_awaited(const struct source *source)
{
    return source->awaited;
}

static bool has_probe(const struct source *source, const char *owner)
{
    return source->probe != NULL &&
           strcmp(source->probe_owner.data, owner) == 0;
}

bool source_probe_start(struct source *source, const char *owner,
                        const struct event_hole *holes, size_t count)
{
    const struct source_request request = {.holes = holes, .nholes = count};
    const int64_t now = clock_monotonic();

    if (source->feed == NULL)
        return false;
    if (source->probe != NULL && !has_probe(source, owner)) {
        if (!source_feed_wait(source->feed, source->probe, 0))
            source->probed_at = now;
        if (now - source->probed_at < PROBE_KEEP_US)
            return false;
    }
    drop_probe(source);
    buffer_clear(&source->probe_owner);
    buffer_append_string(&source->probe_owner, owner);
    source->probed_at = now;
    source->probe = source_cache_job(&request);
    source_feed_submit(source->feed, source->probe);
    return true;
}

enum source_probe source_probe_take(struct source *source, const char *owner,
                                    struct arena *arena, int64_t **positions,
                                    size_t *count)
{
    const struct source_job *job = source->probe;
    bool good;

    if (!has_probe(source, owner))
        return SOURCE_PROBE_NONE;
    if (!source_feed_wait(source->feed, job, 0))
        return SOURCE_PROBE_RUNS;
    good = job->status == STATUS_OK;
    *count = job->chunk.count;
    *positions = arena_alloc(arena, *count * sizeof(**positions) + 1);
    for (size_t i = 0; i < *count; i++)
        (*positions)[i] = job->chunk.entries[i].message.position;
    drop_probe(source);
    return good ? SOURCE_PROBE_DONE : SOURCE_PROBE_NONE;
}

bool source_is_event_store(const struct topic *topic)
{
    const struct source *source = topic_external_self(topic);

    return source != NULL && source_archives_are_possible(&source->declared);
}

enum status source_refuse_archived(const struct topic *topic, const char *name,
                                   const char *action, struct diag *diag)
{
    const struct source *source = topic_external_self(topic);
    const char *files = source->report.state.archives;

    diag_set(diag, STATUS_REFUSED,
             "'%s' cannot %s, because the store of '%s' has deleted events "
             "that are archived in %s; restore them there with `moontide "
             "archive --restore FILE`",
             name, action, topic_name(topic),
             files[0] != '\0' ? files : "the files that its status lists");
    return refusal_set(diag, REFUSAL_ARCHIVED);
}
