#include "run/supervisor/outage.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* A reason can change with each try, for example by naming a port. The pause
 * between such lines therefore doubles up to this. */
#define QUIET_MAX_US INT64_C(600000000)

static struct outage_kind *kind_of(struct outage *outage, enum status status)
{
    switch (status) {
    case STATUS_LOST:
        return &outage->kinds[0];
    case STATUS_BUSY:
        return &outage->kinds[1];
    case STATUS_CONFLICT:
        return &outage->kinds[2];
    default:
        return &outage->kinds[3];
    }
}

void outage_begin(struct outage *outage, enum status status, struct text why,
                  int64_t now)
{
    struct outage_kind *kind = kind_of(outage, status);

    if (kind->workers++ == 0) {
        kind->since = now;
        text_clean(why, kind->why, sizeof(kind->why));
    }
    if (outage->met++ == 0) {
        outage->quiet_since = now;
        outage->quiet_us = OUTAGE_LASTING_US;
    }
    outage->now++;
}

/* Whether the log already gives this reason as the current one. */
static bool is_logged(const struct outage *outage, const char *why)
{
    if (outage->later[0] != '\0')
        return strcmp(outage->later, why) == 0;
    for (int i = 0; i < OUTAGE_KINDS; i++)
        if (strcmp(outage->kinds[i].why, why) == 0)
            return true;
    return false;
}

void outage_continue(struct outage *outage, struct text why, int64_t now)
{
    char clean[DIAG_MESSAGE_SIZE];

    text_clean(why, clean, sizeof(clean));
    if (now - outage->quiet_since < outage->quiet_us ||
        is_logged(outage, clean))
        return;
    memcpy(outage->later, clean, sizeof(clean));
    outage->later_due = true;
    outage->quiet_since = now;
    outage->quiet_us = outage->quiet_us < QUIET_MAX_US / 2
                           ? 2 * outage->quiet_us
                           : QUIET_MAX_US;
}

bool outage_end(struct outage *outage)
{
    assert(outage->now > 0);
    return --outage->now == 0;
}

/* A worker that recovers and fails again within one outage reports twice. */
static int affected(int reports, int workers)
{
    return reports < workers ? reports : workers;
}

bool outage_line(struct outage *outage, int workers, int64_t now,
                 char line[OUTAGE_LINE_SIZE])
{
    for (int i = 0; i < OUTAGE_KINDS; i++) {
        struct outage_kind *kind = &outage->kinds[i];

        if (kind->workers == 0 || kind->logged ||
            now - kind->since < OUTAGE_GATHER_US)
            continue;
        kind->logged = true;
        if (workers == 1)
            (void)snprintf(line, OUTAGE_LINE_SIZE, "%s; trying again",
                           kind->why);
        else
            (void)snprintf(
                line, OUTAGE_LINE_SIZE, "%d of %d workers: %s; trying again",
                affected(kind->workers, workers), workers, kind->why);
        return true;
    }
    if (!outage->later_due)
        return false;
    outage->later_due = false;
    (void)snprintf(line, OUTAGE_LINE_SIZE, "the outage continues: %s",
                   outage->later);
    return true;
}

const char *outage_lasting(const struct outage *outage, int64_t now)
{
    const struct outage_kind *lost = &outage->kinds[0];
    const struct outage_kind *kind = lost->workers > 0 ? lost
                                                       : &outage->kinds[3];

    if (kind->workers == 0 || now - kind->since < OUTAGE_LASTING_US)
        return NULL;
    return kind->why;
}

void outage_over(struct outage *outage, int workers,
                 char line[OUTAGE_LINE_SIZE])
{
    if (workers == 1)
        (void)snprintf(line, OUTAGE_LINE_SIZE,
                       "the database is available again");
    else
        (void)snprintf(line, OUTAGE_LINE_SIZE,
                       "the database is available again for all %d workers",
                       affected(outage->met, workers));
    *outage = (struct outage){.now = 0};
}
