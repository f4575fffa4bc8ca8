/*
 * Erasure request -- the row of MOONTIDE_ERASURES that records that a subject
 * is forgotten. Every function needs a transaction.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_REQUEST_H
#define HOST_FEATURE_ERASURE_ERASURE_REQUEST_H

#include "app/application.h"
#include "feature/erasure/events/event_rewrite.h"

enum erasure_state {
    ERASURE_NONE,    /* there is no row */
    ERASURE_PENDING, /* recorded, but not carried out */
    ERASURE_PARTIAL, /* a later run may reach more copies */
    ERASURE_DONE,
};

struct erasure_request {
    struct text tag, value;
    enum erasure_state state;
    int64_t requested_at;
    int64_t erased_at;  /* 0: never */
    struct text copies; /* see feature/erasure/copies/erasure_copies.h */
};

const char *erasure_state_word(enum erasure_state state);

/** Locks and reads the subject's row. Texts go to `arena`. */
enum status erasure_request_lock(struct application *app,
                                 const struct erasure_subject *subject,
                                 struct arena *arena,
                                 struct erasure_request *request,
                                 struct diag *diag) MUST_CHECK;

/** Writes the row, or deletes it if the state is ERASURE_NONE. */
enum status erasure_request_write(struct application *app,
                                  const struct erasure_subject *subject,
                                  const struct erasure_request *request,
                                  struct diag *diag) MUST_CHECK;

/** Reads all requests into `arena`, oldest first. */
enum status erasure_request_list(struct application *app, struct arena *arena,
                                 struct erasure_request **requests,
                                 size_t *count, struct diag *diag) MUST_CHECK;

#endif
