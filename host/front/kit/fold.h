/*
 * Fold -- the testing kit's check of a keyed projection on a list of messages.
 * It loads the declaration in a new sandboxed state and uses the same calls as
 * the host, but no database.
 */
#ifndef HOST_FRONT_KIT_FOLD_H
#define HOST_FRONT_KIT_FOLD_H

#include "script/script.h"

/** Receives one read model. `key` and `state` are valid only during the
 * call. */
typedef enum status (*fold_fn)(void *arg, struct text key, struct text state,
                               struct diag *diag);

/**
 * Calls `fn` for each resulting read model. Missing event fields are filled in
 * as by an append. The events form one stream unless they name other streams;
 * each stream has its own sequence numbers.
 *
 * The events are folded twice in one Lua state. FAILED if the results differ,
 * because a handler keeps data in a file-level local, or if a handler fails
 * (the error names the message). INVALID: an event does not match its type.
 * USAGE: no such projection.
 */
enum status fold_messages(const struct script_options *options,
                          const char *projection, struct append_event *events,
                          size_t count, fold_fn fn, void *arg,
                          struct diag *diag) MUST_CHECK;

#endif
