/*
 * Declared consumer -- a script declaration together with the model and the
 * consumer that run it. The host opens all of them; a subcommand opens only the
 * one that it needs.
 */
#ifndef HOST_APP_DECLARED_CONSUMER_H
#define HOST_APP_DECLARED_CONSUMER_H

#include "app/application.h"
#include "engine/core/consumer.h"
#include "model/aggregate/aggregate.h"
#include "model/effect/effects.h"
#include "model/projection/projection.h"

struct listener;
struct route;
struct saga;
struct sql_projection;

/** Freed with declared_consumer_free. A side-by-side rebuild moves it in
 * memory, so its models must not point into it. */
struct declared_consumer {
    const struct declaration *declaration;
    /* only the model for the declaration's kind is set */
    struct projection *projection;
    struct sql_projection *sql_projection;
    struct listener *listener;
    struct caller *caller; /* set only for a listener */
    struct saga *saga;
    struct route *route;
    const struct feature_route *routing; /* set only for a route */
    struct delivery_name *delivery_name;
    struct consumer consumer;
};

/** The environment that all consumers of the application share. */
struct consumer_env declared_consumer_env(const struct application *app);

/** Returns the options for the effects of listeners and sagas. */
struct effects_options declared_consumer_effects(struct application *app);

/** Returns the options for a keyed projection. */
struct projection_options
declared_consumer_projection(struct application *app,
                             const struct declaration *declaration);

/** The application must have scripts and a database; it and `env` are
 * borrowed. */
void declared_consumer_init(struct declared_consumer *declared,
                            struct application *app,
                            const struct consumer_env *env,
                            const struct declaration *declaration);
/** Loads the delivery name of a listener or saga that has just started. */
enum status declared_consumer_load_name(struct declared_consumer *declared,
                                        struct diag *diag) MUST_CHECK;
void declared_consumer_free(struct declared_consumer *declared);

/**
 * Finds a declaration by name. USAGE, suggesting the nearest declared name, if
 * there is none.
 */
enum status declared_consumer_find(const struct application *app,
                                   const char *name,
                                   const struct declaration **declaration,
                                   struct diag *diag) MUST_CHECK;

/** Returns the options for opening the application's aggregates. The scripts
 * must be loaded. */
struct aggregates_options declared_consumer_aggregates(struct application *app);

#endif
