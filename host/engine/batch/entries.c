#include "engine/batch/entries.h"

#include "base/memory.h"
#include "engine/batch/alias.h"
#include "engine/core/observe.h"
#include "sql_statements.h"

#include <stdio.h>

void entries_add(struct consumer *c, const struct undelivered_entry *entry)
{
    if (c->batch.nentries == c->batch.entries_capacity) {
        c->batch.entries_capacity = c->batch.entries_capacity == 0
                                        ? 16
                                        : 2 * c->batch.nentries;
        c->batch.entries = mem_grow(c->batch.entries, c->batch.entries_capacity,
                                    sizeof(*c->batch.entries));
    }
    c->batch.entries[c->batch.nentries++] = *entry;
}

const struct failure *entries_keep_failure(struct consumer *c,
                                           const struct failure *failure)
{
    struct failure *copy = arena_alloc(&c->arena, sizeof(*copy));

    *copy = *failure;
    return copy;
}

void entries_log_failure(const struct consumer *c,
                         const struct message *message, enum log_level level,
                         const struct failure *failure, const char *follows)
{
    char id[UUID_TEXT_LEN + 1], cause[FAILURE_CAUSE_SIZE];
    const struct log_about about = {
        .consumer = c->name.name,
        .topic = c->source,
        .position = message->position,
        .message_id = id,
        .alike = cause,
    };

    uuid_format(&message->id, id);
    failure_cause(failure, cause);
    log_write(c->env->log, level, &about, "could not apply %.*s: %s; %s",
              TEXT_ARGS(message->type), failure->reason, follows);
}

static void log_entry(const struct consumer *c,
                      const struct undelivered_entry *e)
{
    int64_t wait = e->next_retry_at - consumer_clock(c->env);
    enum log_level level = LOG_ERROR;
    double seconds;
    char follows[96];

    if (alias_is_parking(e->failure)) {
        entries_log_failure(c, e->message, LOG_WARN, e->failure,
                            "until then it is listed as a dead letter");
        return;
    }
    switch (e->status) {
    case UNDELIVERED_FAILED:
        level = failure_class_is(e->failure->class, FAILURE_READ_SOON)
                    ? LOG_DEBUG
                    : LOG_WARN;
        seconds = wait > 0 ? (double)wait / (double)CLOCK_SECOND : 0;
        if (e->failure_count == 0)
            snprintf(follows, sizeof(follows),
                     "no attempt is counted; checking again in %.3f s",
                     seconds);
        else
            snprintf(follows, sizeof(follows),
                     "attempt %d of %d, retrying in %.3f s", e->failure_count,
                     c->options.policy.retry.attempts, seconds);
        break;
    case UNDELIVERED_HALTED:
        snprintf(follows, sizeof(follows), "it halts the consumer (attempt %d)",
                 e->failure_count);
        break;
    case UNDELIVERED_DEAD_LETTER_KEY:
        snprintf(follows, sizeof(follows),
                 "it is a dead letter and blocks its key (attempt %d)",
                 e->failure_count);
        break;
    case UNDELIVERED_DEAD_LETTER:
    case UNDELIVERED_WAITING:
        snprintf(follows, sizeof(follows), "it is a dead letter (attempt %d)",
                 e->failure_count);
        break;
    }
    entries_log_failure(c, e->message, level, e->failure, follows);
}

void entries_report_one(struct consumer *c, const struct undelivered_entry *e)
{
    if (!failure_class_is(e->failure->class, FAILURE_READ_SOON))
        observe_failed(c, e->failure);
    if (e->status == UNDELIVERED_FAILED &&
        e->next_retry_at < c->retries.next_at)
        c->retries.next_at = e->next_retry_at;
    log_entry(c, e);
}

void entries_report(struct consumer *c)
{
    if (c->batch.nentries > 0)
        c->retries.any = true;
    for (size_t i = 0; i < c->batch.nentries; i++) {
        const struct undelivered_entry *e = &c->batch.entries[i];

        if (e->failure == NULL)
            c->retries.needs_recheck = true;
        if (e->unresolved && e->status != UNDELIVERED_DEAD_LETTER)
            c->held.blocked[e->partition] = true;
        /* A keyless message has a row per partition, but is reported once. */
        if (e->failure == NULL ||
            (i > 0 && e->unresolved && e->message == e[-1].message))
            continue;
        entries_report_one(c, e);
    }
    for (size_t i = 0; i < c->batch.nskipping; i++) {
        const struct skip *skip = &c->batch.skipping[i];

        observe_failed(c, skip->failure);
        entries_log_failure(c, skip->message, LOG_WARN, skip->failure,
                            "it is skipped");
    }
}

void entries_add_waiting(struct consumer *c, const struct unit *unit,
                         enum key_hold hold)
{
    entries_add(c, &(struct undelivered_entry){
                       .message = unit->message,
                       .key = unit->key,
                       .partition = unit->partition,
                       .status = hold == KEY_DEAD ? UNDELIVERED_DEAD_LETTER_KEY
                                                  : UNDELIVERED_WAITING,
                   });
}

void entries_add_skip(struct consumer *c, const struct unit *unit,
                      bool every_key, const struct failure *failure)
{
    if (c->batch.nskipping == c->batch.skipping_capacity) {
        c->batch.skipping_capacity = c->batch.skipping_capacity == 0
                                         ? 16
                                         : 2 * c->batch.nskipping;
        c->batch.skipping = mem_grow(c->batch.skipping,
                                     c->batch.skipping_capacity,
                                     sizeof(*c->batch.skipping));
    }
    c->batch.skipping[c->batch.nskipping++] = (struct skip){
        .position = unit->message->position,
        .partition = unit->partition,
        .key = unit->key,
        .every_key = every_key,
        .message = unit->message,
        .failure = failure,
    };
}

enum status entries_record(struct consumer *c, bool halt, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    enum status status;

    alias_index_added(&c->aliases, c->batch.entries, c->batch.nentries);
    status = undelivered_record(env->db, env->names, c->row.id, c->source,
                                c->batch.entries, c->batch.nentries, env->ids,
                                clock_now(env->clock), &c->arena, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->batch.nskipping; i++)
        status = skips_record(env->db, c->row.id, c->source,
                              &c->batch.skipping[i], diag);
    for (size_t i = 0; i < c->batch.nentries; i++)
        halt |= c->batch.entries[i].status == UNDELIVERED_HALTED;
    if (status != STATUS_OK || !halt)
        return status;
    c->batch.halts = true;
    c->row.state = CONSUMER_HALTED;
    c->row.halt_reason = HALT_APPLY_ERROR;
    return registry_set_state(env->db, &c->row, CONSUMER_HALTED,
                              HALT_APPLY_ERROR, clock_now(env->clock), diag);
}

enum status entries_fence_others(const struct consumer *c, struct diag *diag)
{
    const struct text self = text_of(c->env->instance);

    return db_write(c->env->db,
                    SQL(OWNERSHIP_FENCE, db_string(c->name.type),
                        db_string(c->name.name), db_texts(&self, 1)),
                    diag);
}
