#include "base/log_queue.h"

#include "base/descriptor.h"
#include "base/memory.h"

#include <poll.h>
#include <pthread.h>
#include <stdlib.h>

/* Maximum duration that a caller waits for its entry to be written. */
#define WAIT_US (CLOCK_SECOND / 20)
/* At exit, give up after this long without progress. */
#define STALLED_US (CLOCK_SECOND / 4)
#define DRAIN_US   CLOCK_SECOND

struct log_queue {
    int fd;
    enum log_format format;

    pthread_mutex_t mutex; /* guards the fields below */
    pthread_cond_t added, emptied;
    struct buffer entries; /* each is a size_t and that many bytes */
    /* Bytes not yet written, including those that the thread has taken. */
    size_t unwritten;
    /* The reader is slow, so callers do not wait. Cleared once the queue is
     * empty. */
    bool backlog;
    int64_t dropped;
    int64_t progress_at; /* monotonic time of the last progress */
};

static void add(struct log_queue *queue, struct text entry)
{
    if (queue->unwritten == 0)
        queue->progress_at = clock_monotonic();
    buffer_append(&queue->entries, &entry.len, sizeof(entry.len));
    buffer_append_text(&queue->entries, entry);
    queue->unwritten += sizeof(entry.len) + entry.len;
    pthread_cond_signal(&queue->added);
}

static void report_dropped(struct log_queue *queue)
{
    char line[256] = "";
    const struct log log = {.out = fmemopen(line, sizeof(line) - 1, "w"),
                            .format = queue->format};

    if (log.out == NULL)
        return;
    log_write(&log, LOG_WARN, NULL,
              "%lld log entries were dropped because standard error was not "
              "read fast enough",
              (long long)queue->dropped);
    (void)fclose(log.out);
    add(queue, text_of(line));
    queue->dropped = 0;
}

/* One write per entry, so that entries of several processes do not mix. */
static void write_entries(struct log_queue *queue, struct text entries)
{
    for (const char *at = entries.data; at < text_end(entries);) {
        struct text entry = {.data = at + sizeof(entry.len)};

        memcpy(&entry.len, at, sizeof(entry.len));
        at = entry.data + entry.len;
        pthread_mutex_unlock(&queue->mutex);
        (void)descriptor_write(queue->fd, entry);
        pthread_mutex_lock(&queue->mutex);
        queue->unwritten -= sizeof(entry.len) + entry.len;
        queue->progress_at = clock_monotonic();
        if (queue->dropped > 0 && queue->unwritten < LOG_QUEUE_MAX / 2)
            report_dropped(queue);
    }
}

static void *run(void *arg)
{
    struct log_queue *queue = arg;

    pthread_mutex_lock(&queue->mutex);
    for (;;) {
        struct buffer taken = queue->entries;

        queue->entries = BUFFER_EMPTY;
        write_entries(queue, buffer_text(&taken));
        buffer_free(&taken);
        if (queue->unwritten > 0)
            continue;
        queue->backlog = false;
        pthread_cond_broadcast(&queue->emptied);
        pthread_cond_wait(&queue->added, &queue->mutex);
    }
    return NULL;
}

static void wait_until_empty(struct log_queue *queue)
{
    int64_t at = clock_monotonic() + WAIT_US;
    const struct timespec until = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};
    int expired = 0;

    while (queue->unwritten > 0 && expired == 0)
        expired = pthread_cond_clockwait(&queue->emptied, &queue->mutex,
                                         CLOCK_MONOTONIC, &until);
}

static bool is_writable(int fd)
{
    return poll(&(struct pollfd){.fd = fd, .events = POLLOUT}, 1, 0) > 0;
}

static ssize_t on_write(void *arg, const char *data, size_t len)
{
    struct log_queue *queue = arg;

    pthread_mutex_lock(&queue->mutex);
    if (queue->dropped > 0 || queue->unwritten >= LOG_QUEUE_MAX)
        queue->dropped++;
    else
        add(queue, (struct text){data, len});
    if (!queue->backlog && is_writable(queue->fd))
        wait_until_empty(queue);
    queue->backlog = queue->unwritten > 0;
    pthread_mutex_unlock(&queue->mutex);
    return (ssize_t)len;
}

enum status log_queue_open(int fd, enum log_format format,
                           struct log_queue **queue_out, FILE **stream_out,
                           struct diag *diag)
{
    struct log_queue *queue = mem_alloc(sizeof(*queue));
    FILE *stream = fopencookie(queue, "w",
                               (cookie_io_functions_t){.write = on_write});
    sigset_t all, before;
    pthread_t thread;
    bool started;

    *queue = (struct log_queue){
        .fd = fd,
        .format = format,
        .mutex = PTHREAD_MUTEX_INITIALIZER,
        .added = PTHREAD_COND_INITIALIZER,
        .emptied = PTHREAD_COND_INITIALIZER,
    };
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    started = stream != NULL && pthread_create(&thread, NULL, run, queue) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (!started) {
        if (stream != NULL)
            (void)fclose(stream);
        mem_free(queue);
        return diag_set(diag, STATUS_FAILED,
                        "cannot start a thread for the log; check the limits "
                        "on processes and memory");
    }
    pthread_detach(thread);
    (void)setvbuf(stream, NULL, _IONBF, 0);
    *queue_out = queue;
    *stream_out = stream;
    return STATUS_OK;
}

void log_queue_drain(struct log_queue *queue, const volatile sig_atomic_t *stop)
{
    int64_t until;

    pthread_mutex_lock(&queue->mutex);
    while (queue->unwritten > 0 && stop != NULL && !*stop)
        wait_until_empty(queue);
    until = clock_monotonic() + DRAIN_US;
    while (queue->unwritten > 0 && clock_monotonic() < until &&
           (clock_monotonic() < queue->progress_at + STALLED_US ||
            is_writable(queue->fd)))
        wait_until_empty(queue);
    pthread_mutex_unlock(&queue->mutex);
}
