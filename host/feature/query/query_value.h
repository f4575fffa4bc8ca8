/*
 * Query value -- an expression of a statement for SQLite, with its type and the
 * form of its values. The functions convert an expression to another form by
 * editing the statement, and do nothing if it has no decimal.
 */
#ifndef HOST_FEATURE_QUERY_QUERY_VALUE_H
#define HOST_FEATURE_QUERY_QUERY_VALUE_H

#include "feature/query/query_text.h"

/** A combination of two kinds has the later one. */
enum query_kind {
    QUERY_NULL,  /* the literal */
    QUERY_PLAIN, /* never a decimal, such as an integer or a date */
    QUERY_ANY,   /* may be a decimal, such as a text or a JSON member */
    QUERY_DECIMAL,
    QUERY_DOUBLE,
};

enum query_form {
    QUERY_NUMBER, /* an integer, or the nearest double */
    QUERY_PARSED, /* parsed by SQLite, so it may be a neighbour of that */
    QUERY_UNITS,  /* a count of 10^-scale, such as 1250 for 12.50 */
    QUERY_TEXT,   /* an amount from a text column */
};

enum query_role {
    QUERY_COMPUTED,
    QUERY_COLUMN,   /* a conversion would cost its index */
    QUERY_LITERAL,  /* a number without quotes or edits */
    QUERY_ARGUMENT, /* a decimal one without edits */
    QUERY_STRING,   /* a literal or a text argument */
    QUERY_COLLATED, /* by query_value_collate */
};

/** What becomes of a value. The first walk of a statement sets these bits, and
 * the second one reads them. */
enum query_use {
    QUERY_FILLS_DECIMAL = 1 << 0,  /* a field */
    QUERY_FILLS_FRACTION = 1 << 1, /* a decimal field with places */
    QUERY_MEETS_DECIMAL = 1 << 2,  /* in a comparison */
    QUERY_FILLS_WHOLE = 1 << 3,    /* of a division: a field without places */
};

#define QUERY_SCALE_ANY 99

/** The columns and computations from which a value stems. */
struct query_origin;

struct query_value {
    struct query_token *first, *last;
    enum query_kind kind;
    enum query_form form;
    enum query_role role;
    int scale;         /* the most places of a decimal */
    const char *name;  /* of a result column, or NULL */
    const char *units; /* of a table's column: the name to read instead */
    struct query_origin *origin;
    struct query_origin *texts; /* the text columns that it may equal */
    /* The divisions of decimals that alone give it a fraction. */
    struct query_origin *quotients;
    /* The members of a row. Those of a subquery have tokens of their own. */
    struct query_value *items;
    size_t count;
    bool is_subquery;
};

struct query_editor {
    struct query_text text;
    bool is_shared;  /* one text for all dialects */
    bool has_double; /* among the query's fields */
};

/** The origin with these bits of query_use, which outlive it. */
struct query_origin *query_value_origin(struct query_editor *editor,
                                        unsigned *uses);
/** Either origin may be NULL. */
struct query_origin *query_value_join(struct query_editor *editor,
                                      struct query_origin *a,
                                      struct query_origin *b);
void query_value_use(struct query_origin *origin, unsigned uses);

/** Makes the value one of its own origins. Returns the suffix for a function
 * that computes it: EXACT_LENIENT or "". */
const char *query_value_site(struct query_editor *editor,
                             struct query_value *value);

/** A copy of the value that is written as `text`, outside the statement. */
struct query_value query_value_detach(struct query_editor *editor,
                                      struct query_value value,
                                      const char *text);
/** Makes `name`, a token that names the value's column, name its units. */
void query_value_read_units(struct query_editor *editor,
                            struct query_value *value,
                            struct query_token *name);
void query_value_wrap(struct query_editor *editor, struct query_value *value,
                      const char *before, const char *after);

/** Converts only QUERY_UNITS, which no function of SQLite may see. */
void query_value_scale(struct query_editor *editor, struct query_value *value);
/** Converts each form to QUERY_NUMBER. */
void query_value_number(struct query_editor *editor, struct query_value *value);
/** Makes the value comparable with QUERY_UNITS of that scale. */
void query_value_units(struct query_editor *editor, struct query_value *value,
                       int scale);
/** Converts each form to a text that sorts as a number. */
void query_value_collate(struct query_editor *editor,
                         struct query_value *value);

/** Gives alternatives, such as the results of a CASE, one form. Returns their
 * type, without tokens. `are_compared` is for those of a UNION or of max. */
struct query_value query_value_merge(struct query_editor *editor,
                                     struct query_value **values, size_t count,
                                     bool are_compared);

#endif
