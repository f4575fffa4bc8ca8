/* Resume -- ends a pause, or removes the cause of a halt. */
#include "engine/operate/operate.h"

#include "base/sizes.h"
#include "engine/operate/dead_letter_change.h"
#include "engine/operate/operate_steps.h"
#include "engine/rows/archived_replay.h"
#include "engine/rows/dead_letter.h"
#include "engine/rows/undelivered.h"
#include "sql_statements.h"
#include "store/source/source_store.h"
#include "store/topic/high_water_mark.h"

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
                                       DEAD_LETTER_TYPE, &op->arena, &letters,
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
    enum status status;

    /* Only a projection has a fingerprint. */
    if (strcmp(op->type, CONSUMER_TYPE_PROJECTION) != 0)
        return STATUS_OK;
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

/* A changed projection is not halted until a host runs its new declaration. */
static bool will_halt(const struct operation *op)
{
    const struct fingerprint *fingerprint = declared_now(op);

    return fingerprint != NULL && op->row.exists &&
           (op->row.state == CONSUMER_RUNNING ||
            op->row.state == CONSUMER_PAUSED) &&
           registry_verdict(&op->row, fingerprint) == FINGERPRINT_CHANGED;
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
    enum status status = operate_decide(op, resume_action(resume->how), result,
                                        &go, diag);

    resume->at = resume->from;
    resume->more = false;
    resume->messages = resume->rows = 0;
    if (status == STATUS_OK && resume->how->accept && will_halt(op)) {
        result->changed = true;
        status = accept_declaration(op, resume->how, result, diag);
    }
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
    return operate_set_state(op, result, diag);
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
    return operate_finish(status, result);
}
