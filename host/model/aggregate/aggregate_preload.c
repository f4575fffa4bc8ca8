#include "model/aggregate/aggregate_parts.h"

#include "driver/db/db_queue_query.h"
#include "sql_statements.h"

struct asked {
    struct aggregate_command **commands;
    size_t count;
};

enum status aggregates_hold_erasures(struct aggregates *aggregates,
                                     struct db *db, struct diag *diag)
{
    const struct aggregates_options *options = &aggregates->options;

    if (!options->erasable)
        return STATUS_OK;
    return db_write(db, SQL(ERASURE_GATE_PASS), diag);
}

enum status aggregates_begin(struct aggregates *aggregates, struct db *db,
                             const struct aggregate_command *command,
                             struct diag *diag)
{
    enum status status;

    if (!command->by_tags && !aggregates->options.erasable)
        return STATUS_OK;
    status = db_begin(db, diag);
    return status == STATUS_OK ? aggregates_hold_erasures(aggregates, db, diag)
                               : status;
}

static enum status take_known(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct asked *asked = arg;
    struct uuid id = db_get_uuid(row, 0);

    (void)diag;
    for (size_t i = 0; i < asked->count; i++)
        if (uuid_equal(&id, &asked->commands[i]->command_id))
            asked->commands[i]->fresh_id = false;
    return STATUS_OK;
}

static enum status preload_ids(struct aggregates *a, struct db *db,
                               struct aggregate_command **commands,
                               size_t count, struct diag *diag)
{
    struct asked *asked = arena_alloc(&a->arena, sizeof(*asked));
    struct text *ids = arena_alloc(&a->arena, count * sizeof(*ids));
    struct db_value param;
    size_t n = 0;

    for (size_t i = 0; i < count; i++) {
        char id[UUID_TEXT_LEN + 1];

        if (commands[i]->fresh_id)
            continue;
        uuid_format(&commands[i]->command_id, id);
        ids[n++] = arena_copy(&a->arena, text_of(id));
        commands[i]->fresh_id = true;
    }
    if (n == 0)
        return STATUS_OK;
    param = db_texts(ids, n);
    *asked = (struct asked){commands, count};
    return db_queue_query(db, SQL(COMMAND_RESULTS_KNOWN, param), take_known,
                          asked, -1, diag);
}

enum status aggregates_preload(struct aggregates *aggregates, struct db *db,
                               struct aggregate_command **commands,
                               size_t count, struct diag *diag)
{
    enum status status = preload_ids(aggregates, db, commands, count, diag);

    return status == STATUS_OK
               ? aggregate_tags_preload(aggregates, db, commands, count, diag)
               : status;
}
