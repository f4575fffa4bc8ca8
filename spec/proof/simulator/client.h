/*
 * Client -- another program that appends events, sends commands and offers
 * messages to the inbox. Each payload has a unique number, `n`.
 */
#ifndef SPEC_SIMULATOR_CLIENT_H
#define SPEC_SIMULATOR_CLIENT_H

#include "app/application.h"
#include "node.h"

#define CLIENT_KEYS 5

struct client {
    const struct plan *plan;
    struct node *nodes;
    struct application app;
    struct aggregates *aggregates;
    struct task *task; /* a signal makes it append many events at once */
    int numbers;       /* the last `n` */
    int requests;
    int deposits[CLIENT_KEYS]; /* confirmed ones of groups, by account */
    bool stop, stopped;
};

/** Creates the host's own tables, and then starts the client's task. */
void client_start(struct client *client, const struct plan *plan,
                  struct node *nodes);

#endif
