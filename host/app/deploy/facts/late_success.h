/*
 * Late success -- finds the successes of a step that a saga no longer declares.
 * The saga does not read such a reply, so nothing compensates it.
 * The step's entries in the manifest still name its reply types.
 */
#ifndef HOST_APP_DEPLOY_FACTS_LATE_SUCCESS_H
#define HOST_APP_DEPLOY_FACTS_LATE_SUCCESS_H

#include "app/application.h"
#include "app/deploy/facts/manifest.h"
#include "base/map.h"

/** A command that a saga has stopped awaiting without having seen a success. */
struct late_command {
    struct text saga_id, step;
    struct uuid id;
    int64_t sent_at;
    bool failed; /* the receiver has reported a failure */
    bool found;  /* it was reported, or a person has resolved it */
    bool raised; /* it has a problem `late_removed` */
    bool raises; /* the search wants it to get one */
};

/** One removed step. Its functions run in the caller's transaction. */
struct late_step {
    struct application *app;
    struct script *script;
    const struct declaration *saga;
    struct arena *arena;
    const char *key; /* see saga_declared_key */
    bool required;   /* it was compensated, or the pivot */

    const struct text *successes;
    size_t nsuccesses;
    bool loaded; /* the following members are set */
    struct late_command *commands;
    size_t ncommands;
    struct map by_command, by_saga;
};

/** Takes the first four members of `step` from the caller. Returns whether the
 * entry describes a step with a reply that the saga no longer declares. If so,
 * call late_step_free. */
bool late_step_open(struct late_step *step, const struct manifest *manifest,
                    const struct state_row *entry);
void late_step_free(struct late_step *step);

/** Reads the commands once. That reads all steps of the saga type. */
enum status late_step_load(struct late_step *step,
                           struct diag *diag) MUST_CHECK;

#define LATE_RAISES_NONE INT64_MAX

/** The caller sets all members. */
struct late_search {
    const struct declaration *source; /* see declaration_source */
    int64_t after; /* is advanced to the last position that was searched */
    int64_t span;  /* of positions; may be EVENT_SEARCH_ALL */
    /* Gets a sentence about each late success, with the remedy. */
    void (*report)(void *arg, const char *sentence);
    void *arg;
    /* A success after this position raises a problem. */
    int64_t raises_after;
};

/** Finds nothing in a source that cannot be searched. */
enum status late_step_search(struct late_step *step, struct late_search *search,
                             struct diag *diag) MUST_CHECK;

#endif
