/*
 * Typed schema -- creates the tables of a typed event, compares them with its
 * declaration, and writes migration candidates. It never alters a table.
 */
#ifndef HOST_MODEL_TYPED_TYPED_SCHEMA_H
#define HOST_MODEL_TYPED_TYPED_SCHEMA_H

#include "model/typed/typed_store.h"

#define TYPED_SCHEMA_NOTICE                                                    \
    "-- This SQL is a migration candidate. You alone are responsible for "     \
    "reviewing,\n"                                                             \
    "-- testing and approving it before it is applied to any database. That "  \
    "includes\n"                                                               \
    "-- data, ordering, compatibility, locking, execution time, backups and "  \
    "recovery.\n"                                                              \
    "-- Moontide does not guarantee that it is correct.\n"

/** Appends the SQL that makes the tables match the declaration, and SQL
 * comments about unused columns. */
enum status typed_schema_migration(const struct typed_env *env,
                                   const struct event_type *type,
                                   struct buffer *out,
                                   struct diag *diag) MUST_CHECK;

/** What happens if the type has no table yet. */
enum typed_creation { TYPED_MUST_EXIST, TYPED_MAY_BE_NEW, TYPED_CREATE };

/** Checks the type's tables, and creates them if `creation` allows. CONFIG if a
 * migration is needed. No transaction may be open. */
enum status typed_schema_prepare(const struct typed_env *env,
                                 const struct event_type *type,
                                 enum typed_creation creation,
                                 struct diag *diag) MUST_CHECK;

/** CONFIG: a table's name is too long with the prefix. Needs no database. */
enum status typed_schema_check_names(const struct typed_env *env,
                                     const struct event_type *type,
                                     struct diag *diag) MUST_CHECK;

#endif
