/*
 * Source set parts -- the private structures of source_set.c and
 * source_bundle.c: the files of one load and their dependencies.
 */
#ifndef HOST_SCRIPT_VM_SOURCE_SET_PARTS_H
#define HOST_SCRIPT_VM_SOURCE_SET_PARTS_H

#include "base/arena.h"
#include "script/vm/source_set.h"

/* The names that a file requires. */
struct wanted {
    const char *module;
    struct wanted *next;
};

struct source_file {
    const char *chunk;
    struct text text;
    bool declares; /* directly in the scripts folder */
    bool other;    /* not Lua */
    bool late;     /* named in source text, but not yet required */
    char digest[DIGEST_LEN + 1]; /* digest of the file's tokens */
    struct wanted *wanted;
    struct source_file *next;
};

/* Maps a name given to `require` to its file. */
struct module {
    const char *name;
    struct source_file *file; /* NULL if not an application file */
    struct module *next;
};

struct source_set {
    struct arena arena;
    struct source_file *files;
    struct module *modules;
    bool sealed;
    struct source_digest *digests; /* computed on demand */
    size_t ndigests;
};

/** Returns the module's record, creating it if needed. */
struct module *source_set_add_module(struct source_set *set, const char *name,
                                     struct source_file *file);

#endif
