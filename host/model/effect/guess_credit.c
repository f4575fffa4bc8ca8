#include "model/effect/guess_credit.h"

#include "base/sizes.h"

#define EARNINGS 4

/* These bytes cost less than the round trips of a slow start. */
#define INITIAL_CREDIT (32 << 10)

/* A handler for "*" may see any number of event types. */
#define ACCOUNTS_MAX 4096

void guess_credit_free(struct guess_credit *c)
{
    map_free(&c->places);
    arena_free(&c->arena);
    buffer_free(&c->key);
}

void guess_credit_begin(struct guess_credit *c)
{
    c->batch++;
    if (c->places.count < ACCOUNTS_MAX)
        return;
    map_clear(&c->places);
    arena_reset(&c->arena);
    c->accounts = NULL;
}

static struct guess_account *account_of(struct guess_credit *c,
                                        const char *target, struct text type)
{
    const size_t count = c->places.count;
    int64_t place;
    bool added;

    buffer_clear(&c->key);
    buffer_append(&c->key, target, strlen(target) + 1);
    buffer_append_text(&c->key, type);
    place = map_get(&c->places, buffer_text(&c->key));
    if (place != MAP_ABSENT)
        return &c->accounts[place];
    c->accounts = arena_grow(&c->arena, c->accounts, count,
                             sizeof(*c->accounts));
    c->accounts[count] = (struct guess_account){.credit = INITIAL_CREDIT};
    map_put(&c->places, arena_copy(&c->arena, buffer_text(&c->key)),
            (int64_t)count, &added);
    return &c->accounts[count];
}

struct guess_account *guess_credit_lookup(struct guess_credit *c,
                                          const struct guess_batch *batch,
                                          const char *target)
{
    const struct text type = batch->units[batch->at].message->type;
    struct guess_account *a = account_of(c, target, type);
    const size_t first = a->batch == c->batch ? a->unit + 1 : 0;
    size_t skipped = 0;

    /* A guess that wastes more rows per hit would use up its credit. */
    for (size_t i = batch->at; i > first && skipped <= EARNINGS; i--)
        skipped += text_equal(batch->units[i - 1].message->type, type);
    a->close = skipped <= EARNINGS;
    a->batch = c->batch;
    a->unit = batch->at;
    return a;
}

size_t guess_credit_rows(const struct guess_account *a, size_t most)
{
    const size_t ahead = a->close && a->credit > 0 && a->row_bytes > 0
                             ? (size_t)a->credit / a->row_bytes
                             : 0;

    return ahead < most ? 1 + ahead : most;
}

void guess_credit_hit(struct guess_account *a, size_t bytes)
{
    a->credit += EARNINGS * (int64_t)bytes;
    if (a->credit > (int64_t)SIZE(READ_AHEAD_BYTES) + INITIAL_CREDIT)
        a->credit = (int64_t)SIZE(READ_AHEAD_BYTES) + INITIAL_CREDIT;
}

void guess_credit_read(struct guess_account *a, size_t own_bytes, size_t bytes,
                       size_t rows)
{
    a->credit -= (int64_t)(bytes - own_bytes);
    a->row_bytes = bytes / rows;
    if (a->close)
        guess_credit_hit(a, own_bytes);
}
