/*
 * Erasure tables -- lists every table that may hold personal data and that
 * Moontide or a `tables` file created, and reads their rows as texts. The
 * database's catalog supplies the tables that no script declares any more.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_TABLES_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_TABLES_H

#include "driver/db/shape.h"
#include "feature/erasure/erasure_work.h"

/** What a column tells about its row. */
enum erasure_role {
    ROLE_ID,
    ROLE_NAME,     /* of its consumer, publisher or event type */
    ROLE_KEY,      /* a stream, saga or read model */
    ROLE_CAUSE,    /* the id of an event */
    ROLE_PAYLOAD,  /* its JSON */
    ROLE_METADATA, /* which names a cause */
    ROLE_NUMBER,   /* an event's revision, or an item's number */
    ROLE_STREAM,   /* the aggregate type */
    ROLE_COUNT,
};

enum erasure_kind {
    KIND_WORK,
    KIND_SAGA,
    KIND_LETTER, /* its payload is the copy of a message */
    KIND_EVENT,
    KIND_STATE, /* of a read model's topic */
    /* The kinds below have the user's columns too. */
    KIND_MODEL,
    KIND_TYPED,
    KIND_ITEM, /* of a typed event's list */
    KIND_HANDLER,
};

struct erasure_layout {
    const char *place;
    enum table_id table; /* TABLE_COUNT if each declaration has its own */
    enum erasure_kind kind;
    const char *roles[ROLE_COUNT];
    /* The names of further columns, each between spaces: those to search in
     * the host's tables, and those to skip in the others. */
    const char *columns;
    const char *remedy;
};

struct erasure_column {
    struct db_shape_column shape;
    bool searched;
    bool declared; /* a script or the host still uses it */
};

struct erasure_table {
    const struct erasure_layout *layout;
    const char *name;
    const char *owner;             /* its declaration's name, or NULL */
    const struct event_type *type; /* if the owner is one */
    bool cleans;                   /* the owner handles subject.Forgotten */
    bool alien;                    /* it may be another application's */
    bool readable;                 /* always true for a table of the host */
    struct erasure_column *columns;
    size_t ncolumns;
    int roles[ROLE_COUNT]; /* indexes in `columns`, or -1 */
};

struct erasure_tables {
    struct erasure_table *items;
    size_t count;
    struct erasure_names qualified; /* they have a schema, and are not listed */
};

/** Lists the existing tables in the work's arena, in the order in which data
 * moves between them. Without `hosts`, it omits the host's own. */
enum status erasure_tables_list(struct erasure_work *work, bool hosts,
                                struct erasure_tables *tables,
                                struct diag *diag) MUST_CHECK;

/** Lists the tables that a search of `tables` omits, apart from those of the
 * host that hold no data of events. */
enum status erasure_tables_omitted(struct erasure_work *work,
                                   const struct erasure_tables *tables,
                                   struct erasure_names *omitted,
                                   struct diag *diag) MUST_CHECK;

/** The texts are borrowed, and TEXT_NONE if they are NULL or missing. */
struct erasure_row {
    const struct erasure_table *table;
    struct text *cells; /* by column */
    struct text roles[ROLE_COUNT];
};

typedef enum status (*erasure_row_fn)(void *arg, const struct erasure_row *row,
                                      struct diag *diag);

/** Visits all rows, or those with an id. `fn` must run no statement. */
enum status erasure_tables_read(struct erasure_work *work,
                                const struct erasure_table *table,
                                const struct uuid *id, erasure_row_fn fn,
                                void *arg, struct diag *diag) MUST_CHECK;

/** Whether a searched column holds one of the values. */
bool erasure_tables_holds(const struct erasure_row *row,
                          const struct erased_values *values);

/** The row's column with the name of the subject's tag. */
struct text erasure_tables_tag(const struct erasure_row *row,
                               const struct erasure_subject *subject);

/** The id of the event that has caused the row. It may be in `arena`. */
struct text erasure_tables_cause(const struct erasure_row *row,
                                 struct arena *arena);

#endif
