/*
 * Script queue -- maintains SCRIPT_VERSIONS (app/deploy/facts/script_record.h).
 * The loop queues each version that the host accepts or refuses, and the
 * maintenance thread writes it.
 */
#ifndef HOST_RUN_SUPERVISOR_SCRIPT_QUEUE_H
#define HOST_RUN_SUPERVISOR_SCRIPT_QUEUE_H

#include "app/deploy/facts/script_record.h"

#include <pthread.h>

struct script_queue {
    pthread_mutex_t mutex;
    /* under the mutex: records to write, in order */
    struct script_record *items;
    size_t count;
    /* used only by the maintenance thread */
    struct uuid host; /* id of this run of the host */
    bool live;        /* a live version has been recorded */
    int64_t seen_at;  /* monotonic time at which the live version's row was last
                         refreshed */
};

void script_queue_open(struct script_queue *queue);
void script_queue_close(struct script_queue *queue);

/**
 * Queues a record and takes ownership of its buffers. For the loop's thread.
 */
void script_queue_add(struct script_queue *queue, struct script_record *record);

/** Whether a record is queued. Safe on any thread. */
bool script_queue_waits(struct script_queue *queue);
/**
 * Writes the queued records and refreshes the row of the live version. For the
 * maintenance thread.
 */
enum status script_queue_step(struct script_queue *queue,
                              struct application *app,
                              struct diag *diag) MUST_CHECK;
/** Records that the host has stopped. */
enum status script_queue_end(struct script_queue *queue,
                             struct application *app,
                             struct diag *diag) MUST_CHECK;

#endif
