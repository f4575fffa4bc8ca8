#include "driver/db/db_on_commit.h"

#include "base/memory.h"
#include "driver/db/db_core.h"

#define HELD (-1) /* the depth of a call whose commit is pending */

struct db_commit_call {
    db_on_commit_fn call;
    void *arg;
    struct buffer data;
    int depth; /* never lower than that of an earlier call */
};

void db_on_commit(struct db *db, db_on_commit_fn call, void *arg,
                  struct text data)
{
    db->calls = mem_grow(db->calls, db->ncalls + 1, sizeof(*db->calls));
    db->calls[db->ncalls] = (struct db_commit_call){call, arg, BUFFER_EMPTY,
                                                    db->depth};
    buffer_append_text(&db->calls[db->ncalls++].data, data);
}

void db_on_commit_run(const struct db *db)
{
    for (size_t i = 0; i < db->ncalls; i++)
        db->calls[i].call(db->calls[i].arg, buffer_text(&db->calls[i].data));
}

void db_on_commit_hold(struct db *db)
{
    for (size_t i = 0; i < db->ncalls; i++)
        db->calls[i].depth = HELD;
}

void db_on_commit_settle(struct db *db, bool committed)
{
    size_t held = 0;

    for (; held < db->ncalls && db->calls[held].depth == HELD; held++) {
        struct db_commit_call *call = &db->calls[held];

        if (committed)
            call->call(call->arg, buffer_text(&call->data));
        buffer_free(&call->data);
    }
    db->ncalls -= held;
    for (size_t i = 0; i < db->ncalls; i++)
        db->calls[i] = db->calls[held + i];
}

void db_on_commit_cancel(struct db *db, int depth)
{
    while (db->ncalls > 0 && db->calls[db->ncalls - 1].depth >= depth)
        buffer_free(&db->calls[--db->ncalls].data);
    if (db->ncalls == 0) {
        mem_free(db->calls);
        db->calls = NULL;
    }
}

void db_on_commit_release(struct db *db)
{
    for (size_t i = db->ncalls; i > 0 && db->calls[i - 1].depth > db->depth;
         i--)
        db->calls[i - 1].depth = db->depth;
}
