/*
 * Source set parts -- the private structures of source_set.c and
 * source_bundle.c: the files of one load and their dependencies.
 */
#ifndef HOST_SCRIPT_VM_SOURCE_SET_PARTS_H
#define HOST_SCRIPT_VM_SOURCE_SET_PARTS_H

#include "base/arena.h"
#include "script/vm/source_set.h"

/** Pointers to structures that begin with their name, sorted by that name. */
struct named_list {
    void **items;
    size_t count;
};

struct source_file {
    const char *chunk;
    struct text text;
    bool declares;                /* directly in the scripts folder */
    bool other;                   /* not Lua */
    bool late;                    /* read from disk, but not yet required */
    char digest[DIGEST_LEN + 1];  /* of the file's tokens */
    char content[DIGEST_LEN + 1]; /* of its bytes */
    struct named_list wanted;     /* the modules that it requires */
};

/* Maps a name given to `require` to its file. */
struct module {
    const char *name;
    struct source_file *file; /* NULL if not an application file */
    bool searched;            /* on disk */
    size_t walk;              /* the last walk that has reached it */
};

struct source_set {
    struct arena arena;
    struct named_list files, declaring, modules;
    struct source_settings settings;
    bool sealed;
    size_t walks;
    struct source_digest *digests; /* computed on demand */
};

/** The set must not have this file yet. */
struct source_file *source_set_add_file(struct source_set *set,
                                        const char *chunk, struct text source,
                                        bool other);

/** Returns the item with this name, or NULL. */
void *source_set_find(const struct named_list *list, const char *name);

#endif
