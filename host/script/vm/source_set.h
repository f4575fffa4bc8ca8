/*
 * Source set -- the files that one load of an application has read, and the
 * settings that belong to them. Together they are a release. The files' tokens
 * show which file requires which, and give a digest of a file with its
 * dependencies. That digest ignores comments, white space, the application's
 * location and the load order.
 *
 * The loader and `require` fill the set, which lives as long as the script
 * (state->sources). Once it is sealed, `require` reads from it instead of the
 * disk, so a late `require` in a handler gets the running version. These
 * functions never raise a Lua error.
 */
#ifndef HOST_SCRIPT_VM_SOURCE_SET_H
#define HOST_SCRIPT_VM_SOURCE_SET_H

#include "base/buffer.h"
#include "base/digest.h"

#include <stdbool.h>

struct script_state;
struct source_set; /* script/vm/source_set.c */

struct source_set *source_set_new(void);
void source_set_free(struct source_set *set); /* NULL is allowed */

/**
 * Adds a copy of a file with its chunk name ("handlers/x.lua") and its module
 * name, which is NULL for a file of declarations.
 */
void source_set_add(struct source_set *set, const char *chunk,
                    const char *module, struct text source);

/**
 * Adds a file that is not Lua (tables = "sql/x.sql"). It affects only the
 * version.
 */
void source_set_add_other(struct source_set *set, const char *path,
                          struct text content);

/**
 * Records that the file `chunk` required `module`, by a literal or computed
 * name.
 */
void source_set_require(struct source_set *set, const char *chunk,
                        const char *module);

/** The text of a file in the set, or TEXT_NONE. */
struct text source_set_text(const struct source_set *set, const char *chunk);

/**
 * Reads the files that are required by a literal name but not yet loaded, and
 * then closes the set to additions.
 */
void source_set_seal(struct source_set *set, const struct script_state *state);
/** Gets the nth file that source_set_seal read; such files are not compiled
 * yet. Returns false past the end. */
bool source_set_late(const struct source_set *set, size_t n, const char **chunk,
                     struct text *source);
/** Gets the nth file of declarations, in sorted order. */
bool source_set_declaring(const struct source_set *set, size_t n,
                          const char **chunk, struct text *source);
bool source_set_is_sealed(const struct source_set *set);

/**
 * Gets the stored source that require(module) loads; false if there is none.
 */
bool source_set_module(const struct source_set *set, const char *module,
                       const char **chunk, struct text *source);

/** The nth name that a file requires, or NULL past the end. */
const char *source_set_required(const struct source_set *set, size_t n);

/** Whether a Lua file has a variable with this name. */
bool source_set_mentions(const struct source_set *set, const char *name);

/** The part of a release that does not come from its files. */
struct source_settings {
    bool strict;
    struct text app;   /* see script/vm/app_spelled.h */
    struct text keys;  /* see script/script_needs.h */
    struct text needs; /* the same; the version does not cover it */
};

/** The texts end with a NUL. */
const struct source_settings *source_set_settings(const struct source_set *set);
/** Copies the settings. */
void source_set_configure(struct source_set *set,
                          const struct source_settings *settings);
/** Appends `strict` and `app` as lines for an operator. */
void source_set_describe(const struct source_set *set, struct buffer *out);

/** One file of a version. */
struct source_digest {
    const char *file; /* "handlers/x.lua" */
    char digest[DIGEST_LEN + 1];
};

/** All files that were read, sorted by name; owned by the set. */
const struct source_digest *source_set_files(struct source_set *set,
                                             size_t *count);

/** Writes the digest of a release. Two sets with the same digest run the same
 * code, so a digest authenticates a bundle. It is stored, and never changes. */
void source_set_version(const struct source_set *set, char out[DIGEST_LEN + 1]);

/**
 * The digest of the tokens of a file and of all files that it requires,
 * transitively and by module name. A `require` that has not run yet counts if
 * its name is a literal, and that file is read now. Built-in modules and
 * libraries do not count.
 */
void source_set_digest(struct source_set *set, const struct script_state *state,
                       const char *chunk, char out[DIGEST_LEN + 1]);

/** Adds the tokens in the bytes from..to-1 of `source` to the digest. */
void source_set_tokens(struct digest *digest, struct text source, size_t from,
                       size_t to);

#endif
