/*
 * Column type -- compares the type of a column in a host table with the type
 * that the schema script gives it.
 */
#ifndef HOST_STORE_SCHEMA_COLUMN_TYPE_H
#define HOST_STORE_SCHEMA_COLUMN_TYPE_H

#include "base/text.h"
#include "store/schema/names.h"

enum column_fit {
    COLUMN_FITS,
    COLUMN_LOSSY, /* usable, but it may refuse or alter some values */
    COLUMN_WRONG, /* the host's statements fail or compare wrongly */
};

/** Returns the table's definition in the dialect's schema scripts, or TEXT_NONE
 * if the dialect uses a sequence instead. */
struct text column_type_definition(const char *dialect, enum table_id like);

/** The column's type in a definition, such as "VARCHAR(255)", or TEXT_NONE. */
struct text column_type_wanted(struct text definition, const char *column);

/** `actual` is the type as the database's catalog names it. */
enum column_fit column_type_compare(struct text wanted, struct text actual);

#endif
