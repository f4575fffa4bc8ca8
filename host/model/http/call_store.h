/*
 * Call store -- keeps the call keys of one listener for later attempts, which
 * any worker may make. A handler's effects are undone while it waits, so the
 * changes are collected and saved after the handlers have run.
 */
#ifndef HOST_MODEL_HTTP_CALL_STORE_H
#define HOST_MODEL_HTTP_CALL_STORE_H

#include "model/effect/effects.h"
#include "model/http/call_keys.h"

struct call_store;

struct call_store *call_store_new(const struct effects_options *options);
void call_store_free(struct call_store *store);

/** Adds the stored calls to the empty `keys`. Statuses as db_lookup. */
enum status call_store_load(struct call_store *store, struct call_keys *keys,
                            struct diag *diag) MUST_CHECK;
/** Queues one query for the stored calls of several deliveries. Once the queue
 * is sent, *calls has a text for each id. *calls is NULL if the database gains
 * nothing over call_store_load. `ids` is borrowed until then. */
enum status call_store_queue_read(struct call_store *store,
                                  const struct uuid *ids, size_t count,
                                  struct arena *arena, const char ***calls,
                                  struct diag *diag) MUST_CHECK;
void call_store_put(struct call_store *store, const struct call_keys *keys);
/** Deletes the keys of a completed delivery, together with a later put. */
void call_store_drop(struct call_store *store, const struct call_keys *keys);
/** Forgets the unsaved changes. The caller cancels the held requests. */
void call_store_discard(struct call_store *store);

/** Commits the changes on a second connection, while the handler's transaction
 * is open. If the database cannot do that, they wait for call_store_save. */
void call_store_save_early(struct call_store *store);

/** Whether call_store_save would need a transaction. */
bool call_store_has_unsaved(const struct call_store *store);
/** Like db_commit, and adds any unsaved changes under `tag`. The
 * held requests and, after an error, the changes wait for call_store_save. */
enum status call_store_commit(struct call_store *store, int64_t tag,
                              int64_t *failed_tag,
                              struct diag *diag) MUST_CHECK;

/** Delays the request until its key is saved, since the worker could die. */
void call_store_hold(struct call_store *store, struct http_request *request);

/** Commits the changes if there was a put, and sends the held requests. Call it
 * outside a transaction. After an error, the next call tries again. */
enum status call_store_save(struct call_store *store,
                            struct diag *diag) MUST_CHECK;

#endif
