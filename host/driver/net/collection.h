/*
 * Collection -- a MongoDB collection that another program uses as its outbox,
 * as a source for the relay. It never creates indexes or deletes documents.
 */
#ifndef HOST_DRIVER_NET_COLLECTION_H
#define HOST_DRIVER_NET_COLLECTION_H

#include "driver/net/connector_settings.h"
#include "driver/net/relay_source.h"

/** Borrowed until collection_open returns. Optional strings are NULL. */
struct collection_target {
    const char *name;
    const char *broker;       /* defaults to "mongodb" */
    const char *route;        /* only documents with this outbox_route */
    const char *checkpoint;   /* collection of the writers' HLC stamps */
    const char *content_type; /* of binary and string payloads; optional */
};

/** Does no network I/O. CONFIG: a bad URL, or the module is missing. */
enum status collection_open(const struct connector_settings *settings,
                            const struct collection_target *target,
                            struct relay_source *out,
                            struct diag *diag) MUST_CHECK;

struct collection_counts {
    int64_t pending, processing, parked;
    /* earliest created_at of the unsent documents; 0: none */
    int64_t oldest_at;
};

/** Connects and counts the unsent documents. CONFIG or UNAVAILABLE. */
enum status collection_count(const struct connector_settings *settings,
                             const struct collection_target *target,
                             struct collection_counts *out,
                             struct diag *diag) MUST_CHECK;

/** The table that the mongodb module exports. */
struct collection_module {
    enum status (*open)(const char *url, const struct collection_target *,
                        struct relay_source *, struct diag *);
    enum status (*count)(void *self, struct collection_counts *, struct diag *);
};

#endif
