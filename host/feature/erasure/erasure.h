/*
 * Erasure -- forgets a subject: rewrites its events and every copy that can be
 * reached, and reports the rest. docs/internals/storage.md explains the
 * order.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_H
#define HOST_FEATURE_ERASURE_ERASURE_H

#include "feature/erasure/erasure_report.h"
#include "feature/erasure/erasure_request.h"

#include <signal.h>

struct erasure_order {
    const char *subject; /* TAG=VALUE, or VALUE if all types use one tag */
    bool dry_run;
    bool force;  /* erase what can be erased, despite obstacles */
    bool accept; /* the operator has checked the unclear entries */
    bool scan;   /* warn if the values are no longer known */
    bool waits;  /* give running hosts time to apply subject.Forgotten */
    /* Continue a recorded request, and leave later events unchanged. */
    bool resume;
    /* The time of an exported request, or 0. If the database already has that
     * request, the order resumes it. */
    int64_t requested_at;
    const volatile sig_atomic_t *stop; /* may be NULL */
};

/**
 * Runs each erasure in its own transactions, and then one search for all. The
 * application needs its database and scripts. Obstacles are no error: they are
 * in the reports. USAGE for an invalid subject, and REFUSED if a privilege is
 * missing. No error quotes a subject. After an error, the first *finished
 * reports are complete.
 */
enum status erasure_run(struct application *app,
                        const struct erasure_order *orders,
                        struct erasure_report *reports, size_t count,
                        size_t *finished, struct diag *diag) MUST_CHECK;

/** Derives the other members of a subject from its tag and value. */
void erasure_complete_subject(struct erasure_subject *subject,
                              const struct script *script, struct arena *arena);

#endif
