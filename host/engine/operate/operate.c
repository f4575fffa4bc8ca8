#include "engine/operate/operate.h"

#include "base/sizes.h"
#include "engine/operate/dead_letter_change.h"
#include "engine/operate/operation.h"
#include "engine/rows/archived_replay.h"
#include "engine/rows/dead_letter.h"
#include "engine/rows/dropped_source.h"
#include "engine/rows/former.h"
#include "engine/rows/held_return.h"
#include "engine/rows/hole.h"
#include "engine/rows/lost_history.h"
#include "engine/rows/missed_range.h"
#include "engine/rows/owner.h"
#include "engine/rows/renewed_ids.h"
#include "engine/rows/undelivered.h"
#include "sql_statements.h"
#include "store/source/source_store.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"

#include <inttypes.h>

void operate_result_free(struct operate_result *result)
{
    arena_free(&result->arena);
}

/* --- transitions ---------------------------------------------------------- */

/* Resets the result and looks up the transition for the current state. *go is
 * true if there is anything to do. */
static enum status decide(struct operation *op, enum operator_action action,
                          struct operate_result *result, bool *go,
                          struct diag *diag)
{
    const struct consumer_row *row = &op->row;
    const struct transition *t = row->exists
                                     ? transition_find(action, row->state,
                                                       row->halt_reason)
                                     : transition_of_new(action);
    struct arena arena = result->arena;

    arena_reset(&arena);
    *result = (struct operate_result){
        .type = arena_string(&arena, text_of(op->type)),
        .name = arena_string(&arena, text_of(op->name)),
        .before = row->state,
        .after = row->state,
        .reason_before = row->halt_reason,
        .reason_after = row->halt_reason,
        .unchanged = t->text,
    };
    result->arena = arena;
    *go = t->kind == TRANSITION_TO || t->kind == TRANSITION_GONE;
    if (t->kind == TRANSITION_REFUSED)
        return diag_set(diag, STATUS_REFUSED, "%s '%s' %s", op->type, op->name,
                        t->text);
    if (!*go)
        return STATUS_OK;
    result->changed = true;
    result->after = t->state;
    result->reason_after = HALT_NONE;
    return STATUS_OK;
}

static enum status set_state(struct operation *op,
                             const struct operate_result *result,
                             struct diag *diag)
{
    return registry_set_state(op->env->db, &op->row, result->after,
                              result->reason_after, clock_now(op->env->clock),
                              diag);
}

/* --- pause ---------------------------------------------------------------- */

/* Such a halt lasts only until a host begins the rebuild. */
static bool awaits_rebuild(const struct operation *op)
{
    const struct operate_env *env = op->env;

    for (size_t i = 0; env->rebuilds != NULL && env->declared[i] != NULL; i++)
        if (env->rebuilds[i] && strcmp(env->declared[i], op->name) == 0)
            return op->row.halt_reason == HALT_DECLARATION_CHANGED;
    return false;
}

static enum status pause_it(struct operation *op, void *arg, struct diag *diag)
{
    struct operate_result *result = arg;
    bool go;
    enum status status = decide(op, OPERATOR_PAUSE, result, &go, diag);

    if (status == STATUS_OK && awaits_rebuild(op)) {
        go = result->changed = true;
        result->after = CONSUMER_PAUSED;
        result->reason_after = HALT_NONE;
    }
    return status == STATUS_OK && go ? set_state(op, result, diag) : status;
}

/* Frees the result on failure, so callers free it only on success. */
static enum status finish(enum status status, struct operate_result *result)
{
    if (status != STATUS_OK)
        operate_result_free(result);
    return status;
}

enum status operate_pause(const struct operate_env *env, const char *consumer,
                          struct operate_result *result, struct diag *diag)
{
    *result = (struct operate_result){.arena = ARENA_EMPTY};
    return finish(operation_run(env, consumer, false, pause_it, result, diag),
                  result);
}

/* --- resume --------------------------------------------------------------- */

/* Progress through the topics of a consumer. */
struct place {
    size_t source;
    int64_t after; /* position */
};

struct resume {
    const struct operate_resume *how;
    struct operate_result *result;
    struct place from, at;  /* before and after this transaction */
    bool more;              /* another transaction is needed */
    int64_t messages, rows; /* retried or skipped by this transaction */
    int64_t all_messages,
        all_rows; /* retried or skipped by earlier transactions */
};

static enum status retry_or_skip(struct operation *op, struct resume *resume,
                                 const struct letters *letters,
                                 struct diag *diag)
{
    int64_t rows = 0;
    enum status status = resume->how->past
                             ? dead_letters_skip(op->env, letters,
                                                 resume->how->every_key,
                                                 &op->arena, &rows, diag)
                             : dead_letters_retry(op->env, letters, &op->arena,
                                                  diag);

    resume->messages += letters->total;
    resume->rows += rows;
    return status;
}

/* Retries or skips as many halted messages of the current topic as fit into one
 * transaction. */
static enum status retry_or_skip_page(struct operation *op,
                                      struct resume *resume, struct diag *diag)
{
    const struct operate_env *env = op->env;
    const struct dead_letter_filter filter = {
        .status = undelivered_status_word(UNDELIVERED_HALTED),
    };
    struct dead_letter_span span = {
        .consumer_id = op->row.id,
        .source = op->sources[resume->at.source].name,
        .after = resume->at.after,
        .through = INT64_MAX,
    };
    struct letters letters;
    enum status status = dead_letter_span_cut(env->db, &span, filter.status,
                                              SIZE(OPERATION_ROWS), diag);

    if (status == STATUS_OK)
        status = dead_letter_span_read(env->db, &filter, &span,
                                       DEAD_LETTER_BARE, &op->arena, &letters,
                                       diag);
    if (status == STATUS_OK)
        status = retry_or_skip(op, resume, &letters, diag);
    resume->more = span.through != INT64_MAX;
    if (resume->more)
        resume->at.after = span.through;
    else
        resume->at = (struct place){resume->at.source + 1, 0};
    return status;
}

static enum status retry_or_skip_rest(struct operation *op,
                                      struct resume *resume, struct diag *diag)
{
    enum status status = STATUS_OK;

    while (status == STATUS_OK && !resume->more &&
           resume->at.source < op->nsources)
        status = retry_or_skip_page(op, resume, diag);
    return status;
}

/* Retries or skips as many halted messages as fit into one transaction. The
 * consumer stays halted until none is left. The last of several transactions
 * scans again from the start, because the consumer may have run in between. */
static enum status retry_or_skip_halting(struct operation *op,
                                         struct resume *resume,
                                         struct diag *diag)
{
    enum status status = retry_or_skip_rest(op, resume, diag);

    if (status != STATUS_OK || resume->more || resume->all_messages == 0)
        return status;
    resume->at = (struct place){0, 0};
    return retry_or_skip_rest(op, resume, diag);
}

/* Reads the topic's start. For a source, it uses the start that hosts have
 * stored, so that an operator needs neither the scripts nor the source's
 * database. Sets *sparse if rows can remain below the start. That applies to
 * Moontide stores, which are the only sources without an origin. */
static enum status read_start(const struct operate_env *env, const char *topic,
                              struct high_water_mark *mark, bool *sparse,
                              struct diag *diag)
{
    struct source_stored stored;
    enum status status;

    if (topic_table_source(topic) == NULL)
        return high_water_mark_read(env->db, topic, mark, diag);
    status = source_store_read(env->db, env->names, topic, &stored, diag);
    mark->start = stored.start;
    *sparse = stored.origin == 0;
    return status;
}

/* Marks the consumer as incomplete, unless its events have been restored. */
static enum status accept_archived(struct operation *op,
                                   struct operate_result *result,
                                   struct diag *diag)
{
    const struct operate_env *env = op->env;
    struct event_filter filter = {.ntypes = 0};
    int64_t through;
    bool missing;
    enum status status;

    for (size_t i = 0; env->declared != NULL && env->declared[i] != NULL; i++)
        if (strcmp(env->declared[i], op->name) == 0)
            filter = env->store_filters[i];
    status = archived_replay_read(env->db, op->row.id, &filter, &through,
                                  &missing, NULL, diag);
    if (status != STATUS_OK || !missing)
        return status;
    if (through > result->incomplete_through)
        result->incomplete_through = through;
    return archived_replay_flag(env->db, op->row.id, TOPIC_EVENT_STORE, through,
                                diag);
}

/* Moves checkpoints that lie in missing history to the end of the gap, and
 * marks them as incomplete. */
static enum status accept_gaps(struct operation *op,
                               struct operate_result *result, struct diag *diag)
{
    const struct operate_env *env = op->env;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        const struct operation_source *source = &op->sources[i];
        struct high_water_mark mark;
        bool sparse = false;

        status = read_start(env, source->name, &mark, &sparse, diag);
        if (status == STATUS_OK && strcmp(source->name, TOPIC_EVENT_STORE) == 0)
            status = accept_archived(op, result, diag);
        if (status != STATUS_OK || source->lowest >= mark.start)
            continue;
        const struct db_value params[] = {db_string(op->row.id),
                                          db_string(source->name),
                                          db_integer(mark.start)};

        status = sparse ? archived_replay_flag(env->db, op->row.id,
                                               source->name, mark.start, diag)
                        : db_execute(
                              env->db,
                              DB_BIND_ALL(SQL_CHECKPOINT_ACCEPT_GAP, params),
                              NULL, diag);
        if (mark.start > result->incomplete_through)
            result->incomplete_through = mark.start;
    }
    return status;
}

/* Returns the declared fingerprint, or NULL if the consumer is undeclared. */
static const struct fingerprint *declared_now(const struct operation *op)
{
    const struct operate_env *env = op->env;

    for (size_t i = 0; env->declared != NULL && env->declared[i] != NULL; i++)
        if (strcmp(op->type, env->types[i]) == 0 &&
            strcmp(env->declared[i], op->name) == 0)
            return env->fingerprints[i];
    return NULL;
}

/* Stores the current declaration's fingerprint without a rebuild. */
static enum status accept_declaration(struct operation *op,
                                      const struct operate_resume *how,
                                      struct operate_result *result,
                                      struct diag *diag)
{
    const struct fingerprint *fingerprint = declared_now(op);
    struct state_table state;
    enum status status;

    /* Another kind of consumer was halted because it might repeat work. */
    if (strcmp(op->type, CONSUMER_TYPE_PROJECTION) != 0) {
        status = state_table_open(&state, op->env->db, op->env->names, diag);
        return status == STATUS_OK
                   ? held_return_end(&state, &op->row, NULL, diag)
                   : status;
    }
    if (fingerprint == NULL)
        return diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' %s, and --accept needs its current declaration", op->type,
            op->name,
            op->env->declared == NULL ? "cannot be compared: the scripts do "
                                        "not load (`moontide check` shows why)"
                                      : "is not declared by the scripts");
    status = how->admit(how->arg, &op->row, op->name, diag);
    if (status != STATUS_OK)
        return status;
    result->declaration_accepted = true;
    return registry_fingerprint_accept(op->env->db, &op->row, fingerprint,
                                       diag);
}

static enum operator_action resume_action(const struct operate_resume *how)
{
    if (how->past)
        return OPERATOR_RESUME_PAST;
    return how->accept ? OPERATOR_RESUME_ACCEPT : OPERATOR_RESUME;
}

static enum status resume_it(struct operation *op, void *arg, struct diag *diag)
{
    struct resume *resume = arg;
    struct operate_result *result = resume->result;
    bool go;
    enum status status = decide(op, resume_action(resume->how), result, &go,
                                diag);

    resume->at = resume->from;
    resume->more = false;
    resume->messages = resume->rows = 0;
    if (status != STATUS_OK || !go)
        return status;
    switch (result->reason_before) {
    case HALT_APPLY_ERROR:
        status = retry_or_skip_halting(op, resume, diag);
        break;
    case HALT_MISSING_HISTORY:
        status = accept_gaps(op, result, diag);
        break;
    case HALT_DECLARATION_CHANGED:
        status = accept_declaration(op, resume->how, result, diag);
        break;
    case HALT_NONE:
        break;
    }
    if (status != STATUS_OK || resume->more)
        return status;
    return set_state(op, result, diag);
}

enum status operate_resume(const struct operate_env *env, const char *consumer,
                           const struct operate_resume *how,
                           struct operate_result *result, struct diag *diag)
{
    struct resume resume = {.how = how, .result = result};
    enum status status;

    *result = (struct operate_result){.arena = ARENA_EMPTY};
    do {
        status = operation_run(env, consumer, false, resume_it, &resume, diag);
        if (status != STATUS_OK)
            break;
        resume.from = resume.at;
        resume.all_messages += resume.messages;
        resume.all_rows += resume.rows;
    } while (resume.more);
    if (status != STATUS_OK)
        (void)operation_report_done(resume.all_messages,
                                    how->past ? "messages were skipped"
                                              : "messages were retried",
                                    diag);
    result->changed |= resume.all_messages > 0;
    result->undelivered = resume.all_rows;
    *(how->past ? &result->skipped : &result->retried) = resume.all_messages;
    return finish(status, result);
}

/* --- unsubscribe ---------------------------------------------------------- */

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

    if (status == STATUS_OK)
        status = owner_forget(op->env->db, op->row.id, diag);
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

/* Records that a projection's rows outlive its checkpoints. An application with
 * only SQL projections may lack the privilege, which must not prevent the
 * unsubscribe. */
static enum status note_former(struct operation *op, struct diag *diag)
{
    struct db *db = op->env->db;
    enum status status;

    if (strcmp(op->type, CONSUMER_TYPE_PROJECTION) != 0)
        return STATUS_OK;
    status = db_savepoint(db, diag);
    if (status == STATUS_OK)
        status = former_write(db, op->name, op->name, diag);
    if (status == STATUS_PERMANENT)
        return db_rollback_to(db, diag);
    return status == STATUS_OK ? db_release(db, diag) : status;
}

/* Updates the consumer's rows in the state table. */
static enum status note_state(struct operation *op, const char *source,
                              bool gone, struct diag *diag)
{
    const struct operate_env *env = op->env;
    const bool is_projection = strcmp(op->type, CONSUMER_TYPE_PROJECTION) == 0;
    struct state_table state;
    enum status status;

    if (is_projection && gone)
        return lost_history_move(
            &(struct lost_history){NULL, env->db, env->names, op->name}, NULL,
            diag);
    status = state_table_open(&state, env->db, env->names, diag);
    if (status != STATUS_OK)
        return status;
    if (is_projection)
        return dropped_source_write(&state, &op->row, source, diag);
    for (size_t i = 0; status == STATUS_OK && i < op->nsources; i++) {
        struct missed_ranges ranges = {&state, &op->row, op->sources[i].name,
                                       .arena = &op->arena};

        if (source == NULL || strcmp(source, ranges.source) == 0)
            status = missed_ranges_clear(&ranges, diag);
    }
    if (status == STATUS_OK)
        status = held_return_end(&state, &op->row, source, diag);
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
    enum status status = decide(op, action, result, &go, diag);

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
    return finish(
        operation_run(env, consumer, true, unsubscribe_it, &unsubscribe, diag),
        result);
}
