/*
 * Read table -- prints one row per read model, with its key and declared
 * fields, or its whole state if no fields are declared.
 */
#ifndef HOST_FRONT_CLI_DATA_READ_TABLE_H
#define HOST_FRONT_CLI_DATA_READ_TABLE_H

#include "front/cli/output.h"
#include "model/declaration.h"

struct read_table {
    const struct declaration *declaration;
    struct output_table table;
    struct buffer scratch;
};

/** `declaration` is borrowed. Finish with read_table_end or read_table_free. */
void read_table_begin(struct read_table *table,
                      const struct declaration *declaration, bool color);
/** `state` is the JSON of one read model. */
void read_table_row(struct read_table *table, struct text key,
                    struct text state);
/** Prints and frees the table. */
void read_table_end(struct read_table *table, FILE *out);
void read_table_free(struct read_table *table);

#endif
