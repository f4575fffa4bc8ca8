/*
 * Inbox declaration -- a source of messages as a script declares it.
 */
#ifndef HOST_MODEL_INBOX_DECLARATION_H
#define HOST_MODEL_INBOX_DECLARATION_H

#include "base/text.h"

struct cloudevent;   /* driver/net/cloudevent.h */
struct wire_message; /* driver/net/wire.h */

/** Owned by the script. Optional strings are NULL. */
struct inbox_declaration {
    const char *name;
    const char *stored_as; /* see model/first_name.h */
    const struct text *renamed_from;
    size_t nrenamed_from;
    const char *file;
    int line;
    const char *from; /* "kafka:payments", "http:" */
    const char *broker, *group;
    const char *secret;    /* set for HTTP inboxes only */
    const char *aggregate; /* NULL: events are captured */
    const char *reply_to;  /* for messages without a reply address */
    const char *id_header; /* NULL: the usual headers */
    const char *signature; /* HTTP: the scheme; NULL: Standard Webhooks */
    bool declares_group;   /* otherwise it derives from `stored_as` */
    bool denies_rename;    /* renamed_from = false */
    bool maps;
    int map; /* script reference to the map function */
};

/** The input of an inbox's `map` function. */
struct inbox_input {
    const struct wire_message *message;
    const struct cloudevent *decoded;
    struct text decompressed; /* TEXT_NONE unless the body is gzip */
    const char *body_error;   /* why decompression failed, or NULL */
};

struct inbox_declarations {
    struct inbox_declaration *items;
    size_t count;
};

/** Finds an inbox by the name in its rows, or returns NULL. */
const struct inbox_declaration *
inbox_declaration_stored(const struct inbox_declarations *inboxes,
                         const char *stored_as);

/** Finds an inbox by its name or its renamed_from, or returns NULL. */
const struct inbox_declaration *
inbox_declaration_find(const struct inbox_declarations *inboxes,
                       const char *name);

#endif
