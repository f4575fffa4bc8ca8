/*
 * Source declaration -- a moontide.source, with its layout already resolved by
 * lua/moontide/declare_source.lua.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_DECLARATION_H
#define HOST_STORE_SOURCE_SOURCE_DECLARATION_H

#include "base/arena.h"

#include <stdint.h>

/** The meanings that a column of a source can have. */
enum source_role {
    SOURCE_POSITION,
    SOURCE_ID,
    SOURCE_KEY,
    SOURCE_TYPE,
    SOURCE_PAYLOAD,
    SOURCE_METADATA,
    SOURCE_OCCURRED_AT,
    SOURCE_REVISION,
    SOURCE_AGGREGATE_TYPE,
    SOURCE_SEQUENCE,
    SOURCE_TENANT,
    SOURCE_KIND,
    SOURCE_ARCHIVED,
    SOURCE_SKIPPED,
    SOURCE_BINARY_PAYLOAD, /* replaces the payload unless it is NULL */
    SOURCE_STREAM, /* the sequence counts the rows that share this value */
    SOURCE_ROLES
};

/** The name of each role in `columns`. */
extern const char *const source_role_names[SOURCE_ROLES];

/** The declaration's texts. Each is NULL if it is absent. A table or column
 * may list alternative names, separated by "|". */
enum source_text {
    SOURCE_NAME,
    SOURCE_FILE,
    SOURCE_LAYOUT,
    SOURCE_SIGNATURE, /* differs if any other field differs */
    SOURCE_DATABASE,  /* a name in `databases`; NULL: the host's database */
    SOURCE_TABLES,    /* separated by commas */
    SOURCE_POSITION_SEQUENCE,
    SOURCE_COUNTER, /* a table whose column `val` has the committed end */
    SOURCE_MARKS,   /* name of a HIGH_WATER_MARK_STORE table */
    SOURCE_MARKS_TOPIC,
    SOURCE_DEFAULT_TENANT, /* the tenant that does not prefix its keys */
    SOURCE_EVENT_KIND,     /* rows of another kind are not events */
    SOURCE_TOMBSTONE,      /* rows of this type are not events */
    SOURCE_NULL_PAYLOAD,   /* replaces a NULL payload */
    SOURCE_CATEGORY_END,   /* character that ends the key's aggregate type */
    SOURCE_ROW_SECURITY,   /* if set, the rows that it hides are not wanted */
    SOURCE_TEXTS
};

/** The field of each text in the Lua declaration. */
extern const char *const source_text_names[SOURCE_TEXTS];

struct source_declaration {
    const char *text[SOURCE_TEXTS];
    int line;
    const char *columns[SOURCE_ROLES];
    bool required[SOURCE_ROLES];
    bool ordered;      /* positions become visible in order */
    bool optional_key; /* a row may have no key */
    int64_t settle_us; /* 0: gaps do not expire */
    /* If set, `settle_us` is the layout's default. It then applies in addition
     * to waiting for lock holders, instead of replacing that rule. */
    bool settle_adds;
    int64_t first_sequence; /* the stored sequence of a stream's first event */
    bool maps;
    int map; /* a Lua registry reference, if `maps` */
};

struct source_declarations {
    const struct source_declaration *items;
    size_t count;
};

/** NULL if no source has this name. */
const struct source_declaration *
source_declaration_find(const struct source_declarations *all,
                        const char *name);

/** Returns a copy whose texts are in `arena`. */
struct source_declaration
source_declaration_copy(const struct source_declaration *from,
                        struct arena *arena);

#endif
