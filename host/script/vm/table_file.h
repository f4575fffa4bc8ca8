/*
 * Table file -- a Lua file that returns a table, such as the configuration. It
 * runs in an environment that has only env "NAME" and file "PATH". The table's
 * leaves are reported as flat entries: "poll.min_interval" = "5ms".
 */
#ifndef HOST_SCRIPT_VM_TABLE_FILE_H
#define HOST_SCRIPT_VM_TABLE_FILE_H

#include "base/buffer.h"
#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

struct lua_State;

enum table_kind {
    TABLE_STRING,
    TABLE_NUMBER,
    TABLE_BOOLEAN,
    TABLE_LIST, /* a list of strings, or an empty table */
};

/** One leaf of the table. The whole table `app` is a single entry, with its Lua
 * expression in `string` and its secrets in `items`. */
struct table_entry {
    const char *key; /* dotted path */
    enum table_kind kind;
    struct text string;
    double number;
    bool boolean;
    const struct text *items;
    size_t nitems;
};

/** Returns OK to continue. The entry is valid during the call. */
typedef enum status (*table_entry_fn)(void *arg,
                                      const struct table_entry *entry,
                                      struct diag *diag);

/** Supplies the content for file "PATH", and learns what `env` missed. */
struct table_file_reader {
    enum status (*read)(void *arg, const char *path, struct buffer *content,
                        struct diag *diag);
    void *arg;
    /* Gets each variable that is unset and was read without a default, once.
     * The list ends with NULL, and the caller frees it. May be NULL. */
    char ***unset;
    /* Gets the result of app_spelled_find, which the caller frees. May be
     * NULL. */
    char **spelled;
};

enum status table_file_read(const char *path, struct buffer *source,
                            struct diag *diag) MUST_CHECK;
/** Evaluates the bytes of `path`, and reports the entries sorted by key.
 * CONFIG, with "file:line" if known, if they do not compile, raise an error,
 * return no table, or contain a value of an unsupported type. Without a
 * `reader`, `file` calls table_file_read. */
enum status table_file_run(const char *path, struct text source,
                           const struct table_file_reader *reader,
                           table_entry_fn fn, void *arg,
                           struct diag *diag) MUST_CHECK;

/** Like table_file_run, for a table on the stack of a Lua state (testing kit).
 * It can raise only a memory error. */
enum status table_file_visit(struct lua_State *L, int index, const char *name,
                             table_entry_fn fn, void *arg,
                             struct diag *diag) MUST_CHECK;

#endif
