/*
 * Inbox declaration -- a source of messages as a script declares it.
 */
#ifndef HOST_MODEL_INBOX_DECLARATION_H
#define HOST_MODEL_INBOX_DECLARATION_H

#include <stdbool.h>
#include <stddef.h>

/** Owned by the script. Optional strings are NULL. */
struct inbox_declaration {
    const char *name;
    const char *file;
    int line;
    const char *from; /* "kafka:payments", "http:" */
    const char *broker, *group;
    const char *secret;    /* set for HTTP, and only then */
    const char *aggregate; /* NULL: events are captured */
    const char *reply_to;  /* for messages without a reply address */
    bool maps;
    int map; /* the function, for the script */
};

struct inbox_declarations {
    const struct inbox_declaration *items;
    size_t count;
};

/** NULL if no inbox has this name. */
const struct inbox_declaration *
inbox_declaration_find(const struct inbox_declarations *inboxes,
                       const char *name);

#endif
