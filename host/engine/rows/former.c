#include "engine/rows/former.h"

#include "base/digest.h"
#include "sql_statements.h"

#define PREFIX  "@former:"
#define ID_SIZE (sizeof(PREFIX) + DIGEST_LEN)

/* The prefix and a long name would not fit the column, so the name is
 * digested. */
static void make_id(const char *name, char id[ID_SIZE])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(name));
    digest_end(&digest, stpcpy(id, PREFIX));
}

const char *former_name_of(const struct consumer_name *name,
                           struct arena *arena)
{
    char *text = arena_alloc(arena,
                             strlen(name->type) + strlen(name->name) + 2);

    (void)stpcpy(stpcpy(stpcpy(text, name->type), "@"), name->name);
    return text;
}

enum status former_write(struct db *db, const char *name, const char *successor,
                         struct diag *diag)
{
    char id[ID_SIZE];
    struct db_value params[2];
    enum status status;

    make_id(name, id);
    params[0] = db_string(id);
    params[1] = db_string(successor);
    status = db_execute(db, SQL(EPOCHS_CLEAR, params[0]), NULL, diag);
    if (status != STATUS_OK || successor == NULL)
        return status;
    return db_execute(db, DB_BIND_N(SQL_FORMER_INSERT, params, 2), NULL, diag);
}

struct reading {
    struct arena *arena;
    const char **successor;
};

static enum status take_successor(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    const struct reading *reading = arg;

    (void)diag;
    *reading->successor = arena_string(reading->arena, db_get_text(row, 0));
    return STATUS_OK;
}

enum status former_read(struct db *db, const char *name, struct arena *arena,
                        const char **successor, struct diag *diag)
{
    struct reading reading = {arena, successor};
    char id[ID_SIZE];
    struct db_value param;

    make_id(name, id);
    param = db_string(id);
    *successor = NULL;
    return db_rows_each(db, SQL(FORMER_READ, param), take_successor, &reading,
                        diag);
}
