#include "engine/recovery/crash_record.h"

#include "engine/batch/outcome.h"
#include "engine/recovery/crash_record_deadline.h"
#include "engine/rows/deadline.h"
#include "engine/rows/registry.h"
#include "sql_statements.h"

#include <stdio.h>
#include <string.h>

/* The working state of one call of crash_record_attempt. */
struct crash {
    const struct consumer_env *env;
    const struct attempt *attempt;
    struct failure failure; /* the reason that is recorded */
    struct consumer_row row;
    struct checkpoints stored;
    struct checkpoint_lock lock;
    bool *held; /* per partition: whether the dead instance leases it */
    size_t nheld;
    struct event_page page;
    /* existing rows at the message's position */
    struct undelivered_recorded *rows;
    size_t nrows;
    struct arena arena;
    struct undelivered_entry *entries; /* rows to insert */
    size_t nentries;
    struct undelivered_failed *failed; /* rows to update */
    size_t nfailed;
    int64_t now; /* deadline_clock */
};

/* --- the reason ----------------------------------------------------------- */

static const char *const kind_words[] = {
    [ATTEMPT_HANDLER] = "handler",           [ATTEMPT_KEY] = "key function",
    [ATTEMPT_ON_ERROR] = "on_error",         [ATTEMPT_RESET] = "reset",
    [ATTEMPT_DEADLINE] = "deadline handler",
};

static void reason_set(struct crash *crash, const struct attempt_end *end)
{
    const struct attempt *a = crash->attempt;
    const char *word = kind_words[a->kind];
    const char *colon = a->where[0] != '\0' ? ": " : "";
    char limit[CLOCK_DURATION_SIZE];

    clock_format_duration(end->limit_us, limit);
    if (end->hung)
        failure_set(
            &crash->failure, false, "timeout",
            "%s%s%s ran longer than limits.time = %s; its worker was killed",
            a->where, colon, word, limit);
    else if (end->signal != 0)
        failure_set(&crash->failure, false, "crash",
                    "%s%sthe worker died in its %s (signal %d, %s)", a->where,
                    colon, word, end->signal, strsignal(end->signal));
    else
        failure_set(&crash->failure, false, "crash",
                    "%s%sthe worker died in its %s (exit code %d)", a->where,
                    colon, word, end->exit_code);
}

/* --- reading -------------------------------------------------------------- */

static enum status read_held(struct crash *crash, const char *instance_id,
                             struct diag *diag)
{
    const struct consumer_env *env = crash->env;
    const struct db_value params[] = {db_string(crash->attempt->type),
                                      db_string(crash->attempt->name),
                                      db_string(instance_id)};
    struct db_rows *rows;
    bool more = false;
    enum status status;

    crash->held = arena_alloc_zero(&crash->arena, (size_t)env->partitions *
                                                      sizeof(*crash->held));
    status = db_query(env->db, DB_BIND_ALL(SQL_CHARGE_PARTITIONS, params),
                      &rows, diag);
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        int64_t partition = db_get_int64(rows, 0);

        if (partition < 0 || partition >= env->partitions)
            continue;
        crash->held[partition] = true;
        crash->nheld++;
    }
    db_rows_close(rows);
    return status;
}

/* Reads the message from its topic. *message is NULL if it has been deleted. */
static enum status read_message(struct crash *crash,
                                const struct message **message,
                                struct diag *diag)
{
    const struct consumer_env *env = crash->env;
    const struct event_filter all = {.ntypes = 0};
    const struct event_range range = {
        .after = crash->attempt->position - 1,
        .upto = crash->attempt->position,
        .limit = 1,
        .byte_limit = 1,
    };
    struct topic *topic = topics_find(&env->topics, crash->attempt->source);
    enum status status = STATUS_OK;

    *message = NULL;
    /* The supervisor has no scripts, so it cannot read a source. It records the
     * message as flawed, which makes the retry read it from the source. */
    if (topic_table_source(crash->attempt->source) != NULL) {
        event_page_add(&crash->page,
                       &(struct message){
                           .position = crash->attempt->position,
                           .id = crash->attempt->message_id,
                           .type = MESSAGE_UNKNOWN_TYPE,
                           .payload = TEXT_LITERAL("null"),
                           .sequence = MESSAGE_NO_SEQUENCE,
                           .flaw = TEXT_LITERAL("the row has not been read"),
                       });
    } else if (topic != NULL) {
        status = event_page_read(topic, env->db, &all, &range, &crash->page,
                                 diag);
    }
    if (status == STATUS_OK && crash->page.count == 1 &&
        crash->page.messages[0].position == crash->attempt->position &&
        memcmp(crash->page.messages[0].id.bytes,
               crash->attempt->message_id.bytes,
               sizeof(crash->attempt->message_id.bytes)) == 0)
        *message = &crash->page.messages[0];
    return status;
}

/* Clears *counts if the attempt no longer matters: the dead instance lost the
 * lease, or the consumer was rebuilt or removed. */
static enum status check_owner(struct crash *crash, const char *instance_id,
                               bool *counts, struct diag *diag)
{
    const struct consumer_env *env = crash->env;
    const struct attempt *a = crash->attempt;
    const struct consumer_name name = {a->type, a->name};
    enum status status = read_held(crash, instance_id, diag);

    *counts = false;
    if (status != STATUS_OK || crash->nheld == 0)
        return status;
    if (a->kind != ATTEMPT_KEY &&
        (a->partition >= env->partitions || !crash->held[a->partition]))
        return STATUS_OK;
    status = registry_read(env->db, &name, &crash->row, diag);
    if (status != STATUS_OK || !crash->row.exists ||
        strcmp(crash->row.id, a->consumer_id) != 0)
        return status;
    status = checkpoint_lock(env->db, crash->row.id, a->source, &crash->stored,
                             &crash->lock, diag);
    if (status == STATUS_REFUSED) /* the consumer was unsubscribed */
        return STATUS_OK;
    if (status != STATUS_OK || crash->lock.epoch != a->epoch)
        return status;
    *counts = true;
    return undelivered_recorded(env->db, crash->row.id, a->source,
                                a->position - 1, a->position, &crash->arena,
                                &crash->rows, &crash->nrows, diag);
}

/* --- writing -------------------------------------------------------------- */

/* A crash in on_error halts the consumer, as an error in on_error does. After
 * any other crash the message is retried, and the retry checks the attempts
 * left. */
static struct undelivered_entry entry_of(const struct crash *crash,
                                         const struct message *message)
{
    const struct attempt *a = crash->attempt;
    struct undelivered_entry entry = {
        .message = message,
        .status = UNDELIVERED_FAILED,
        .failure_count = a->attempt,
        .failure = &crash->failure,
    };

    if (a->kind == ATTEMPT_ON_ERROR)
        entry.status = UNDELIVERED_HALTED;
    else if (retry_policy_allows(&a->retry, a->attempt))
        entry.next_retry_at = outcome_retry_at(&a->retry, message, a->attempt,
                                               crash->now);
    return entry;
}

/* Whether the row needs an update. Rows that wait for an operator or already
 * count this attempt do not. A crash in on_error, and an attempt that was
 * counted in advance, update the reason but not the count. */
static bool counts_more(const struct crash *crash,
                        const struct undelivered_recorded *row)
{
    const struct attempt *a = crash->attempt;
    bool at_rest = row->status == UNDELIVERED_HALTED ||
                   row->status == UNDELIVERED_DEAD_LETTER ||
                   (row->status == UNDELIVERED_DEAD_LETTER_KEY &&
                    row->reason.data != NULL);

    if (at_rest)
        return false;
    return a->kind == ATTEMPT_ON_ERROR || row->failure_count < a->attempt ||
           (row->failure_count == a->attempt &&
            failure_class_is(row->class, FAILURE_UNFINISHED));
}

static void raise_row(struct crash *crash,
                      const struct undelivered_recorded *row,
                      const struct undelivered_entry *entry)
{
    if (counts_more(crash, row))
        crash->failed[crash->nfailed++] = (struct undelivered_failed){row->id,
                                                                      entry};
}

static void insert_for(struct crash *crash,
                       const struct undelivered_entry *entry, int partition)
{
    struct undelivered_entry *added = &crash->entries[crash->nentries++];

    *added = *entry;
    added->partition = partition;
}

/* Whether the row is keyless and in a partition of the dead instance. */
static bool is_ours_without_key(const struct crash *crash,
                                const struct undelivered_recorded *row)
{
    return row->unresolved && row->partition >= 0 &&
           row->partition < crash->env->partitions &&
           crash->held[row->partition];
}

/* A keyless message has a row for each partition that read it. All of them
 * count the same attempt. */
static enum status record_unresolved(struct crash *crash,
                                     struct undelivered_entry *entry,
                                     struct diag *diag)
{
    const struct consumer_env *env = crash->env;
    const struct attempt *a = crash->attempt;
    struct undelivered_keys keys;
    enum status status;

    entry->unresolved = true;
    undelivered_keys_init(&keys, env->partitions);
    status = undelivered_keys_read(env->db, crash->row.id, a->source, &keys,
                                   diag);
    for (size_t i = 0; status == STATUS_OK && i < crash->nrows; i++) {
        const struct undelivered_recorded *row = &crash->rows[i];

        if (!is_ours_without_key(crash, row))
            continue;
        /* the partition already has a row */
        keys.blocked[row->partition] = true;
        raise_row(crash, row, entry);
    }
    for (int p = 0; status == STATUS_OK && p < env->partitions; p++)
        if (crash->held[p] && !keys.blocked[p] &&
            crash->stored.position[p] <= a->after)
            insert_for(crash, entry, p);
    undelivered_keys_free(&keys);
    return status;
}

/* Finds the attempt's row. During a retry, a keyless row represents all keys
 * that the key function now returns for its message. */
static const struct undelivered_recorded *row_of(const struct crash *crash)
{
    const struct attempt *a = crash->attempt;
    const struct undelivered_recorded *found = NULL;

    for (size_t i = 0; i < crash->nrows; i++) {
        const struct undelivered_recorded *row = &crash->rows[i];

        if (row->partition != a->partition)
            continue;
        if (!row->unresolved && text_equal(row->key, text_of(a->key)))
            return row;
        if (row->unresolved && a->after == ATTEMPT_RETRY)
            found = row;
    }
    return found;
}

/* Recovery counts an attempt in a keyless row before it calls the key function.
 * Update that row, because a second row for the key would apply the message
 * twice. A page meets no other keyless row in a partition that it reads. */
static bool record_counted(struct crash *crash, struct undelivered_entry *entry)
{
    bool found = false;

    if (crash->attempt->after == ATTEMPT_RETRY)
        return false;
    for (size_t i = 0; i < crash->nrows; i++) {
        const struct undelivered_recorded *row = &crash->rows[i];

        if (!is_ours_without_key(crash, row))
            continue;
        entry->unresolved = found = true;
        raise_row(crash, row, entry);
    }
    return found;
}

static void record_key(struct crash *crash, struct undelivered_entry *entry)
{
    const struct attempt *a = crash->attempt;
    const struct undelivered_recorded *row = row_of(crash);

    if (row != NULL) {
        entry->unresolved = row->unresolved;
        raise_row(crash, row, entry);
        return;
    }
    if (record_counted(crash, entry))
        return;
    entry->key = a->has_key ? text_of(a->key) : TEXT_NONE;
    if (a->after != ATTEMPT_RETRY &&
        crash->stored.position[a->partition] < a->position)
        insert_for(crash, entry, a->partition);
}

static void log_crash(const struct crash *crash, const struct message *message)
{
    const struct attempt *a = crash->attempt;
    char id[UUID_TEXT_LEN + 1], cause[FAILURE_CAUSE_SIZE];
    const struct log_about about = {
        .consumer = a->name,
        .topic = a->source,
        .position = a->position,
        .message_id = id,
        .alike = cause,
    };

    uuid_format(&a->message_id, id);
    failure_cause(&crash->failure, cause);
    if (a->kind == ATTEMPT_ON_ERROR)
        log_write(crash->env->log, LOG_ERROR, &about,
                  "could not apply %.*s: %s; it halts the consumer",
                  TEXT_ARGS(message->type), crash->failure.reason);
    else
        log_write(crash->env->log, LOG_WARN, &about,
                  "could not apply %.*s: %s; attempt %d of %d",
                  TEXT_ARGS(message->type), crash->failure.reason, a->attempt,
                  a->retry.attempts);
}

/* `message` is NULL if the topic has deleted it. Existing rows are still
 * updated, because they hold a copy. */
static enum status record(struct crash *crash, const struct message *message,
                          struct diag *diag)
{
    const struct consumer_env *env = crash->env;
    const struct attempt *a = crash->attempt;
    const struct message gone = {
        .position = a->position,
        .id = a->message_id,
        .type = TEXT_LITERAL("a message"),
    };
    struct undelivered_entry entry;
    enum status status = deadline_clock(env->db, env->clock, &crash->now, diag);

    if (status != STATUS_OK)
        return status;
    entry = entry_of(crash, message != NULL ? message : &gone);
    crash->entries = arena_alloc(&crash->arena,
                                 (size_t)env->partitions * sizeof(entry));
    crash->failed = arena_alloc(&crash->arena,
                                (crash->nrows + 1) * sizeof(*crash->failed));
    if (a->kind == ATTEMPT_KEY)
        status = record_unresolved(crash, &entry, diag);
    else
        record_key(crash, &entry);
    if (message == NULL)
        crash->nentries = 0; /* no page will read the deleted message */
    if (status == STATUS_OK)
        status = undelivered_fail(env->db, env->names, crash->failed,
                                  crash->nfailed, &crash->arena, diag);
    if (status == STATUS_OK)
        status = undelivered_record(env->db, env->names, crash->row.id,
                                    a->source, crash->entries, crash->nentries,
                                    env->ids, crash->now, &crash->arena, diag);
    if (status == STATUS_OK && entry.status == UNDELIVERED_HALTED &&
        crash->nentries + crash->nfailed > 0 &&
        crash->lock.state == CONSUMER_RUNNING)
        status = registry_set_state(env->db, &crash->row, CONSUMER_HALTED,
                                    HALT_APPLY_ERROR, crash->now, diag);
    return status;
}

static enum status record_within(struct crash *crash, const char *instance_id,
                                 const struct message **message,
                                 struct diag *diag)
{
    bool counts;
    enum status status = check_owner(crash, instance_id, &counts, diag);

    if (status != STATUS_OK || !counts)
        return status;
    status = read_message(crash, message, diag);
    if (status == STATUS_OK)
        status = record(crash, *message, diag);
    return status;
}

enum status crash_record_attempt(const struct consumer_env *env,
                                 const char *instance_id,
                                 const struct attempt *attempt,
                                 const struct attempt_end *end, bool *recorded,
                                 struct diag *diag)
{
    struct crash crash = {.env = env, .attempt = attempt};
    const struct message *message = NULL;
    enum status status;

    *recorded = false;
    reason_set(&crash, end);
    if (attempt->kind == ATTEMPT_DEADLINE)
        return crash_record_deadline(env, attempt, &crash.failure, recorded,
                                     diag);
    if (attempt->kind == ATTEMPT_RESET || attempt->position < 1)
        return STATUS_OK;
    checkpoints_init(&crash.stored, env->partitions);
    status = db_begin(env->db, diag);
    if (status == STATUS_OK) {
        status = record_within(&crash, instance_id, &message, diag);
        if (status == STATUS_OK && crash.nentries + crash.nfailed > 0) {
            status = db_commit(env->db, NULL, diag);
            *recorded = status == STATUS_OK;
        }
        if (!*recorded)
            db_rollback(env->db);
    }
    if (*recorded)
        log_crash(&crash, message != NULL
                              ? message
                              : &(const struct message){
                                    .type = TEXT_LITERAL("a message"),
                                });
    checkpoints_free(&crash.stored);
    event_page_free(&crash.page);
    arena_free(&crash.arena);
    return status;
}
