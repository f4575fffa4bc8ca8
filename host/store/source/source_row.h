/*
 * Source row -- converts a row of a source into a message. Other programs wrote
 * the row, so every value is checked. A row that fails a check becomes a
 * message with a flaw, which consumers record as a dead letter.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_ROW_H
#define HOST_STORE_SOURCE_SOURCE_ROW_H

#include "store/source/source_declaration.h"
#include "store/topic/message.h"

struct source_row {
    int64_t position;
    struct text cells[SOURCE_ROLES]; /* by role; .data is NULL for SQL NULL */
    /* The database has checked that these cells are JSON. */
    bool payload_checked, metadata_checked;
    const char *error;    /* the failure of `map`, or NULL */
    const char *disorder; /* see source_order.h; NULL if the row is in order */
};

/** Whether the row is an event, and not a tombstone, command, archived or
 * skipped. */
bool source_row_is_event(const struct source_declaration *declared,
                         const struct source_row *row);

/** The message points into the row's cells and into `arena`. */
void source_row_message(const struct source_declaration *declared,
                        const struct source_row *row, int partitions,
                        struct arena *arena, struct message *message);

#endif
