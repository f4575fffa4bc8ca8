/* Unsubscribe -- deletes a consumer's rows for one source, or for all. */
#include "engine/operate/operate.h"

#include "engine/operate/operate_steps.h"
#include "engine/rows/dropped_source.h"
#include "engine/rows/former.h"
#include "engine/rows/hole.h"
#include "engine/rows/lost_history.h"
#include "engine/rows/missed_range.h"
#include "engine/rows/renewed_ids.h"
#include "sql_statements.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"

struct unsubscribe {
    const struct operate_unsubscribe *how;
    struct operate_result *result;
};

static enum status check_source(struct operation *op, const char *source,
                                struct diag *diag)
{
    const char **names = arena_alloc(&op->arena,
                                     (op->nsources + 1) * sizeof(*names));
    const char *near;

    for (size_t i = 0; i < op->nsources; i++) {
        if (strcmp(op->sources[i].name, source) == 0)
            return STATUS_OK;
        names[i] = op->sources[i].name;
    }
    names[op->nsources] = NULL;
    near = text_nearest(source, names);
    if (near == NULL && op->nsources > 0)
        near = names[0];
    return diag_set(diag, STATUS_USAGE,
                    "%s '%s' has no checkpoints on topic '%.200s'%s%s%s",
                    op->type, op->name, source,
                    near != NULL ? "; it reads '" : "",
                    near != NULL ? near : "", near != NULL ? "'" : "");
}

static enum status remove_rows(struct operation *op, enum sql_statement which,
                               const char *source, int64_t *count,
                               struct diag *diag)
{
    return db_execute(op->env->db,
                      DB_BIND(which, db_string(op->row.id), db_string(source)),
                      count, diag);
}

/* Deletes the consumer's leases and row. Leases are locked last, as in other
 * transactions. */
static enum status remove_consumer(struct operation *op, struct diag *diag)
{
    const struct db_value name[] = {db_string(op->type), db_string(op->name)};
    const struct db_value id = db_string(op->row.id);
    enum status status = db_execute(
        op->env->db, DB_BIND_ALL(SQL_UNSUBSCRIBE_LEASES, name), NULL, diag);

    if (status != STATUS_OK)
        return status;
    return db_execute(op->env->db, SQL(UNSUBSCRIBE_CONSUMER, id), NULL, diag);
}

/* Deletes in the order that the foreign keys require. */
static enum status remove_all(struct operation *op, const char *source,
                              struct operate_result *result, struct diag *diag)
{
    enum status status = remove_rows(op, SQL_UNSUBSCRIBE_SKIPPED, source,
                                     &result->skipped, diag);

    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        const struct hole_owner owner = {op->env->db, NULL, op->row.id,
                                         op->sources[i].name};

        if (source == NULL || strcmp(source, owner.source) == 0)
            status = holes_clear(&owner, INT64_MAX, diag);
    }
    if (status == STATUS_OK)
        status = remove_rows(op, SQL_UNSUBSCRIBE_UNDELIVERED, source,
                             &result->undelivered, diag);
    if (status == STATUS_OK)
        status = remove_rows(op, SQL_UNSUBSCRIBE_CHECKPOINTS, source,
                             &result->checkpoints, diag);
    if (status != STATUS_OK || !result->gone)
        return status;
    return remove_consumer(op, diag);
}

/* Records that a projection's rows outlive its checkpoints. */
static enum status note_former(struct operation *op, struct diag *diag)
{
    if (strcmp(op->type, CONSUMER_TYPE_PROJECTION) != 0)
        return STATUS_OK;
    return former_write(op->env->db, op->name, op->name, diag);
}

/* Updates the consumer's rows in the state table, and its replay skips. */
static enum status note_state(struct operation *op, const char *source,
                              bool gone, struct diag *diag)
{
    const struct operate_env *env = op->env;
    const bool is_projection = strcmp(op->type, CONSUMER_TYPE_PROJECTION) == 0;
    const struct state_table state = state_table_of(env->db, env->names);
    enum status status = STATUS_OK;

    if (is_projection)
        status = replay_skips_forget(env->db, op->name, gone ? NULL : source,
                                     diag);
    if (status != STATUS_OK)
        return status;
    if (is_projection && gone)
        return lost_history_move(
            &(struct lost_history){NULL, env->db, env->names, op->name}, NULL,
            diag);
    if (is_projection)
        return dropped_source_write(&state, &op->row, source, diag);
    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        const struct missed_ranges none = {
            &state, op->row.id, op->sources[i].name, .arena = &op->arena};

        if (source == NULL || strcmp(source, none.source) == 0)
            status = missed_ranges_write(&none, diag);
    }

    return status == STATUS_OK && gone
               ? renewed_ids_clear(&state, &op->row, diag)
               : status;
}

/* Reports a read model topic that is still enabled but has no reader left. */
static enum status find_unread(struct operation *op, const char *source,
                               struct operate_result *result, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        const char *name = op->sources[i].name;
        struct compaction_holder reader;

        if (read_model_topic_projection(name) == NULL ||
            (source != NULL && strcmp(source, name) != 0))
            continue;
        status = compaction_slowest(op->env->db, text_of(name), &reader, diag);
        if (status == STATUS_OK && !reader.found)
            result->unread = arena_string(&result->arena, text_of(name));
        compaction_holder_free(&reader);
    }
    return status;
}

static bool is_listed(const char *const *names, const char *name)
{
    while (*names != NULL && strcmp(*names, name) != 0)
        names++;
    return *names != NULL;
}

/* Whether the next host start would subscribe the consumer to `source` again.
 * That is false for a source that is no longer declared. */
static bool is_read(const struct operation *op, const char *source)
{
    const struct operate_env *env = op->env;

    if (!operation_is_declared(op) || source == NULL || env->declared == NULL)
        return operation_is_declared(op);
    for (size_t i = 0; env->declared[i] != NULL; i++)
        if (strcmp(env->declared[i], op->name) == 0)
            return is_listed(env->sources[i], source);
    return true;
}

static enum status unsubscribe_it(struct operation *op, void *arg,
                                  struct diag *diag)
{
    struct unsubscribe *unsubscribe = arg;
    const struct operate_unsubscribe *how = unsubscribe->how;
    struct operate_result *result = unsubscribe->result;
    enum operator_action action = how->force || !is_read(op, how->source)
                                      ? OPERATOR_UNSUBSCRIBE_FORCE
                                      : OPERATOR_UNSUBSCRIBE;
    bool go;
    enum status status = operate_decide(op, action, result, &go, diag);

    if (status == STATUS_OK && go && how->source != NULL)
        status = check_source(op, how->source, diag);
    if (status != STATUS_OK || !go)
        return status;
    result->gone = how->source == NULL || op->nsources <= 1;
    if (!result->gone) {
        /* the consumer keeps its state for its other sources */
        result->after = result->before;
        result->reason_after = result->reason_before;
    }
    status = remove_all(op, how->source, result, diag);
    if (status == STATUS_OK)
        status = note_former(op, diag);
    if (status == STATUS_OK)
        status = note_state(op, how->source, result->gone, diag);
    if (status == STATUS_OK)
        status = find_unread(op, how->source, result, diag);
    return status;
}

enum status operate_unsubscribe(const struct operate_env *env,
                                const char *consumer,
                                const struct operate_unsubscribe *how,
                                struct operate_result *result,
                                struct diag *diag)
{
    struct unsubscribe unsubscribe = {how, result};

    *result = (struct operate_result){.arena = ARENA_EMPTY};
    return operate_finish(
        operation_run(env, consumer, true, unsubscribe_it, &unsubscribe, diag),
        result);
}
