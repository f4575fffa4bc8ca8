/*
 * Script version -- a description of one set of scripts that needs no Lua
 * state: the digests of its files and the fingerprints of its declarations. The
 * log, the status report and reloads use it.
 */
#ifndef HOST_APP_DEPLOY_FACTS_SCRIPT_VERSION_H
#define HOST_APP_DEPLOY_FACTS_SCRIPT_VERSION_H

#include "base/arena.h"
#include "base/buffer.h"
#include "engine/rows/fingerprint.h"
#include "script/script.h"

struct script_version_item {
    const char *kind; /* for example "projection" */
    const char *name;
    const char **former; /* the names in renamed_from */
    size_t nformer;
    struct fingerprint fingerprint; /* only consumers have one */
};

struct script_version_list {
    struct script_version_item *items;
    size_t count;
};

/** All data lives in the arena. Free with script_version_free. */
struct script_version {
    struct arena arena;
    char hash[DIGEST_LEN + 1];
    struct source_digest *files; /* sorted by name */
    size_t nfiles;
    struct script_version_list consumers; /* in the scripts' order */
    struct script_version_list others;    /* all other declarations */
};

/** Fills `version`, which must be zeroed. */
void script_version_of(const struct script *script,
                       struct script_version *version);
void script_version_free(struct script_version *version);

/**
 * Appends the differences, such as "handlers/a.lua changed, handlers/b.lua
 * added; projection 'b' added". If `from` is NULL, everything in `to` is new.
 */
void script_version_changes(const struct script_version *from,
                            const struct script_version *to,
                            struct buffer *out);

/** Number of hash characters shown to users. */
#define SCRIPT_VERSION_SHOWN 8

#endif
