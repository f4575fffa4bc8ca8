/*
 * Key reader -- reads the messages that some keys of a keyed projection get
 * from one source. Without a key function, indexes find the keys' messages.
 * With one, the reader passes over the topic once for all keys.
 */
#ifndef HOST_APP_REBUILD_KEY_READER_H
#define HOST_APP_REBUILD_KEY_READER_H

#include "app/application.h"
#include "base/map.h"
#include "engine/core/applier.h"
#include "store/topic/event_page.h"

struct key_reader {
    /* set by the caller, and borrowed */
    struct application *app;
    const struct declaration *declaration; /* from declaration_source */
    const struct text *keys;               /* distinct, and at least one */
    size_t nkeys;
    int64_t from, upto; /* reads the positions after `from` */
    /* set by key_reader_next; each key's messages arrive in position order */
    struct event_page page;
    /* added by key_reader_keys; `origin` is the index of the unit's key */
    struct unit *units;
    size_t nunits;
    /* private */
    struct map indexes;
    struct arena arena;
    const struct message *message;
    size_t turn;
    int64_t after;
};

/** Reads the next page and empties `units`. *more is false at the end. */
enum status key_reader_next(struct key_reader *reader, bool *more,
                            struct diag *diag) MUST_CHECK;

/** Adds a unit for each of the reader's keys that a message of the page has.
 * FAILED with *failure if the key function fails. */
enum status key_reader_keys(struct key_reader *reader,
                            const struct message *message,
                            struct failure *failure,
                            struct diag *diag) MUST_CHECK;

void key_reader_free(struct key_reader *reader);

#endif
