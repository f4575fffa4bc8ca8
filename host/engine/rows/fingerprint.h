/*
 * Fingerprint -- four hashes of the declaration that builds a projection's read
 * models. CONSUMERS has a column for each. script/declare/fingerprint_compute.c
 * computes them.
 */
#ifndef HOST_ENGINE_ROWS_FINGERPRINT_H
#define HOST_ENGINE_ROWS_FINGERPRINT_H

#include "base/buffer.h"
#include "base/digest.h"
#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

enum fingerprint_part {
    FINGERPRINT_SOURCES, /* source, aggregates, event types */
    FINGERPRINT_KEY,     /* key and number of partitions */
    FINGERPRINT_SHAPE,   /* fields and tables */
    FINGERPRINT_CODE,    /* revision, and the code that it can reach */
    FINGERPRINT_PARTS,
};

#define FINGERPRINT_PART_MAX 31 /* characters */
#define FINGERPRINT_EARLIER  2  /* see lua/moontide/declare_builtins.lua */

struct fingerprint {
    char part[FINGERPRINT_PARTS][FINGERPRINT_PART_MAX + 1];
    /* The shape hash as version 0.1.0 computed it, including the byte order
     * mark of a tables file. It is "" if the file has no byte order mark. */
    char raw_shape[FINGERPRINT_PART_MAX + 1];
    /* The key hashes of 0.4.0 and 0.3.0, or "". They differ if the key function
     * reads the whole module `moontide`. */
    char earlier_keys[FINGERPRINT_EARLIER][DIGEST_LEN + 1];
    /* The revision and a digest of whole files. It goes into the version, and
     * was the code part until 0.7.0. */
    char files[FINGERPRINT_PART_MAX + 1];
    /* There is no on_change, so other code is FINGERPRINT_CHANGED. */
    bool binds_code;
    /* Digests the values that the key reads if they can come from settings, or
     * is "". Only the version includes it. */
    char key_values[DIGEST_LEN + 1];
};

/** The columns of a consumer's row. A part is "" for NULL. */
struct stored_fingerprint {
    char part[FINGERPRINT_PARTS][FINGERPRINT_PART_MAX + 1];
    /* The parts from before the last rebuild that changed them. */
    char former[FINGERPRINT_PARTS][FINGERPRINT_PART_MAX + 1];
    /* Set by the migration: the parts also match raw_shape, earlier_keys and
     * files, until fingerprint_renew has replaced them. */
    bool old_digests;
    bool has_note; /* see engine/rows/code_note.h */
    int64_t note;
};

static inline bool
fingerprint_is_stored(const struct stored_fingerprint *stored)
{
    return stored->part[FINGERPRINT_SOURCES][0] != '\0';
}

/** The result of comparing a declaration with the stored fingerprint. */
enum fingerprint_verdict {
    FINGERPRINT_EQUAL,
    FINGERPRINT_NEW,         /* nothing is stored yet */
    FINGERPRINT_OLDER_CODE,  /* history was applied by different code */
    FINGERPRINT_REBUILD_DUE, /* the code differs, and the revision was raised */
    FINGERPRINT_CHANGED,     /* sources, key, shape or bound code differ */
};

struct fingerprint_change {
    enum fingerprint_verdict verdict;
    bool part[FINGERPRINT_PARTS]; /* true for the parts that differ */
    /* With CHANGED: the declaration equals the one from before the last
     * rebuild. */
    bool reverted;
    /* With CHANGED: why the read models cannot be kept, or NULL if they can. */
    const char *needs_rebuild;
};

/** "sources", "key", "shape", "code". */
const char *fingerprint_part_word(enum fingerprint_part part);

/** Writes a code part, or `files`. `digest` comes from base/digest.h. */
void fingerprint_set_code(char part[FINGERPRINT_PART_MAX + 1], int64_t revision,
                          const char *digest);

/** Marks the sources part of a projection that handles retractions. */
void fingerprint_set_retracting(struct fingerprint *fingerprint);

struct fingerprint_change
fingerprint_compare(const struct stored_fingerprint *stored,
                    const struct fingerprint *declared);

/** Whether the code differs, and nothing else. */
bool fingerprint_is_code_only(const struct fingerprint_change *change);

/** Accepts a declaration without a rebuild. The former parts are kept. If only
 * the code differs, the note is set for good. */
void fingerprint_accept(struct stored_fingerprint *stored,
                        const struct fingerprint *declared);

/** Records a rebuild. The parts become the former parts, unless they equal the
 * declared ones. */
void fingerprint_rebuild(struct stored_fingerprint *stored,
                         const struct fingerprint *declared);

/** Replaces each part that equals the part of `from` with the part of `to`.
 * Returns false if nothing changes. */
bool fingerprint_rename(struct stored_fingerprint *stored,
                        const struct fingerprint *from,
                        const struct fingerprint *to);

/** Replaces the digests that an earlier release computed for the declaration.
 * Clears old_digests if all parts are then current. */
void fingerprint_renew(struct stored_fingerprint *stored,
                       const struct fingerprint *declared);

/** Whether some rebuild has changed the stored declaration. */
bool fingerprint_was_replaced(const struct stored_fingerprint *stored);

/** Whether the parts and the former parts are equal. */
bool fingerprint_same_digests(const struct stored_fingerprint *a,
                              const struct stored_fingerprint *b);

/** Whether all four parts are equal. */
bool fingerprint_equal(const struct fingerprint *a,
                       const struct fingerprint *b);

/** Appends the differences, as in "its key or partitions and its stored shape
 * (fields, tables)". Appends nothing if there are none. */
void fingerprint_describe(const struct fingerprint_change *change,
                          struct buffer *out);

/**
 * If an SQL projection's DDL has changed, appends a warning that a rebuild does
 * not alter its tables. `tables` is the DDL file, or NULL.
 */
void fingerprint_describe_tables(const struct fingerprint_change *change,
                                 const char *tables, const char *name,
                                 struct buffer *sentence);

/** REFUSED if the projection `name` cannot keep its read models after the
 * change. */
enum status fingerprint_check_accept(const struct fingerprint_change *change,
                                     const char *name,
                                     struct diag *diag) MUST_CHECK;

#define FINGERPRINT_VERSION_KEY    5
#define FINGERPRINT_VERSION_PREFIX (DIGEST_LEN / 2)

/** Digests all parts into the version of a declaration.
 * Versions that differ only in their code have the same prefix. Its first
 * FINGERPRINT_VERSION_KEY characters depend only on the key. */
void fingerprint_version(const struct fingerprint *fingerprint,
                         char out[DIGEST_LEN + 1]);

#endif
