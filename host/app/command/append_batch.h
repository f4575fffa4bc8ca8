/*
 * Append batch -- the events of one transaction of `moontide append` or
 * `moontide emit`. They are written atomically, and retried where that is safe.
 */
#ifndef HOST_APP_COMMAND_APPEND_BATCH_H
#define HOST_APP_COMMAND_APPEND_BATCH_H

#include "app/application.h"
#include "store/input/input.h"

struct append_batch {
    enum input_kind kind;
    struct append_event *events;
    struct append_result *results; /* results of the last write */
    struct input_place *places;    /* where each event was read */
    size_t count;
    size_t capacity;  /* maximum events per transaction */
    size_t allocated; /* can exceed `capacity` if a record has several events */
    bool unknown;     /* the last write failed, but may have committed */
};

void append_batch_init(struct append_batch *batch, enum input_kind kind,
                       size_t capacity);
void append_batch_free(struct append_batch *batch);

/**
 * Reads the next events. The batch may be short at the end of the input or at
 * its byte limit, and the events of one record stay together. Sets *ended when
 * the input is exhausted. Statuses are those of input_next.
 */
enum status append_batch_read(struct append_batch *batch, struct input *reader,
                              bool *ended, struct diag *diag) MUST_CHECK;

/**
 * Writes the events in one transaction. After a conflict or a lost connection,
 * it retries for some seconds with the same ids, so that a lost acknowledgement
 * appends nothing twice. *bad is set as by append_events. On failure, nothing
 * was stored unless batch->unknown is set.
 */
enum status append_batch_write(struct append_batch *batch,
                               struct application *app, size_t *bad,
                               struct diag *diag) MUST_CHECK;

#endif
