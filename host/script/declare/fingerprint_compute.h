/*
 * Fingerprint compute -- computes a declaration's fingerprint
 * (engine/rows/fingerprint.h). The same code gives the same fingerprint in
 * every process, regardless of its folder, comments and file order.
 */
#ifndef HOST_SCRIPT_DECLARE_FINGERPRINT_COMPUTE_H
#define HOST_SCRIPT_DECLARE_FINGERPRINT_COMPUTE_H

#include "script/declare/declare.h"

/** Where the code of a declaration comes from. */
struct fingerprint_code {
    const char *file;       /* chunk name of the declaring file */
    const char *key_field;  /* the field of moontide.by, or NULL */
    int key;                /* reference of the key function, or LUA_NOREF */
    struct text key_digest; /* of all that the key function reads, or none */
    struct text key_values; /* the same, if that can include settings */
    /* How `strict` changes the values that the key reads, or none; and whether
     * it changes any value that the handlers receive. */
    struct text strict_key;
    bool strict_code;
    struct text raw_tables; /* the DDL file before conversion, if it differs */
};

/** Fills declaration->fingerprint. The state's source set must be open. */
void fingerprint_compute(lua_State *L, struct declaration *declaration,
                         const struct fingerprint_code *code,
                         const struct declare_set *set);

/** Fills only the sources part of the declaration's fingerprint. */
void fingerprint_compute_sources(struct declaration *declaration);

/** Fills only the code part, from declaration->code. */
void fingerprint_compute_code(struct declaration *declaration);

/* The length of the digest with which an entry of declaration->code begins. */
#define FINGERPRINT_ENTRY_DIGEST 32

/** The event type or topic of such an entry. It is empty for the common one. */
struct text fingerprint_compute_subject(struct text entry);

/** Computes the shape part of a keyed projection. */
void fingerprint_compute_table(const struct declaration *declaration,
                               char shape[FINGERPRINT_PART_MAX + 1]);

/** Pushes a Lua function for declare_digest.lua. For a function of the
 * application, it returns the digest of its code, its tokens, its upvalues by
 * name, its globals and the names of its parameters; for another function,
 * nothing. For a table or its lock, it returns the table and its metatable. */
void fingerprint_compute_push_inspect(lua_State *L);

#endif
