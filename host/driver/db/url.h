/*
 * URL -- facts about a database URL that need no connection: its dialect, its
 * resolved path and its printable form. Higher layers use these functions
 * instead of knowing dialects.
 */
#ifndef HOST_DRIVER_DB_URL_H
#define HOST_DRIVER_DB_URL_H

#include "base/buffer.h"
#include "base/status.h"

#include <stdbool.h>

/** The URL that is used when no database is configured. */
#define DB_URL_DEFAULT "sqlite:moontide.db"

/** A path follows this prefix in the URL of a database file. */
#define DB_URL_FILE "sqlite:"

/** For internal use: a nameless file that disappears with its connection. */
#define DB_URL_TEMPORARY "sqlite::temporary:"

/** The URLs of the databases that send notifications. */
#define DB_URL_NOTIFY_FORMS "postgresql://..."
/** For messages and help: the forms a URL may take. */
#define DB_URL_FORMS                                                           \
    "sqlite:PATH, sqlite::memory:, postgresql://..., mysql://..., "            \
    "mariadb://..., jdbc:h2:... or jdbc:hsqldb:..."

/** The environment variable with the id of the process whose JDBC bridge this
 * process shares. */
#define DB_URL_BRIDGE_OWNER "MOONTIDE_JDBC_OWNER"

/** Folder under sql/ of the URL's dialect, or NULL when the form is unknown. */
const char *db_url_dialect(const char *url);

/** The product's name for messages, or NULL when the form is unknown. */
const char *db_url_kind(const char *url);

/** Whether a server at this URL can have another dialect than db_url_dialect.
 */
bool db_url_is_ambiguous(const char *url);

/** Whether this kind of database allows only one writer at a time. */
bool db_url_single_process(const char *url);

/** Whether the database runs inside this process. */
bool db_url_is_embedded(const char *url);

/** Lets the processes that this one starts share its JDBC bridge. Call it
 * before there are threads. */
void db_url_share_bridge(void);

/** Whether the database disappears with its connection. */
bool db_url_is_memory(const char *url);

/** Whether the URL names a database file, and that file exists. */
bool db_url_file_exists(const char *url);

/** Appends the URL, resolving a relative file path against `folder`. */
void db_url_resolve(const char *url, const char *folder, struct buffer *out);

/** Appends the URL, with the symbolic links in the path of a file resolved. */
void db_url_pin(const char *url, struct buffer *out);

/** Appends the URL with the password, if there is one, masked. */
void db_url_mask(const char *url, struct buffer *out);

/** Masks every URL in a message that quotes arguments or configuration. */
void db_url_mask_message(struct diag *diag);

#define DB_URL_ENCODING                                                        \
    "percent-encode special characters in the password: @ as %%40, / as "      \
    "%%2F, ? as %%3F, & as %%26, = as %%3D and %% as %%25"

/** Replaces the message of a failed connection attempt if the driver may have
 * read part of a password as a host, port, database or option. `delimiters`
 * are the characters at which that driver ends the password before the host. */
void db_url_conceal(const char *url, const char *delimiters, struct diag *diag);

/** Whether two URLs of a server differ at most in the user and the password. */
bool db_url_same_place(const char *a, const char *b);

/** Whether two URLs differ at most in their default schema, so that one
 * connection can read the tables of both. */
bool db_url_same_but_schema(const char *a, const char *b);

/** The URL's path, or NULL if the URL does not name a plain file. */
const char *db_url_file(const char *url);

#endif
