/*
 * Script duty -- the part of the supervisor's duties that keeps SCRIPT_VERSIONS
 * (app/script_record.h): the loop says what the host has taken or refused, the
 * thread with the database writes it down.
 */
#ifndef HOST_RUN_SUPERVISOR_SCRIPT_QUEUE_H
#define HOST_RUN_SUPERVISOR_SCRIPT_QUEUE_H

#include "app/script_record.h"

#include <pthread.h>

struct script_queue {
    pthread_mutex_t mutex;
    struct script_record *items; /* behind it: to be written, in this order */
    size_t count;
    /* of the thread alone */
    struct uuid host; /* of this run */
    bool logged;      /* of the first that waits: what it does not declare */
    bool live;        /* a live one was written */
    int64_t seen_at;  /* monotonic: when that was last said */
};

void script_queue_open(struct script_queue *queue);
void script_queue_close(struct script_queue *queue);

/** The loop's side; takes the texts over. */
void script_queue_add(struct script_queue *queue, struct script_record *record);

/** Whether something waits to be written. Any thread. */
bool script_queue_waits(struct script_queue *queue);
/** The thread's side: writes what waits, and says that the host still runs. */
enum status script_queue_step(struct script_queue *queue,
                              struct application *app,
                              struct diag *diag) MUST_CHECK;
/** The host ends. */
enum status script_queue_end(struct script_queue *queue,
                             struct application *app,
                             struct diag *diag) MUST_CHECK;

#endif
