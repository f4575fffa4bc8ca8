/*
 * Adoption -- lets a running host activate its declaration of a consumer that
 * other scripts own, if that is safe without an operator.
 */
#ifndef HOST_APP_DEPLOY_APPLY_ADOPTION_H
#define HOST_APP_DEPLOY_APPLY_ADOPTION_H

#include "app/declared_consumer.h"
#include "engine/rows/owner.h"

/** What adoption_try has seen of one consumer. Initially zero. */
struct adoption {
    struct owner owner;
    /* monotonic time since which no instance has run the consumer, or 0 */
    int64_t since;
    bool logged;
    bool has_host; /* when the stop was logged; see deployed_host_runs */
    bool adopted;  /* by the last call */
};

/** Call it repeatedly for a consumer that this host may not run. If no host
 * can, the consumer is recorded as abandoned (owner_await, with `reason`).
 * REFUSED while its former scripts must bring its partitions to one position.
 */
enum status adoption_try(struct application *app,
                         const struct declared_consumer *declared,
                         const char *reason, struct adoption *adoption,
                         struct diag *diag) MUST_CHECK;

#endif
