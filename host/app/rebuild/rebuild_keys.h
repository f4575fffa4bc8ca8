/*
 * Rebuild keys -- rebuilds some read models of a keyed projection. The other
 * read models are unchanged, and the projection keeps running. Callers use
 * rebuild_run (app/rebuild/rebuild_run.h), which prepares the consumer.
 */
#ifndef HOST_APP_REBUILD_REBUILD_KEYS_H
#define HOST_APP_REBUILD_REBUILD_KEYS_H

#include "app/declared_consumer.h"

struct rebuild_keys {
    const struct text *keys; /* may repeat a key */
    size_t count;
    bool single;         /* one key was given, and not as a list */
    bool replay_skipped; /* forget the skips that are for one of the keys */
};

struct rebuilt {
    int64_t keys;     /* distinct keys */
    int64_t absent;   /* keys that have no read model afterwards */
    int64_t messages; /* applied messages, once per key */
    int64_t skipped;  /* failed messages that the error policy skipped */
    int64_t left_out; /* messages that an operator has skipped */
};

/**
 * Rebuilds each key up to the checkpoint of its partition, and deletes the
 * keys' undelivered messages. One transaction does all of it, so any status but
 * OK means that nothing has changed. FAILED: a handler failed. REFUSED: the
 * keys cannot be rebuilt now. `declared` is the first source's consumer.
 */
enum status rebuild_keys(struct application *app,
                         struct declared_consumer *declared,
                         const struct rebuild_keys *order,
                         struct rebuilt *result, struct diag *diag) MUST_CHECK;

#endif
