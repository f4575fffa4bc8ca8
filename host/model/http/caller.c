#include "model/http/caller.h"

#include "base/memory.h"
#include "driver/net/rate.h"
#include "engine/step/retry_turn.h"
#include "engine/step/step.h"
#include "model/http/journal.h"

/* The responses kept for a message are dropped if the message is absent from
 * this many batches. */
#define AGE_MAX 100

/* After a blocking call, this many messages get a transaction each. */
#define ISOLATED_MESSAGES 32

struct entry {
    struct uuid message;
    struct buffer key;
    struct journal journal;
    int failed_attempt;
    int age;
    bool used; /* the entry was used in this step */
};

struct caller {
    struct listener *listener;
    const struct delivery_rule *rule;
    struct call_store *store;
    struct entry *entries;
    size_t count;
    struct entry *running;
    struct journal fresh; /* journal of a handler run that has no entry yet */
    size_t admitted;      /* units admitted in this step */
    size_t messages;      /* messages that the admitted units belong to */
    int64_t position;     /* position of the last admitted unit */
    int isolated;         /* remaining messages that get a transaction each */
    bool needs_isolation; /* the last admitted unit needs its own transaction */
    bool closed;          /* the rest of the batch is left out */
    bool suspended;
    bool has_called, lacks;
    int64_t rate_at, delay;
};

static bool admit(void *self, const struct unit *unit)
{
    struct caller *c = self;
    int waiting = 0;

    c->running = NULL;
    for (size_t i = 0; !c->closed && i < c->count; i++) {
        struct entry *e = &c->entries[i];
        bool same_key = text_equal(buffer_text(&e->key), unit->key);

        if (e->used && e->journal.suspended)
            c->closed = same_key || ++waiting >= c->rule->concurrency;
        if (same_key && uuid_equal(&e->message, &unit->message->id))
            c->running = e;
    }
    if (c->closed)
        return false;
    if (c->running != NULL && c->running->failed_attempt != 0 &&
        c->running->failed_attempt != unit->attempt)
        journal_clear(&c->running->journal);
    if (unit->message->position < c->position) /* the batch is repeated */
        c->messages = 0;
    c->messages += c->messages == 0 || unit->message->position != c->position;
    c->position = unit->message->position;
    c->admitted++;
    listener_set_scope(
        c->listener,
        journal_begin(c->running != NULL ? &c->running->journal : &c->fresh,
                      c->store, NULL, c->isolated > 0));
    return true;
}

static void judge(void *self, const struct unit *unit,
                  enum apply_verdict *verdict)
{
    struct caller *c = self;
    struct entry *e = c->running;

    c->has_called |= c->fresh.reached > 0;
    c->lacks |= e != NULL ? e->journal.lacks : c->fresh.lacks;
    if (e == NULL && c->fresh.reached > 0) {
        c->entries = mem_grow(c->entries, c->count + 1, sizeof(*e));
        e = &c->entries[c->count++];
        *e = (struct entry){.message = unit->message->id, .journal = c->fresh};
        buffer_append_text(&e->key, unit->key);
        c->fresh = (struct journal){.count = 0};
    }
    journal_clear(&c->fresh);
    if (e != NULL) {
        e->used = true;
        e->failed_attempt = *verdict != APPLY_DONE && !e->journal.suspended
                                ? unit->attempt
                                : 0;
        c->suspended |= e->journal.suspended;
        c->needs_isolation = journal_needs_isolation(&e->journal);
        if (e->journal.blocks && c->isolated > 0)
            c->isolated = ISOLATED_MESSAGES;
    }
    if (!c->suspended)
        return;
    /* A failure is recorded by the pass that commits. Until then, no later unit
     * may run. */
    c->closed = c->needs_isolation || *verdict == APPLY_STUCK ||
                (*verdict == APPLY_FAILED &&
                 (e == NULL || !e->journal.suspended));
    *verdict = APPLY_DONE;
}

static bool is_suspended(const void *self)
{
    return caller_is_suspended(self);
}

static void forget(struct caller *c, bool all)
{
    size_t kept = 0;

    for (size_t i = 0; i < c->count; i++) {
        struct entry *e = &c->entries[i];

        if (!all && !e->used && ++e->age < AGE_MAX) {
            c->entries[kept++] = *e;
            continue;
        }
        journal_clear(&e->journal);
        buffer_free(&e->key);
    }
    c->count = kept;
}

struct caller *caller_new(struct listener *listener,
                          const struct declaration *declaration,
                          const struct effects_options *effects)
{
    struct caller *c = mem_alloc(sizeof(*c));

    c->listener = listener;
    c->store = call_store_new(effects);
    c->rule = &declaration->delivery;
    listener_set_gate(listener,
                      (struct listener_gate){admit, judge, is_suspended, c});
    return c;
}

void caller_free(struct caller *c)
{
    if (c == NULL)
        return;
    forget(c, true);
    call_store_free(c->store);
    mem_free(c->entries);
    mem_free(c);
}

bool caller_is_suspended(const struct caller *c)
{
    return c->suspended;
}

bool caller_has_called(const struct caller *c)
{
    return c->has_called;
}

bool caller_take_lack(struct caller *c)
{
    const bool lacks = c->lacks && !c->suspended;

    c->lacks &= !lacks;
    return lacks;
}

int64_t caller_delay(const struct caller *c)
{
    return c->delay;
}

static void limit_batch(struct consumer *consumer, size_t limit)
{
    consumer_limit_batch(consumer, limit);
    consumer_retry_one(consumer);
}

/* Shortens the next batch to what the rate allows. */
static bool may_start(struct caller *c, struct consumer *consumer, int64_t mark)
{
    int64_t now = consumer_time(consumer->env);
    size_t allowed = (size_t)rate_allowance(&c->rate_at, c->rule->interval_us,
                                            now);

    c->delay = allowed == 0 && (consumer_is_behind(consumer, mark) ||
                                (consumer_runs(consumer) &&
                                 retry_turn_is_due(consumer)))
                   ? c->rate_at - now
                   : 0;
    if (allowed > 0)
        limit_batch(consumer, allowed);
    return allowed > 0;
}

static enum status step(struct caller *c, struct consumer *consumer,
                        const struct high_water_mark *mark, bool *worked,
                        struct diag *diag)
{
    const int64_t applied = consumer->counters.applied;
    const int64_t failed = consumer->counters.failed;
    enum status status;

    for (size_t i = 0; i < c->count; i++) {
        if (journal_waits(&c->entries[i].journal))
            return STATUS_OK;
        c->entries[i].used = false;
    }
    if (c->rule->interval_us > 0 && !c->suspended &&
        !may_start(c, consumer, mark->mark))
        return STATUS_OK;
    c->admitted = c->messages = 0;
    c->closed = c->suspended = c->needs_isolation = false;
    if (c->isolated > 0)
        consumer_isolate(consumer);
    status = step_consumer(consumer, mark, worked, diag);
    if (status == STATUS_BUSY && c->suspended) {
        /* The batch must commit before it takes further messages. */
        if (c->needs_isolation && c->messages == 1)
            c->isolated = ISOLATED_MESSAGES;
        limit_batch(consumer,
                    c->messages - (c->needs_isolation && c->messages > 1));
        *worked = true;
        return STATUS_OK;
    }
    if (status == STATUS_OK && c->admitted > 0) {
        c->rate_at += (int64_t)c->admitted * c->rule->interval_us;
        c->isolated -= c->isolated > 0;
        /* A message can still fail after its handler has returned. */
        for (size_t i = 0; consumer->counters.applied > applied &&
                           consumer->counters.failed == failed && i < c->count;
             i++)
            if (c->entries[i].used)
                journal_complete(&c->entries[i].journal);
        forget(c, false);
    }
    return status;
}

enum status caller_step(struct caller *c, struct consumer *consumer,
                        const struct high_water_mark *mark, bool *worked,
                        struct diag *diag)
{
    enum status status = call_store_save(c->store, diag); /* after an error */

    if (status == STATUS_OK)
        status = step(c, consumer, mark, worked, diag);
    return status == STATUS_OK ? call_store_save(c->store, diag) : status;
}
