/*
 * Replication is asynchronous, and a switchover promotes a replica before it
 * demotes the primary. Entries that only the old primary has are then lost.
 */
#include "driver/net/module/redis_session.h"

#include <stdio.h>
#include <stdlib.h>

#define REPLICAS_MAX 100
#define WAIT_MS      2000
/* With the sender's longest pause, the outage ends within a minute. */
#define PATIENCE_US (45 * CLOCK_SECOND)
#define LAG_MAX_S   3 /* a replica reports every second */

enum status redis_replicas_option(const struct endpoint *endpoint,
                                  struct redis_replicas *out, struct diag *diag)
{
    const char *text = transport_option(endpoint, "replicas");

    *out = (struct redis_replicas){.fixed = text != NULL};
    if (text == NULL || strcmp(text, "0") == 0)
        return STATUS_OK;
    return transport_count_option(endpoint, "replicas", REPLICAS_MAX,
                                  &out->wanted, diag);
}

static long count_online(const char *info)
{
    long count = 0;

    while (info != NULL && (info = strstr(info, "state=online")) != NULL) {
        info = strstr(info, "lag=");
        count += info != NULL && strtol(info + 4, NULL, 10) <= LAG_MAX_S;
    }
    return count;
}

static enum status allow_refusal(struct redis *redis,
                                 struct transport_batch *batch,
                                 enum status status)
{
    if (status != STATUS_REFUSED)
        return status;
    redis->replicas = (struct redis_replicas){.fixed = true};
    batch->warning = "Redis refuses INFO or WAIT, so a failover can lose "
                     "messages; allow both, or set the option replicas = 0";
    return STATUS_OK;
}

static void report_short(struct redis *redis, struct transport_batch *batch,
                         long found)
{
    struct redis_replicas *r = &redis->replicas;
    char error[200];

    if (r->short_since == 0)
        r->short_since = clock_monotonic();
    (void)snprintf(error, sizeof(error),
                   "%ld of %ld Redis replicas confirm messages; %s", found,
                   r->wanted,
                   r->fixed ? "the option replicas requires them"
                            : "sending continues with fewer within a minute");
    for (size_t i = 0; i < batch->count; i++)
        transport_set_outcome(batch, &batch->sends[i], CONNECTOR_OUTAGE, error);
}

enum status redis_before_adding(struct redis *redis,
                                struct transport_batch *batch,
                                struct diag *diag)
{
    struct redis_replicas *r = &redis->replicas;
    const int64_t now = clock_monotonic();
    enum status status;
    long online;

    if (r->short_since == 0 &&
        (r->fixed ||
         (r->counted_at != 0 && now - r->counted_at < CLOCK_SECOND)))
        return STATUS_OK;
    status = redis_link_call(&redis->link, batch->deadline, diag, "INFO",
                             "replication", NULL);
    if (status == STATUS_REFUSED && r->fixed) /* WAIT alone is enough */
        return STATUS_OK;
    if (status != STATUS_OK)
        return allow_refusal(redis, batch, status);
    online = count_online(redis->link.reply->str);
    r->counted_at = now;
    if (!r->fixed && r->short_since != 0 &&
        now - r->short_since > PATIENCE_US) {
        r->wanted = online < r->wanted ? online : r->wanted - 1;
        r->short_since = 0;
        batch
            ->warning = "a Redis replica is gone; sending continues without it";
    } else if (online < r->wanted) {
        report_short(redis, batch, online);
    } else if (!r->fixed) {
        r->wanted = online;
    }
    return STATUS_OK;
}

enum status redis_after_adding(struct redis *redis,
                               struct transport_batch *batch, struct diag *diag)
{
    struct redis_replicas *r = &redis->replicas;
    int ms = transport_left_ms(redis->link.endpoint, batch->deadline) / 2 + 1;
    char count[24], limit[24];
    enum status status;

    if (r->wanted == 0)
        return STATUS_OK;
    (void)snprintf(count, sizeof(count), "%ld", r->wanted);
    (void)snprintf(limit, sizeof(limit), "%d", ms < WAIT_MS ? ms : WAIT_MS);
    status = redis_link_call(&redis->link, batch->deadline, diag, "WAIT", count,
                             limit, NULL);
    /* A primary that has just become a replica must not confirm anything. */
    if (status == STATUS_REFUSED &&
        strstr(redis->link.reply->str, "replica") != NULL)
        return status;
    if (status == STATUS_OK && redis->link.reply->integer < r->wanted)
        report_short(redis, batch, (long)redis->link.reply->integer);
    else
        r->short_since = 0;
    return allow_refusal(redis, batch, status);
}
