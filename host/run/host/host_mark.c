#include "base/memory.h"
#include "engine/core/attempt_slot.h"
#include "engine/step/fire_schedule.h"
#include "run/host/host_deadlines.h"
#include "run/host/host_parts.h"
#include "store/topic/mark_follow.h"

/* Maximum age of a cached mark while some consumers have a backlog and other
 * consumers wait for new messages. */
#define MARK_PAUSE_US (CLOCK_SECOND / 50)

static struct host_topic *add_topic(struct host *host, const char *name)
{
    struct host_topic *topic = mem_alloc(sizeof(*topic));

    topic->name = mem_copy_text(name, strlen(name));
    topic->watch.topic = topic->name;
    topic->table = host_table_new(name);
    topic->watch.detector = (struct mark_detector){
        .may_repair = host->app->settings->schema_create,
        .owner = host->env.instance,
        .lease_us = host->app->settings->lease_heartbeat_us,
    };
    host->topics = mem_grow(host->topics, host->ntopics + 1,
                            sizeof(struct host_topic *));
    host->topics[host->ntopics++] = topic;
    return topic;
}

void host_topics_init(struct host *host)
{
    (void)add_topic(host, TOPIC_EVENT_STORE);
    (void)add_topic(host, TOPIC_EVENT_CAPTURE);
}

void host_topics_free(struct host *host)
{
    for (size_t i = 0; i < host->ntopics; i++) {
        host_table_free(host->topics[i]->table);
        mem_free(host->topics[i]->name);
        mem_free(host->topics[i]);
    }
    mem_free(host->topics);
}

void host_topics_forget(struct host *host)
{
    for (size_t i = 0; i < host->ntopics; i++) {
        struct host_topic *topic = host->topics[i];

        if (topic->table != NULL) {
            host_table_forget(topic->table);
            continue;
        }
        mark_watch_forget(&topic->watch);
        topic->marked_at = topic->served = 0;
    }
}

enum status host_read_marks(struct host *host, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < host->ntopics; i++)
        if (host->topics[i]->table == NULL)
            status = high_water_mark_read(host->app->db, host->topics[i]->name,
                                          &host->topics[i]->watch.mark, diag);
    return status;
}

struct host_topic *host_topic_of(struct host *host, const char *source)
{
    const char *name = high_water_mark_of(host->app->db, source);

    for (size_t i = 0; i < host->ntopics; i++) {
        if (strcmp(host->topics[i]->name, name) == 0)
            return host->topics[i];
    }
    return add_topic(host, name);
}

bool host_marks_are_behind(const struct host *host)
{
    for (size_t i = 0; i < host->ntopics; i++) {
        const struct high_water_mark *mark = &host->topics[i]->watch.mark;

        if (mark->mark < mark->end)
            return true;
    }
    return false;
}

bool host_marks_are_left(const struct host *host)
{
    for (size_t i = 0; i < host->ntopics; i++) {
        const struct mark_watch *watch = &host->topics[i]->watch;

        if (watch->detector.left && watch->mark.end > watch->mark.mark)
            return true;
    }
    return false;
}

void host_log_blocked_now(struct host *host)
{
    for (size_t i = 0; i < host->ntopics; i++) {
        const struct mark_watch *watch = &host->topics[i]->watch;

        if (watch->detector.blocked[0] != '\0' && watch->blocked_logged == 0)
            log_write(&host->app->log, LOG_WARN,
                      &(struct log_about){.topic = watch->topic}, "%s",
                      watch->detector.blocked);
    }
}

void host_marks_moved(struct host *host, unsigned marks)
{
    for (size_t i = 0; i < host->ntopics; i++)
        host->topics[i]->announced |= (marks & 1U << high_water_mark_kind_of(
                                                   host->topics[i]->name)) != 0;
}

/* Whether the supervisor would have reported a move of the mark. */
static bool is_unchanged(struct host *host, const struct host_topic *topic)
{
    const bool can_wait = clock_monotonic() - topic->marked_at <
                              host->app->settings->poll_max_us ||
                          host_hurry_now(host);

    return can_wait && host->options.supervised && !topic->announced &&
           high_water_mark_kind_of(topic->name) != HIGH_WATER_MARK_KINDS;
}

/* A full poll also checks the sequence, so one still follows each refresh. */
static bool was_carried(const struct host *host, const struct host_topic *topic)
{
    return topic == host->topics[0] && host->carried.mark_rests &&
           host_carried_is_current(host) && !topic->announced &&
           topic->marked_at >= host->refreshed_at;
}

/*
 * Whether the poll of a mark can be postponed. While a consumer has a backlog
 * below the known mark, a newer mark is rarely worth a round trip. A mark that
 * only other programs wait for is advanced during the periodic refresh, because
 * each separate query stalls the batch pipeline.
 */
static bool mark_can_wait(const struct host *host,
                          const struct host_topic *topic)
{
    int64_t age = clock_monotonic() - topic->marked_at;
    bool fresh = topic->marked_at >= host->refreshed_at;
    bool some = false, each = true, read = false;

    if (clock_monotonic() < host->poll_at)
        return true;
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct consumer *c = &host->consumers[i].declared.consumer;
        bool behind = consumer_is_behind(c, topic->watch.mark.mark) ||
                      fire_left(c) <= 0;

        if (host->consumers[i].topic != topic)
            continue;
        read = true;
        some |= behind;
        each &= behind || c->row.state != CONSUMER_RUNNING;
    }
    if (topic->announced && read && !each)
        return false;
    if (!read && topic != host->topics[0])
        return topic->marked_at != 0 && fresh;
    return host->worked && some && (each ? fresh : age < MARK_PAUSE_US);
}

static enum status poll_mark(struct host *host, struct host_topic *topic,
                             struct diag *diag)
{
    const bool announced = topic->announced;
    int64_t began;
    enum status status = host_deadlines_clock(host, &began, diag);

    if (status == STATUS_OK)
        status = host_deadlines_check_locks(host, topic, diag);
    if (status != STATUS_OK)
        return status;
    topic->announced = false;
    if (!host->options.supervised)
        status = mark_watch_poll(&topic->watch, host->app, diag);
    else if (host_deadlines_need_mark(host, topic))
        status = high_water_mark_advance(host->app->db, topic->watch.topic,
                                         &topic->watch.mark, diag);
    else if (announced)
        status = host_live_read_mark(host, topic, diag);
    else
        status = high_water_mark_read(host->app->db, topic->watch.topic,
                                      &topic->watch.mark, diag);
    host->marked_at = topic->marked_at = clock_monotonic();
    if (status == STATUS_OK)
        host_deadlines_end_read(host, topic, began);
    return status;
}

/* On a server without notifications, the other workers would find the new
 * messages only after the supervisor's next poll. */
static void report_write(const struct host *host, bool moved)
{
    if (host->options.wrote != NULL && host->app->settings->notify &&
        (db_abilities(host->app->db) & (DB_CAN_NOTIFY | DB_CAN_MANY_HOSTS)) ==
            DB_CAN_MANY_HOSTS)
        host->options.wrote(moved ? 1U << HIGH_WATER_MARK_EVENTS : 0);
}

enum status host_advance_marks(struct host *host, struct diag *diag)
{
    const struct high_water_mark *events = &host->topics[0]->watch.mark;
    const int64_t before = events->mark;
    bool wrote;
    const bool appended = mark_follow_take(&host->env.topics, &wrote);
    enum status status = STATUS_OK;

    if (appended)
        host_marks_moved(host, 1U << HIGH_WATER_MARK_EVENTS);
    host->marks_wait = false;
    for (size_t i = 0; i < host->ntopics && status == STATUS_OK; i++) {
        struct host_topic *topic = host->topics[i];
        int64_t previous = topic->watch.mark.mark;
        bool needed;

        if (topic->table != NULL) {
            status = host_table_refresh(host, topic, diag);
            continue;
        }
        needed = host_deadlines_need_end(host, topic);
        if (!needed && mark_can_wait(host, topic)) {
            host->marks_wait |= host->worked;
            continue;
        }
        if (!needed &&
            (was_carried(host, topic) || is_unchanged(host, topic))) {
            host->marked_at = clock_monotonic();
            continue;
        }
        status = poll_mark(host, topic, diag);
        /* A mark that moves back reveals a failover, even if a proxy has kept
         * the connection open. */
        if (status == STATUS_OK && topic->watch.mark.mark < previous) {
            (void)diag_set(diag, STATUS_LOST,
                           "the high-water mark of topic %s moved back, as "
                           "after a failover; reloading the checkpoints",
                           topic->name);
            status = db_lose(host->app->db, diag);
        }
        if (status == STATUS_OK && appended && topic == host->topics[0])
            status = mark_follow_counter(host->app->db, &topic->watch.mark,
                                         diag);
    }
    if (wrote)
        report_write(host, appended && events->mark > before);
    if (!host->options.supervised)
        wal_growth_watch_poll(&host->wal_growth, host->app);
    return status;
}
