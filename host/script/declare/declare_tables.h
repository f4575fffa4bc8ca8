/*
 * Declare tables -- reads the DDL file that a declaration names in `tables`.
 * Call from protected code.
 */
#ifndef HOST_SCRIPT_DECLARE_DECLARE_TABLES_H
#define HOST_SCRIPT_DECLARE_DECLARE_TABLES_H

#include "script/declare/declare_build.h"

/** Sets the declaration's tables_file and tables_sql, if it names a file. */
void declare_tables(const struct declare_build *b);

/** Normalizes the text of the DDL file, and lists its tables. Returns the
 * original bytes if that changed them, otherwise TEXT_NONE. */
struct text declare_tables_normalize(const struct declare_build *b);

#endif
