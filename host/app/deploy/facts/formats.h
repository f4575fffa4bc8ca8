/*
 * Formats -- the manifest's entries about the data that a declaration can read
 * and that its steps send. Each is a JSON array with a name before each value.
 */
#ifndef HOST_APP_DEPLOY_FACTS_FORMATS_H
#define HOST_APP_DEPLOY_FACTS_FORMATS_H

#include "app/deploy/facts/manifest.h"

/* Event types and their revisions. An aggregate may have a consumer's name. */
#define FORMATS_READ    "read revisions"
#define FORMATS_APPLIED "applied revisions"
/* Of a saga: the revision of its state, under the name FORMATS_STATE. */
#define FORMATS_STATE "state"
/* Its steps, and their commands. */
#define FORMATS_STEPS "steps"
/* Its steps, and the kinds of their commands and of their compensations. */
#define FORMATS_KINDS      "command kinds"
#define FORMATS_BACK_KINDS "compensation kinds"
/* The replies that confirm its compensations, and their steps. */
#define FORMATS_CONFIRMATIONS "confirmations"
/* Its commands without `message`, and the member that holds the saga's id. */
#define FORMATS_ID_MEMBERS "id members"

struct formats {
    const struct text *items;
    size_t count; /* of names and values */
    bool known;   /* programs before 0.6.0 store none */
};

struct saga_step_message;

/** The key that says who executes the message: "to", "aggregate" or "call".
 * NULL for a missing compensation. */
const char *formats_kind(const struct saga_step_message *message);

/** Adds the entries of all declarations. They live in `arena`. */
void formats_describe(const struct script *script, struct arena *arena,
                      struct manifest *manifest);

/** The result lives in `arena`. */
struct formats formats_read(const struct manifest *manifest, const char *name,
                            const char *key, struct arena *arena);

/** Returns the value of a name, or NULL. */
const char *formats_get(const struct formats *formats, struct text name);

#endif
