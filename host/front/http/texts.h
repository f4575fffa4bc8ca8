/*
 * Texts -- the releases that a thread of the server has loaded, so that the
 * other threads need no database to load them. Any thread may call these
 * functions.
 */
#ifndef HOST_FRONT_HTTP_TEXTS_H
#define HOST_FRONT_HTTP_TEXTS_H

#include "script/script.h"

#include <pthread.h>

/** Starts as all zero, apart from `mutex`. */
struct admin_texts {
    pthread_mutex_t mutex;
    struct admin_text {
        char digest[DIGEST_LEN + 1];
        struct buffer bundle;
    } items[2]; /* the current release, and an offer or the former release */
};

/** Keeps the text of `script`. It does not replace that of the release `kept`.
 */
void admin_texts_put(struct admin_texts *texts, const struct script *script,
                     const char *kept);
/** Appends a text, and returns false if it is not kept. */
bool admin_texts_get(struct admin_texts *texts, const char *digest,
                     struct buffer *out);
void admin_texts_free(struct admin_texts *texts);

#endif
