/*
 * Host reads -- keeps the consumers that read projections behind those of this
 * worker, so that their messages seldom have to wait (app/handler_reads.h).
 */
#ifndef HOST_RUN_HOST_HOST_READS_H
#define HOST_RUN_HOST_HOST_READS_H

#include <stdbool.h>
#include <stdint.h>

struct host;
struct host_consumer;

void host_reads_open(struct host *host);
void host_reads_close(struct host *host);

/** The position up to which the consumer may read its topic in this step. */
int64_t host_reads_limit(const struct host *host,
                         const struct host_consumer *reader);

/** Whether a run that ends when it is idle must first let the projections catch
 * up. It would otherwise end while its jobs and deadlines wait for a retry. */
bool host_reads_hold(const struct host *host);

#endif
