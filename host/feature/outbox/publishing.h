/*
 * Publishing -- the senders and relays of one version of the scripts.
 */
#ifndef HOST_FEATURE_OUTBOX_PUBLISHING_H
#define HOST_FEATURE_OUTBOX_PUBLISHING_H

#include "app/application.h"
#include "driver/net/collection.h"
#include "feature/outbox/relay.h"

#define PUBLISHING_OFF                                                         \
    "ctx:publish and saga steps only stage messages; set outbox.relay = true " \
    "to send them"

/** A sender, and the relay or route that uses it. */
struct publishing_lane {
    struct sender *sender;
    struct relay *relay;             /* NULL for a route */
    const char *type, *name;         /* identify the relay's leases */
    const struct declaration *route; /* NULL for a relay */
};

struct publishing {
    struct arena arena;
    struct publishing_lane *lanes;
    size_t count;
};

/** Validates the destinations in use, without network or database access.
 * CONFIG if one is invalid. */
enum status publishing_check(struct application *app,
                             const struct script *script,
                             struct diag *diag) MUST_CHECK;

/** CONFIG unless the tables of other outboxes fit their declarations. */
enum status publishing_inspect(struct application *app,
                               const struct script *script,
                               struct diag *diag) MUST_CHECK;

/** Opens the lanes of the application's script, which must outlive them. `wake`
 * is called from their threads. */
enum status publishing_open(struct application *app, void (*wake)(void *),
                            void *wake_data, struct publishing *out,
                            struct diag *diag) MUST_CHECK;

/** Interrupts the senders. Claims without a stored outcome expire. */
void publishing_close(struct publishing *publishing);

/** Reads which publishers are paused. */
enum status publishing_refresh(struct publishing *publishing,
                               struct application *app,
                               struct diag *diag) MUST_CHECK;

/** Whether the testing kit skips this outbox. It skips collections, and tables
 * that no spec has created. */
bool publishing_skips(const struct application *app,
                      const struct foreign_outbox *declared);

struct collection_target
publishing_collection(const struct foreign_outbox *declared);

#endif
