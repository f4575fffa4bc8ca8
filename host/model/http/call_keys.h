/*
 * Call keys -- gives each HTTP call of a delivery the number in its idempotency
 * key. The first attempt numbers its calls in order. A later attempt may take
 * another branch, so it recognizes the calls by their content.
 */
#ifndef HOST_MODEL_HTTP_CALL_KEYS_H
#define HOST_MODEL_HTTP_CALL_KEYS_H

#include "base/digest.h"
#include "base/uuid.h"
#include "driver/net/http_client.h"

/** Headers are left out, because they may hold a time or a signature. */
struct call_identity {
    char request[DIGEST_LEN + 1];  /* method, URL and body */
    char endpoint[DIGEST_LEN + 1]; /* method, and URL without its query */
    char lines[DIGEST_LEN + 1];    /* the script's stack */
};

/** The calls of all attempts so far. Starts as zero, except for the id. */
struct call_keys {
    struct uuid delivery_id;
    struct call_key *items;
    size_t count;
};

struct call_identity call_keys_identify(const struct http_request *request,
                                        const char *stack);
void call_keys_free(struct call_keys *keys);

/** The number of the most similar call that this attempt has not made yet, or
 * else a new number of at least `position`. */
int call_keys_choose(const struct call_keys *keys,
                     const struct call_identity *call, int position);
/** Records that this attempt has made the call. Returns true if it is new. */
bool call_keys_use(struct call_keys *keys, const struct call_identity *call,
                   int number);
/** Whether this attempt has mistaken another call for this one. If so, the
 * other call gets its own number for later attempts. */
bool call_keys_correct(struct call_keys *keys,
                       const struct call_identity *call);

/** The stored form. */
void call_keys_print(const struct call_keys *keys, struct buffer *out);
void call_keys_parse(struct call_keys *keys, const char *text);

#endif
