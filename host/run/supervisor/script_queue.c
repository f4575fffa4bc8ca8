#include "run/supervisor/script_queue.h"

#include "base/backoff.h"
#include "base/memory.h"

void script_queue_open(struct script_queue *queue)
{
    struct uuid_source fresh = {.last_ms = 0};

    *queue = (struct script_queue){.host = uuid_v7(&fresh, clock_now(NULL))};
    pthread_mutex_init(&queue->mutex, NULL);
}

void script_queue_close(struct script_queue *queue)
{
    for (size_t i = 0; i < queue->count; i++)
        script_record_free(&queue->items[i]);
    mem_free(queue->items);
    pthread_mutex_destroy(&queue->mutex);
}

void script_queue_add(struct script_queue *queue, struct script_record *record)
{
    pthread_mutex_lock(&queue->mutex);
    queue->items = mem_grow(queue->items, queue->count + 1,
                            sizeof(*queue->items));
    queue->items[queue->count++] = *record;
    pthread_mutex_unlock(&queue->mutex);
    *record = (struct script_record){.live = false};
}

bool script_queue_waits(struct script_queue *queue)
{
    bool waits;

    pthread_mutex_lock(&queue->mutex);
    waits = queue->count > 0;
    pthread_mutex_unlock(&queue->mutex);
    return waits;
}

/* Gets the oldest queued record, with borrowed buffers; false if none. */
static bool first(struct script_queue *queue, struct script_record *record)
{
    bool found;

    pthread_mutex_lock(&queue->mutex);
    found = queue->count > 0;
    if (found)
        *record = queue->items[0];
    pthread_mutex_unlock(&queue->mutex);
    return found;
}

static void drop_first(struct script_queue *queue)
{
    pthread_mutex_lock(&queue->mutex);
    script_record_free(&queue->items[0]);
    queue->count--;
    memmove(queue->items, queue->items + 1,
            queue->count * sizeof(*queue->items));
    pthread_mutex_unlock(&queue->mutex);
}

enum status script_queue_step(struct script_queue *queue,
                              struct application *app, struct diag *diag)
{
    int64_t now = clock_monotonic();
    struct script_record record;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && first(queue, &record)) {
        status = script_record_write(app, &queue->host, &record, diag);
        if (backoff_helps(status))
            return status;
        if (status != STATUS_OK)
            log_write(&app->log, LOG_WARN, NULL,
                      "the version of the scripts could not be recorded: %s",
                      diag->message);
        queue->live |= record.live && status == STATUS_OK;
        queue->seen_at = now;
        status = STATUS_OK;
        drop_first(queue);
    }
    if (queue->live && now - queue->seen_at >= running_hosts_interval(app)) {
        status = script_record_seen(app, &queue->host, false, diag);
        if (status == STATUS_OK)
            queue->seen_at = now;
    }
    return status;
}

enum status script_queue_end(struct script_queue *queue,
                             struct application *app, struct diag *diag)
{
    enum status status = script_queue_step(queue, app, diag);

    if (status == STATUS_OK && queue->live)
        status = script_record_seen(app, &queue->host, true, diag);
    return status;
}
