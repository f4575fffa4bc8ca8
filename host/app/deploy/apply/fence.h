/*
 * Fence -- collects the consumers that a switch changes, and raises the
 * generation of their leases, which every batch checks. All functions run in
 * the switch's transaction.
 */
#ifndef HOST_APP_DEPLOY_APPLY_FENCE_H
#define HOST_APP_DEPLOY_APPLY_FENCE_H

#include "app/application.h"
#include "engine/rows/registry.h"

/** Starts as all zero, apart from `app`. */
struct fence {
    struct application *app;
    struct arena arena;
    struct text *types, *names;
    size_t count;
};

/** The caller has locked the consumer's checkpoints. */
void fence_add(struct fence *fence, const struct consumer_name *name);

/** Locks and adds the consumers of `previous` that `next` changes or removes.
 * If `previous` is NULL, those are all consumers of `next`. */
enum status fence_add_changed(struct fence *fence,
                              const struct script *previous,
                              const struct script *next,
                              struct diag *diag) MUST_CHECK;

enum status fence_write(const struct fence *fence,
                        struct diag *diag) MUST_CHECK;
void fence_free(struct fence *fence);

#endif
