#include "run/host/host_live.h"

#include "base/sizes.h"
#include "engine/core/poll.h"
#include "engine/step/shared.h"
#include "run/host/host_parts.h"
#include "store/topic/filter_union.h"

/* For this duration after a consumer that has caught up gets a message,
 * projections with a backlog keep their batches short. */
#define LIVE_TRAFFIC_US (2 * CLOCK_SECOND)

/* The consumers of one topic: `first` and those after it with the same topic.
 */
struct readers {
    struct host *host;
    struct host_consumer *first;
    int64_t after; /* the mark of the previous round */
    struct shared shared;
};

static const struct consumer *consumer_of(const struct host_consumer *hosted)
{
    return &hosted->declared.consumer;
}

static bool follows(const struct host_consumer *hosted, int64_t position)
{
    return hosted->started && !hosted->stalled && !hosted->reload &&
           !hosted->held && consumer_follows(consumer_of(hosted), position);
}

static bool may_join(const struct host_consumer *hosted)
{
    return !hosted->unswitched && host_shadow_is_idle(hosted);
}

/* Returns the next reader after `hosted` (the first reader if `hosted` is NULL)
 * that has applied everything up to the previous round's mark. Returns NULL at
 * the end. */
static struct host_consumer *next_follower(const struct readers *readers,
                                           struct host_consumer *hosted)
{
    const struct host *host = readers->host;

    for (hosted = hosted != NULL ? hosted + 1 : readers->first;
         hosted < host->consumers + host->nconsumers; hosted++)
        if (consumer_of(hosted)->topic == consumer_of(readers->first)->topic &&
            follows(hosted, readers->after))
            return hosted;
    return NULL;
}

static bool has_work(const struct readers *readers)
{
    for (struct host_consumer *f = next_follower(readers, NULL); f != NULL;
         f = next_follower(readers, f))
        if (readers->shared.mark->mark > readers->after ||
            shared_wants_save(&readers->shared, &f->declared.consumer))
            return true;
    return false;
}

static struct filter_union unite_filters(const struct readers *readers)
{
    struct filter_union sum = {.count = 0};

    for (struct host_consumer *f = next_follower(readers, NULL); f != NULL;
         f = next_follower(readers, f)) {
        const struct event_filter filter = poll_filter(consumer_of(f));

        filter_union_add(&sum, &filter);
    }
    return sum;
}

static struct event_range tail_range(int64_t after, int64_t upto)
{
    return (struct event_range){
        .after = after,
        .upto = upto,
        .limit = SIZE(LIVE_TAIL_POSITIONS),
        .byte_limit = SIZE(LIVE_TAIL_BYTES),
    };
}

static bool is_disconnected(enum status status)
{
    return status == STATUS_LOST || status == STATUS_UNAVAILABLE;
}

/* If the read fails, each consumer reads for itself and reports the error. */
static enum status read_tail(const struct readers *readers, bool *any,
                             struct diag *diag)
{
    struct host *host = readers->host;
    const struct event_range range = tail_range(readers->after,
                                                readers->shared.mark->mark);
    struct filter_union sum = unite_filters(readers);
    const struct event_filter filter = filter_union_get(&sum);
    enum status status = STATUS_OK;

    if (sum.count > 0 && range.upto > range.after)
        status = page_cache_load(&host->pages,
                                 consumer_of(readers->first)->topic,
                                 host->app->db, &filter, &range, any, diag);
    filter_union_free(&sum);
    return is_disconnected(status) ? status : STATUS_OK;
}

/* Leaves *mark unchanged if no reader has caught up. */
static enum status read_mark_and_tail(const struct readers *readers,
                                      struct high_water_mark *mark,
                                      struct diag *diag)
{
    struct host *host = readers->host;
    const struct event_range range = tail_range(
        readers->after, readers->after + SIZE(LIVE_TAIL_POSITIONS));
    struct filter_union sum = unite_filters(readers);
    const struct event_filter filter = filter_union_get(&sum);
    enum status status = STATUS_OK;

    if (sum.count > 0)
        status = page_cache_load_with_mark(
            &host->pages, consumer_of(readers->first)->topic, host->app->db,
            &filter, &range, mark, diag);
    filter_union_free(&sum);
    return status;
}

enum status host_live_read_mark(struct host *host, struct host_topic *topic,
                                struct diag *diag)
{
    struct readers readers = {.host = host, .after = topic->served};
    struct high_water_mark mark = {.end = -1};
    enum status status = STATUS_OK;

    for (size_t i = 0; readers.first == NULL && i < host->nconsumers; i++)
        if (host->consumers[i].topic == topic)
            readers.first = &host->consumers[i];
    if (host->env.live && readers.first != NULL && !topic->leaped)
        status = read_mark_and_tail(&readers, &mark, diag);
    if (!is_disconnected(status) && (status != STATUS_OK || mark.end < 0))
        status = high_water_mark_read(host->app->db, topic->name, &mark, diag);
    if (status != STATUS_OK)
        return status;
    topic->leaped = mark.end - topic->served > SIZE(LIVE_TAIL_POSITIONS);
    topic->watch.mark = mark;
    return STATUS_OK;
}

static enum status run_shared(struct host *host, struct shared *shared,
                              bool *worked, struct diag *diag)
{
    bool applied = false;
    const enum status status = shared_run(shared, &applied, diag);

    host->live.shared += applied;
    *worked |= applied;
    return status;
}

static enum status serve(struct readers *readers, bool *worked,
                         struct diag *diag)
{
    struct host *host = readers->host;
    bool any = false, undone;
    enum status status;

    if (readers->shared.mark->mark - readers->after >
            SIZE(LIVE_TAIL_POSITIONS) ||
        !has_work(readers))
        return STATUS_OK;
    /* A member needs checkpoints that are known to be committed. */
    status = pending_commit_wait(&host->pending_commit, &undone, diag);
    *worked |= undone;
    if (status == STATUS_OK)
        status = read_tail(readers, &any, diag);
    if (status != STATUS_OK)
        return status;
    if (any)
        host->live.followed_at = clock_monotonic();
    for (struct host_consumer *f = next_follower(readers, NULL); f != NULL;
         f = next_follower(readers, f))
        if (may_join(f))
            shared_offer(&readers->shared, &f->declared.consumer);
    return run_shared(host, &readers->shared, worked, diag);
}

static bool is_first_reader(const struct host *host, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (consumer_of(&host->consumers[i])->topic ==
            consumer_of(&host->consumers[index])->topic)
            return false;
    return true;
}

void host_live_enable(struct host *host)
{
    host->env.live = true;
}

struct host_live_counts host_live_counts(const struct host *host)
{
    return (struct host_live_counts){host->live.shared,
                                     host->pending_commit.sent,
                                     (int64_t)host->cached_bytes};
}

enum status host_live_step(struct host *host, bool *worked, struct diag *diag)
{
    int64_t silence = clock_monotonic() - host->live.followed_at;
    enum status status = STATUS_OK;

    if (!host->env.live)
        return STATUS_OK;
    host->env.live_traffic = silence < LIVE_TRAFFIC_US;
    host->live.busy = silence < CONSUMER_BUSY_US;
    for (size_t i = 0; status == STATUS_OK && i < host->nconsumers; i++) {
        struct host_topic *topic = host->consumers[i].topic;
        struct readers readers = {
            .host = host,
            .first = &host->consumers[i],
            .after = topic->served,
            .shared = {.mark = &topic->watch.mark,
                       .busy = host->live.busy,
                       .quiet = !host->live.busy &&
                                topic->watch.mark.mark == topic->served},
        };

        if (topic->table == NULL && is_first_reader(host, i))
            status = serve(&readers, worked, diag);
    }
    for (size_t i = 0; i < host->ntopics; i++)
        host->topics[i]->served = host->topics[i]->watch.mark.mark;
    return status;
}
