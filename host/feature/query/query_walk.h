/*
 * Query walk -- parses a SELECT of SQLite by recursive descent, resolves its
 * names, and edits it on the way. It leaves the checking to SQLite.
 *
 * query_walk.c        the position, and the two walks of a statement
 * query_select.c      SELECT, WITH, and the columns of a result
 * query_from.c        FROM, and the lookup of a column
 * query_expression.c  operators and operands
 * query_window.c      sort keys, windows and their frames
 */
#ifndef HOST_FEATURE_QUERY_QUERY_WALK_H
#define HOST_FEATURE_QUERY_QUERY_WALK_H

#include "feature/query/query_value.h"

/** A stored column. */
struct query_column {
    const char *name;
    const char *units; /* see db_shape_column */
    enum query_kind kind;
    enum query_form form; /* QUERY_TEXT: only if it is used as an amount */
    int scale;
    unsigned uses; /* bits of query_use */
};

/** Returns the same columns for each call with a name, and none if there is no
 * such table. */
typedef struct query_column *(*query_table_fn)(void *arg, const char *name,
                                               size_t *count);

/** The columns of a result or a table. */
struct query_list {
    struct query_value *items;
    size_t count;
};

struct query_walk {
    struct query_editor editor;
    const struct query_declaration *query;
    query_table_fn table;
    void *table_arg;
    /* The rest is zero at first. */
    size_t at;
    int depth;
    struct query_scope *scope;
    struct query_cte *ctes;
    bool has_long_number;           /* of more than EXACT_DIGITS digits */
    const struct query_token *stop; /* the first that was not understood */
    /* The divisor of `price / 1e2` in a text for SQLite alone, or NULL. */
    const struct query_token *divided;
};

/** Edits the statement, and returns its columns. Sets `stop` if it fails. */
struct query_list query_walk(struct query_walk *w);

/* --- only for the files above --------------------------------------------- */

#define QUERY_COLUMNS_MAX 2000 /* as in SQLite */

/* The tables of a SELECT, and its columns. */
struct query_scope {
    struct query_scope *outer;
    struct query_from *tables;
    size_t ntables;
    size_t *later; /* where query_from_finish has work */
    size_t nlater;
    struct query_list result;
    struct query_item *items; /* one for each column of `result` */
};

/* Where the select list has a column. */
struct query_item {
    struct query_token *star; /* the * that stands for it, or NULL */
    bool is_named;            /* by an alias or a star */
};

void query_walk_fail(struct query_walk *w);
/** Does nothing after a failure, which ends every loop. */
void query_walk_seek(struct query_walk *w, size_t at);
/** Whether the token `ahead` of the position is one of the words. */
bool query_walk_sees(const struct query_walk *w, size_t ahead,
                     const char *words);
bool query_walk_takes(struct query_walk *w, const char *words);
void query_walk_expect(struct query_walk *w, const char *words);
/** Skips a token, or a group in parentheses. */
void query_walk_skip(struct query_walk *w);
/** Takes a name or a string, and returns it without quotes. */
const char *query_walk_name(struct query_walk *w);
/** Takes an alias with or without AS. NULL if there is none. */
const char *query_walk_alias(struct query_walk *w);
/** Gives the value the tokens between `from` and the position. */
struct query_value query_walk_since(struct query_walk *w, size_t from,
                                    struct query_value value);
/** Limits the recursion. After true, the caller decrements `depth`. */
bool query_walk_enter(struct query_walk *w);
void query_walk_append(struct query_walk *w, struct query_list *list,
                       struct query_value value);
/** Notes that the value fills one of the fields or members with that name. */
void query_walk_fill(const struct query_value *value, const char *name,
                     const struct declaration_field *fields, size_t count);

struct query_list query_select(struct query_walk *w);
/** Whether a subquery in parentheses starts at the position. */
bool query_select_starts(const struct query_walk *w);
/** False if no common table expression has the name. */
bool query_select_cte(struct query_walk *w, const char *name,
                      struct query_list *columns);

/** Takes the tables after FROM into the scope. */
void query_from_list(struct query_walk *w);
/** Parses their ON conditions and arguments, which may use each table and alias
 * of the scope. Moves the position. */
void query_from_finish(struct query_walk *w);
/** Takes one table's name, with any arguments. */
struct query_list query_from_named(struct query_walk *w, const char **name);
/** Appends the columns of `table.*`, or of `*` if `table` is NULL. */
void query_from_star(struct query_walk *w, const char *table,
                     struct query_list *list);
/** Looks only at the tables of `scope`. `table` may be NULL. */
const struct query_value *query_from_find(const struct query_scope *scope,
                                          const char *table, const char *name);

struct query_value query_expression(struct query_walk *w);

/** Takes the keys of ORDER BY or GROUP BY. `named` may take a key that names a
 * column of the result, and returns whether it has. */
void query_window_keys(struct query_walk *w,
                       bool (*named)(struct query_walk *w, void *arg),
                       void *arg);
/** Takes a window in parentheses. Other windows may extend a named one. */
void query_window(struct query_walk *w, bool is_named);

#endif
