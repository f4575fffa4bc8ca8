/*
 * Fingerprint -- four hashes of the declaration that builds a projection's read
 * models. CONSUMERS.declaration_fingerprint stores them as:
 *
 *   SOURCES,KEY,SHAPE,REVISION.CODE;SOURCES,KEY,SHAPE,REVISION.CODE
 *
 * The optional second set is the one from before the last rebuild that changed
 * it. script/declare/fingerprint_compute.c computes the hashes.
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
    FINGERPRINT_CODE,    /* revision and code */
    FINGERPRINT_PARTS,
};

#define FINGERPRINT_PART_MAX 31  /* characters */
#define FINGERPRINT_MAX      255 /* column width in characters */
#define FINGERPRINT_EARLIER  2   /* see lua/moontide/declare_builtins.lua */

struct fingerprint {
    char part[FINGERPRINT_PARTS][FINGERPRINT_PART_MAX + 1];
    /* The shape hash as version 0.1.0 computed it, including the byte order
     * mark of a tables file. A stored shape also matches this hash. It is never
     * written, and is "" if the file has no byte order mark. */
    char raw_shape[FINGERPRINT_PART_MAX + 1];
    /* The key hashes of 0.4.0 and 0.3.0, or "". They differ if the key function
     * reads the whole module `moontide`. A stored key also matches them. */
    char earlier_keys[FINGERPRINT_EARLIER][DIGEST_LEN + 1];
    /* Digests the values that the key reads if they can come from settings, or
     * is "". Only the version includes it. */
    char key_values[DIGEST_LEN + 1];
};

/** The result of comparing a declaration with the stored fingerprint. */
enum fingerprint_verdict {
    FINGERPRINT_EQUAL,
    FINGERPRINT_NEW,         /* nothing is stored yet */
    FINGERPRINT_OLDER_CODE,  /* history was applied by different code */
    FINGERPRINT_REBUILD_DUE, /* the code differs, and the revision was raised */
    FINGERPRINT_CHANGED,     /* sources, key or shape differ */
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

/** Sets the code part. `digest` comes from base/digest.h. */
void fingerprint_set_code(struct fingerprint *fingerprint, int64_t revision,
                          const char *digest);

/** Marks the sources part of a projection that handles retractions. */
void fingerprint_set_retracting(struct fingerprint *fingerprint);

/** Compares `declared` with the stored text, whose .data is NULL for SQL NULL.
 * If the stored text is not a valid fingerprint, all parts are reported as
 * changed. */
struct fingerprint_change
fingerprint_compare(struct text stored, const struct fingerprint *declared);

/** Writes the text to store when a declaration is accepted without a rebuild.
 * The second set is kept. */
void fingerprint_accept(struct text stored, const struct fingerprint *declared,
                        char out[FINGERPRINT_MAX + 1]);

/** Writes the text to store after a rebuild. The old first set becomes the
 * second set, unless it equals the new one. */
void fingerprint_rebuild(struct text stored, const struct fingerprint *declared,
                         char out[FINGERPRINT_MAX + 1]);

/** Writes `stored` to `out`, replacing each part that equals the part of `from`
 * with the part of `to`. The code part is kept. Returns false if nothing
 * changes. */
bool fingerprint_rename(struct text stored, const struct fingerprint *from,
                        const struct fingerprint *to,
                        char out[FINGERPRINT_MAX + 1]);

/** Writes `stored` to `out`, with the declared key in place of an earlier hash
 * of that key. Returns false if it has no such hash. */
bool fingerprint_renew_key(struct text stored,
                           const struct fingerprint *declared,
                           char out[FINGERPRINT_MAX + 1]);

/** Whether some rebuild has changed the stored declaration. */
bool fingerprint_was_replaced(struct text stored);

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

/** Digests all parts into the version that engine/rows/owner.h compares.
 * Versions that differ only in their code have the same prefix. Its first
 * FINGERPRINT_VERSION_KEY characters depend only on the key. */
void fingerprint_version(const struct fingerprint *fingerprint,
                         char out[DIGEST_LEN + 1]);

#endif
