/*
 * Link dialect -- the catalog queries of the databases that a link reaches.
 */
#ifndef HOST_DRIVER_DB_LINK_LINK_DIALECT_H
#define HOST_DRIVER_DB_LINK_LINK_DIALECT_H

#include "driver/db/link/link.h"

/** The equivalent of source_columns.sql. */
struct text link_dialect_columns(enum link_product product);
/** The equivalent of source_siblings.sql. */
struct text link_dialect_siblings(enum link_product product);

#endif
