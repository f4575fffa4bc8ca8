#include "base/telemetry/meter.h"

#include "base/clock.h"

static void charge(struct meter *meter)
{
    const int64_t now = clock_monotonic();
    const int64_t took = meter->since != 0 ? now - meter->since : 0;
    enum meter_item phase = meter->phase;

    if (phase == METER_DATABASE && took >= METER_SLOW_CALL_US) {
        meter->slow_us += took;
        if (meter->since < meter->account->locked_until)
            phase = METER_LOCKS;
    }
    meter->account->items[phase] += took;
    meter->since = now;
}

struct meter_account *meter_switch(struct meter *meter,
                                   struct meter_account *account)
{
    struct meter_account *previous = meter != NULL ? meter->account : NULL;

    if (meter == NULL || previous == account)
        return previous;
    if (previous != NULL && meter->since != 0)
        charge(meter);
    if (account == NULL)
        meter->since = 0;
    meter->account = account;
    atomic_store_explicit(&meter->caller, account, memory_order_release);
    return previous;
}

enum meter_item meter_enter(struct meter *meter, enum meter_item phase)
{
    enum meter_item previous;

    if (meter == NULL || meter->account == NULL || meter->phase == phase)
        return phase;
    charge(meter);
    previous = meter->phase;
    meter->phase = phase;
    atomic_store_explicit(&meter->call_began,
                          phase == METER_DATABASE ? meter->since : 0,
                          memory_order_release);
    return previous;
}

struct meter_account *meter_assign(struct meter *meter,
                                   struct meter_account *account)
{
    struct meter_account *previous = meter != NULL ? meter->account : NULL;

    if (previous != NULL && account != NULL)
        meter->account = account;
    return previous;
}

void meter_share(struct meter *meter, struct meter_account *account,
                 int64_t members)
{
    int64_t *shared = meter->shared.items;

    for (int phase = 0; phase < METER_PHASES; phase++) {
        const int64_t part = shared[phase] / members;

        account->items[phase] += part;
        account->items[METER_SHARED_US] += part;
        shared[phase] -= part;
    }
    /* Each member has waited for every round trip, and repeats its page after
     * a conflict. */
    account->items[METER_ROUND_TRIPS] += shared[METER_ROUND_TRIPS];
    account->items[METER_CONFLICTS] += shared[METER_CONFLICTS];
    if (members == 1)
        shared[METER_ROUND_TRIPS] = shared[METER_CONFLICTS] = 0;
}

void meter_await(struct meter_account *account, enum meter_item phase)
{
    account->awaits = phase;
    account->awaits_since = clock_monotonic();
}

void meter_await_end(struct meter_account *account)
{
    if (account->awaits_since == 0)
        return;
    account->items[account->awaits] += clock_monotonic() -
                                       account->awaits_since;
    account->awaits_since = 0;
}

const char *meter_word(enum meter_item item)
{
    static const char *const words[METER_ITEMS] = {
        "lua",      "database", "services",  "locks", "host",
        "messages", "trips",    "conflicts", "shared"};

    return words[item];
}
