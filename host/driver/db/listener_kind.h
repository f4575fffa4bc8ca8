/*
 * Listener kind -- a driver's implementation of driver/db/listener.h, with the
 * same contract for each function. Only driver/db/listener.c and drivers
 * include this.
 */
#ifndef HOST_DRIVER_DB_LISTENER_KIND_H
#define HOST_DRIVER_DB_LISTENER_KIND_H

#include "driver/db/listener.h"

struct listener_kind {
    enum status (*open)(const char *url, struct text channel,
                        struct listener **listener, struct diag *diag);
    void (*close)(struct listener *listener);
    int (*fd)(const struct listener *listener, short *events);
    bool (*hears)(const struct listener *listener);
    enum status (*take)(struct listener *listener, bool *heard,
                        struct diag *diag);
};

/* The first member of each kind's own struct. */
struct listener {
    const struct listener_kind *kind;
};

extern const struct listener_kind postgres_listener;
extern const struct listener_kind sqlite_listener;

#endif
