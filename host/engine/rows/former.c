#include "engine/rows/former.h"

#include "base/digest.h"
#include "sql_statements.h"

/* Records of earlier releases have only this digest, so it must not change. */
static void digest_name(const char *name, char id[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, text_of(name));
    digest_end(&digest, id);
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
    char id[DIGEST_LEN + 1];
    enum status status;

    digest_name(name, id);
    status = db_execute(db, SQL(FORMER_DELETE, db_string(id)), NULL, diag);
    if (status != STATUS_OK || successor == NULL)
        return status;
    return db_execute(db,
                      SQL(FORMER_INSERT, db_string(id), db_string(name),
                          db_string(successor)),
                      NULL, diag);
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
    char id[DIGEST_LEN + 1];

    digest_name(name, id);
    *successor = NULL;
    return db_rows_each(db, SQL(FORMER_READ, db_string(id)), take_successor,
                        &reading, diag);
}
