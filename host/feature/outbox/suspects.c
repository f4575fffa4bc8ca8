#include "feature/outbox/suspects.h"

#include "base/hash.h"

/* A message can be blamed after this many refusals, or this many other
 * failures. */
#define REFUSALS_MIN 2
#define FAILURES_MIN 4

static size_t find(const struct suspects *suspects, struct text id)
{
    uint64_t hash = suspects->count > 0 ? hash_fnv1a64(id) : 0;
    size_t at = 0;

    while (at < suspects->count && suspects->items[at].id != hash)
        at++;
    return at;
}

static struct suspect take(struct suspects *suspects, size_t at)
{
    struct suspect taken = suspects->items[at];

    memmove(&suspects->items[at], &suspects->items[at + 1],
            (--suspects->count - at) * sizeof(taken));
    return taken;
}

int suspects_failures(const struct suspects *suspects, struct text id)
{
    size_t at = find(suspects, id);

    return at < suspects->count ? suspects->items[at].failures : 0;
}

static bool is_uncertain(const struct connector_result *result)
{
    return result->outcome == CONNECTOR_OUTAGE &&
           result->doubt != CONNECTOR_DOUBT_NONE;
}

/* Returns whether the destination worked for the whole batch. */
static bool weigh(struct suspects *suspects, const struct cloudevent *events,
                  const struct connector_result *results, size_t count)
{
    size_t sent = 0, trailing = 0; /* new failures after the last success */
    bool recovered = false;

    for (size_t i = 0; i < count; i++) {
        size_t at = find(suspects, events[i].id);

        if (results[i].outcome != CONNECTOR_SENT) {
            trailing += results[i].outcome == CONNECTOR_OUTAGE &&
                        at == suspects->count;
            continue;
        }
        sent++;
        trailing = 0;
        if (at < suspects->count) {
            take(suspects, at);
            recovered = true;
        }
    }
    if (sent > 0 || trailing > 0)
        suspects->outage = sent == 0 || trailing > 1;
    for (size_t i = 0; sent > 0 && i < suspects->count; i++)
        suspects->items[i].alone = !recovered;
    return sent > 0 && !recovered && !suspects->outage;
}

static const struct suspect *note(struct suspects *suspects, struct text id,
                                  bool alone)
{
    size_t at = find(suspects, id);
    struct suspect suspect = {.id = hash_fnv1a64(id), .alone = alone};

    if (at < suspects->count)
        suspect = take(suspects, at);
    else if (suspects->count == SUSPECTS_MAX)
        take(suspects, 0);
    suspect.failures += suspect.failures < INT16_MAX;
    suspects->items[suspects->count] = suspect;
    return &suspects->items[suspects->count++];
}

void suspects_judge(struct suspects *suspects, const struct cloudevent *events,
                    struct connector_result *results, size_t count)
{
    bool works = weigh(suspects, events, results, count);

    for (size_t i = 0; i < count; i++) {
        bool refused = results[i].doubt == CONNECTOR_DOUBT_REFUSED;
        const struct suspect *suspect;

        if (!is_uncertain(&results[i]))
            continue;
        suspect = note(suspects, events[i].id, works);
        if (suspect->alone && !suspects->outage &&
            suspect->failures >= (refused ? REFUSALS_MIN : FAILURES_MIN))
            results[i].outcome = CONNECTOR_REJECTED;
        else if (works && refused)
            results[i].outcome = CONNECTOR_UNTRIED;
    }
}
