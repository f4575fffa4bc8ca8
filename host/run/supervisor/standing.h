/*
 * Standing -- the release of the whole host, from the reports of its workers.
 * It logs each change once, and publishes it to the HTTP server, the metrics
 * and the service manager.
 */
#ifndef HOST_RUN_SUPERVISOR_STANDING_H
#define HOST_RUN_SUPERVISOR_STANDING_H

#include "app/ipc/channel.h"

struct supervisor;
struct worker_process;

/** It starts as all zeros. */
struct standing {
    struct channel_report host;
    bool announced; /* the service manager has got READY=1 */
    /* The reloader sets these, because it logs its own switch. */
    bool defers;
    char logged[DIGEST_LEN + 1];  /* the last release that was logged */
    char refused[DIGEST_LEN + 1]; /* the files whose refusal was logged */
};

/** Call it when worker->report has changed. */
void standing_take(struct supervisor *supervisor,
                   const struct worker_process *worker);

/** Tells the HTTP server the release, and the files that the host has had. */
void standing_publish(const struct supervisor *supervisor);

/** Logs and publishes whatever has changed. */
void standing_update(struct supervisor *supervisor);

/** Whether all workers have the host's release and files. */
bool standing_is_settled(const struct supervisor *supervisor);

#endif
