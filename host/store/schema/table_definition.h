/*
 * Table definition -- the columns that a script's CREATE TABLE statements
 * declare, and whether existing tables have them. IF NOT EXISTS says nothing
 * about a table that it leaves unchanged.
 */
#ifndef HOST_STORE_SCHEMA_TABLE_DEFINITION_H
#define HOST_STORE_SCHEMA_TABLE_DEFINITION_H

#include "driver/db/db.h"
#include "driver/db/shape.h"

/** Parses and consumes the next CREATE TABLE with an unqualified name from
 * `tokens`, the output of sql_scan_tokens. Each column gets only `name`,
 * `declared` and `primary`, in `arena`. */
bool table_definition_next(struct text *tokens, struct arena *arena,
                           struct db_shape *table);

struct table_statement {
    struct text sql;     /* with its leading comments and its semicolon */
    bool defines;        /* it creates an object, and so may commit */
    bool reads;          /* its result may depend on the rows of any table */
    struct text indexed; /* the table of a unique index, or empty */
};

/** Consumes the next statement of a script. From a DELIMITER on, the rest is
 * one statement that defines and reads. */
bool table_definition_statement(struct text *rest, const char *dialect,
                                struct table_statement *statement);

/** Runs a user's script as if each CREATE TABLE and CREATE INDEX had IF NOT
 * EXISTS. */
enum status table_definition_run(struct db *db, struct text script,
                                 struct diag *diag) MUST_CHECK;

/** REFUSED if an existing table lacks a column of the script. With `thorough`,
 * also if its primary key differs or a type is narrower; that creates a
 * temporary table. Call it outside of a transaction. */
enum status table_definition_check(struct db *db, struct text script,
                                   bool thorough, struct diag *diag) MUST_CHECK;

#endif
