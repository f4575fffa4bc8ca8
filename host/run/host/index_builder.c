#include "run/host/index_builder.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/db_long_read.h"
#include "driver/net/connector_thread.h"
#include "store/schema/owed_indexes.h"

/* Only a statement with a deadline can be cancelled. */
#define NO_LIMIT_US (INT64_C(300) * 24 * 3600 * CLOCK_SECOND)

struct index_builder {
    struct db_options options;
    struct arena arena;
    struct index_result result; /* the thread owns it until it is idle */
    struct connector_thread *thread;
    atomic_bool abandoned;
};

static void build(void *arg)
{
    struct index_builder *b = arg;
    struct index_result *result = &b->result;
    struct db *db;

    result->status = db_open(&b->options, &db, &result->diag);
    result->connected = result->status == STATUS_OK;
    if (!result->connected)
        return;
    db_long_read_watch(db, &b->abandoned);
    db_deadline(db, clock_monotonic() + NO_LIMIT_US);
    result->status = owed_indexes_create(db, result->table, result->unwanted,
                                         &result->diag);
    db_close(db);
}

enum status index_builder_start(struct db_options options, const char *table,
                                const char *unwanted, void (*wake)(void *),
                                void *wake_data, struct index_builder **builder,
                                struct diag *diag)
{
    struct index_builder *b = mem_alloc(sizeof(*b));
    const enum status status = connector_thread_open(wake, wake_data,
                                                     &b->thread, diag);

    if (status != STATUS_OK) {
        mem_free(b);
        return status;
    }
    /* A concurrent creation waits for older transactions, and holds up no
     * reader or writer meanwhile. */
    options.busy_timeout = 0;
    b->options = options;
    b->result.table = arena_string(&b->arena, text_of(table));
    b->result.unwanted = arena_string(&b->arena, text_of(unwanted));
    connector_thread_start(b->thread, build, b);
    *builder = b;
    return STATUS_OK;
}

struct index_result *index_builder_result(struct index_builder *b)
{
    return connector_thread_busy(b->thread) ? NULL : &b->result;
}

void index_builder_free(struct index_builder *b)
{
    if (b == NULL)
        return;
    b->abandoned = true;
    connector_thread_close(b->thread);
    arena_free(&b->arena);
    mem_free(b);
}
