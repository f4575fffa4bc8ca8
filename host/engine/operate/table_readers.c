#include "engine/operate/table_readers.h"

#include "sql_statements.h"
#include "store/source/source.h"

struct progress {
    bool subscribed, has_read; /* for the topic in question */
    const char *undeclared;    /* an undeclared source that was read, or NULL */
};

/* `declared` may be NULL if progress->undeclared is not needed. */
static enum status read_progress(struct operation *op, const char *id,
                                 const char *topic,
                                 const struct source_declarations *declared,
                                 struct progress *progress, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(
        op->env->db, SQL(STATUS_CHECKPOINTS, db_string(id)), &rows, diag);

    *progress = (struct progress){.undeclared = NULL};
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        const char *name = arena_string(&op->arena, db_get_text(rows, 0));
        const char *source = topic_table_source(name);
        const bool read = !db_is_null(rows, 2) && db_get_int64(rows, 2) > 0;

        if (strcmp(name, topic) == 0) {
            progress->subscribed = true;
            progress->has_read |= read;
        } else if (read && source != NULL && declared != NULL &&
                   source_declaration_find(declared, source) == NULL) {
            progress->undeclared = source;
        }
    }
    db_rows_close(rows);
    return status;
}

/* --- a restored source ---------------------------------------------------- */

static enum status list_consumers(struct operation *op,
                                  struct halted_readers *h, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(op->env->db, SQL(STATUS_CONSUMERS), &rows,
                                  diag);

    h->names = NULL;
    h->count = 0;
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        h->names = arena_grow(&h->arena, h->names, h->count, sizeof(*h->names));
        h->names[h->count++] = (struct consumer_name){
            arena_string(&h->arena, db_get_text(rows, 1)),
            arena_string(&h->arena, db_get_text(rows, 2))};
    }
    db_rows_close(rows);
    return status;
}

/* Reads the consumer's row and progress, under its lock if it reads the topic.
 * The first read avoids waiting for the batches of other consumers. */
static enum status read_locked(struct operation *op,
                               const struct consumer_name *name,
                               const char *topic, struct progress *progress,
                               struct diag *diag)
{
    const struct operate_env *env = op->env;
    enum status status = registry_read(env->db, name, &op->row, diag);

    if (status == STATUS_OK && op->row.exists)
        status = read_progress(op, op->row.id, topic, NULL, progress, diag);
    if (status != STATUS_OK || !progress->subscribed)
        return status;
    status = operation_lock(op, op->row.id, diag);
    if (status == STATUS_OK)
        status = read_progress(op, op->row.id, topic, NULL, progress, diag);
    if (status == STATUS_OK)
        status = registry_read(env->db, name, &op->row, diag);
    return status;
}

enum status table_readers_halt_in(struct operation *op,
                                  struct halted_readers *h, struct diag *diag)
{
    const struct operate_env *env = op->env;
    enum status status = list_consumers(op, h, diag);

    for (size_t i = 0; status == STATUS_OK && i < h->count; i++) {
        struct progress progress = {.undeclared = NULL};

        status = read_locked(op, &h->names[i], h->topic, &progress, diag);
        if (status == STATUS_OK && progress.has_read &&
            op->row.state != CONSUMER_REBUILDING &&
            op->row.halt_reason != HALT_MISSING_HISTORY)
            status = registry_set_state(env->db, &op->row, CONSUMER_HALTED,
                                        HALT_MISSING_HISTORY,
                                        clock_now(env->clock), diag);
        else
            h->names[i].type = NULL;
    }
    return status;
}

void table_readers_log(const struct halted_readers *h, const struct log *log)
{
    for (size_t i = 0; i < h->count; i++)
        if (h->names[i].type != NULL)
            log_write(log, LOG_ERROR,
                      &(struct log_about){.consumer = h->names[i].name,
                                          .topic = h->topic},
                      "halted with MISSING_HISTORY: %s " SOURCE_RESTORED,
                      h->topic);
}

static enum status halt_all(struct operation *op, void *arg, struct diag *diag)
{
    return table_readers_halt_in(op, arg, diag);
}

enum status table_readers_halt(const struct operate_env *env, const char *topic,
                               const struct log *log, struct diag *diag)
{
    struct halted_readers h = {.topic = topic};
    enum status status = operation_run(env, NULL, false, halt_all, &h, diag);

    if (status == STATUS_OK)
        table_readers_log(&h, log);
    arena_free(&h.arena);
    return status;
}

/* --- a renamed source ----------------------------------------------------- */

struct newcomer {
    const struct consumer_name *name;
    const char *topic;
    const struct source_declarations *declared;
};

static enum status check_new(struct operation *op, void *arg, struct diag *diag)
{
    const struct newcomer *n = arg;
    struct progress progress = {.undeclared = NULL};
    enum status status = registry_read(op->env->db, n->name, &op->row, diag);

    if (status == STATUS_OK && op->row.exists)
        status = read_progress(op, op->row.id, n->topic, n->declared, &progress,
                               diag);
    if (status != STATUS_OK || progress.subscribed ||
        progress.undeclared == NULL)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s '%s' has checkpoints of the source '%s', which is no "
                    "longer declared, so reading %s could repeat or skip "
                    "effects; restore the source's name, or run `moontide "
                    "unsubscribe %s --source " TOPIC_TABLE
                    "%s` if the rows are different",
                    n->name->type, n->name->name, progress.undeclared, n->topic,
                    n->name->name, progress.undeclared);
}

enum status table_readers_check_new(const struct operate_env *env,
                                    const struct consumer_name *name,
                                    const char *topic,
                                    const struct source_declarations *declared,
                                    struct diag *diag)
{
    struct newcomer newcomer = {name, topic, declared};

    return operation_check(env, check_new, &newcomer, diag);
}

static bool is_listed(const char *const *topics, const char *topic)
{
    while (*topics != NULL && strcmp(*topics, topic) != 0)
        topics++;
    return *topics != NULL;
}

/* Sets *removed to a source that was read and is not in `topics`, or to NULL.
 */
static enum status find_removed(struct operation *op, const char *id,
                                const char *const *topics, const char *prefix,
                                const char **removed, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(
        op->env->db, SQL(STATUS_CHECKPOINTS, db_string(id)), &rows, diag);

    *removed = NULL;
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        const char *name = arena_string(&op->arena, db_get_text(rows, 0));

        if (strncmp(name, prefix, strlen(prefix)) == 0 &&
            !is_listed(topics, name) && !db_is_null(rows, 2) &&
            db_get_int64(rows, 2) > 0)
            *removed = name;
    }
    db_rows_close(rows);
    return status;
}

enum status table_readers_check_replaced(const struct operate_env *env,
                                         const char *id,
                                         const char *const *topics,
                                         const char *prefix, struct diag *diag)
{
    struct operation op = {.env = env, .arena = ARENA_EMPTY};
    const char *removed;
    enum status status = find_removed(&op, id, topics, prefix, &removed, diag);

    for (; status == STATUS_OK && removed != NULL && *topics != NULL;
         topics++) {
        struct progress progress;

        if (strncmp(*topics, prefix, strlen(prefix)) != 0)
            continue;
        status = read_progress(&op, id, *topics, NULL, &progress, diag);
        if (status == STATUS_OK && !progress.has_read)
            status = diag_set(diag, STATUS_REFUSED,
                              "has read %s and now reads %s instead", removed,
                              *topics);
    }
    arena_free(&op.arena);
    return status;
}
