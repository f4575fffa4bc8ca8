/*
 * Redis link -- a pipelined connection with deadlines. hiredis parses the
 * replies; libcurl provides the socket, because hiredis 0.14 has no TLS.
 */
#ifndef HOST_DRIVER_NET_MODULE_REDIS_LINK_H
#define HOST_DRIVER_NET_MODULE_REDIS_LINK_H

#include "base/buffer.h"
#include "driver/net/curl_handle.h"
#include "driver/net/transport.h"

#include <hiredis/hiredis.h>

struct redis_link {
    const struct endpoint *endpoint;
    CURL *curl;
    redisReader *reader;
    redisReply *reply; /* the last one read; owned by the link */
    struct buffer queued;
    char error[CURL_ERROR_SIZE];
};

/** Takes a zeroed link, which must also be closed after a failure. */
enum status redis_link_open(struct redis_link *link,
                            const struct endpoint *endpoint, int64_t deadline,
                            struct diag *diag);
void redis_link_close(struct redis_link *link);

void redis_link_queue(struct redis_link *link, const struct text *words,
                      size_t count);

/** Sends the queued commands and reads one reply. REFUSED: the reply is an
 * error; BUSY: timeout; UNAVAILABLE: the connection failed. */
enum status redis_link_read(struct redis_link *link, int64_t deadline,
                            struct diag *diag);

/** Queues the words up to NULL as one command, and reads its reply. */
enum status redis_link_call(struct redis_link *link, int64_t deadline,
                            struct diag *diag, ...) __attribute__((sentinel));

#endif
