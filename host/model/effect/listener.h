/*
 * Listener -- the applier for handlers that cause effects. Their SQL runs as in
 * an SQL projection (model/projection/sql_projection.h). Their events and
 * messages are written at the end of the batch. Everything commits with the
 * checkpoint.
 */
#ifndef HOST_MODEL_EFFECT_LISTENER_H
#define HOST_MODEL_EFFECT_LISTENER_H

#include "engine/core/applier.h"
#include "model/effect/effects.h"
#include "model/handler.h"

struct listener; /* model/effect/listener.c */

struct listener_options {
    const struct declaration *declaration;
    struct handler handler;
    struct db *db;
    struct effects_options effects;
    int64_t time_limit; /* microseconds that queued statements may take */
    bool may_assume;    /* see struct guess_batch */
};

/** Everything in `options` is borrowed and must outlive the listener. */
struct listener *listener_new(const struct listener_options *options);
void listener_free(struct listener *listener); /* NULL is allowed */
struct applier listener_applier(struct listener *listener);
const struct effects *listener_effects(const struct listener *listener);
/** See handler_sql_may_lock. */
bool listener_may_lock(const struct listener *listener);

/** Sets the scope in which the next unit runs. */
void listener_set_scope(struct listener *listener, struct effects_scope scope);

/** Callbacks that run before and after each unit; see model/http/caller.h. A
 * suspended batch returns BUSY. */
struct listener_gate {
    bool (*admit)(void *self, const struct unit *unit);
    void (*judge)(void *self, const struct unit *unit,
                  enum apply_verdict *verdict);
    bool (*is_suspended)(const void *self);
    void *self;
};

void listener_set_gate(struct listener *listener, struct listener_gate gate);

#endif
