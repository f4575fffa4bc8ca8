/*
 * Dead letter rows -- selects the rows of a table that relate to a failed
 * message, by the values in the message and in the rows selected so far.
 */
#ifndef HOST_APP_OPS_LETTERS_DEAD_LETTER_ROWS_H
#define HOST_APP_OPS_LETTERS_DEAD_LETTER_ROWS_H

#include "app/ops/letters/spec_text.h"
#include "app/ops/ops.h"
#include "base/map.h"
#include "engine/rows/dead_letter.h"

/* Up to this many times --rows related rows and events are exported. */
#define DEAD_LETTER_RELATED 10

/** The caller frees `code` and the maps. The lists live in the call's arena. */
struct dead_letter_rows {
    struct op_call *call;
    struct application *app;
    const struct letter *letter;
    const struct declaration *declaration;
    struct spec_text *spec;
    struct op_notes *notes;
    struct buffer code;  /* the declaration's file and the shared modules */
    struct map known;    /* maps each of `values` to the `scan` that found it */
    struct text *values; /* values that may identify a row or a stream */
    size_t nvalues;
    /* Number of the table being read; 0 while the message and its state are
     * read. */
    int64_t scan;
    struct text *tables; /* in reverse order of insertion */
    size_t ntables;
    struct text instance; /* the id of the exported saga */
    struct map owners;    /* other sagas that hold an exported association */
    struct text *owner_ids;
};

enum dead_letter_choice {
    ROWS_OF_KEY,
    ROWS_OF_SAGA,
    ROWS_OF_OWNER,    /* like ROWS_OF_SAGA, for another saga */
    ROWS_OF_INSTANCE, /* the key is the id of a saga's instance */
    ROWS_ASSOCIATED,  /* the saga's associations, and those of known values */
    ROWS_RESULTS,     /* of commands with a known id or aggregate id */
    ROWS_RELATED,     /* a unique column has a known value */
    /* Like ROWS_OWN, but without the row of the dead letter's key. */
    ROWS_OF_OTHER_KEYS,
    ROWS_OWN,   /* all rows, or only the related rows of a large table */
    ROWS_NAMED, /* like ROWS_OWN, and the spec creates the table */
};

/** Adds a copy of the value to the known values, if it could be a key. */
void dead_letter_rows_learn_value(struct dead_letter_rows *s,
                                  struct text value);
/** The same for each value of a JSON document. Other text is one value. */
void dead_letter_rows_learn(struct dead_letter_rows *s, struct text text);

/** Adds the chosen rows of a table to `tables`, as Lua text. USAGE if a table
 * of ROWS_NAMED does not exist. */
enum status dead_letter_rows_add(struct dead_letter_rows *s, struct db *db,
                                 const char *name,
                                 enum dead_letter_choice choice,
                                 struct text key, struct diag *diag) MUST_CHECK;

#endif
