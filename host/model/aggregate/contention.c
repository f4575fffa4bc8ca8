/*
 * Repeating a transaction after a conflict shows which streams have grown. A
 * "turn" is a lock that excludes other consumers' dispatching transactions.
 * Each stream has a note with its "heat": CALM, SHARED, HOT or EXCLUDED.
 *
 * Invariant: a stream's heat only rises, until it expires after CONTENTION_US.
 * Heat selects locks and buffering, but the append still checks the stream, so
 * a missing or wrong note costs only time.
 *
 * Example: on PostgreSQL, a batch reads stock S-1 at sequence number 7, and
 * conflicts. Its repetition takes a turn and finds 8, so S-1 is SHARED: turns
 * continue while it is used, for at most CONTENTION_US after the last conflict.
 * That batch conflicts too, and the third finds 9. The writer evidently takes
 * no turns, so S-1 is HOT: in each transaction, its commands bypass the buffer
 * until one has appended, which locks the stream. Otherwise a busy HTTP client
 * could defeat every batch. Other streams stay CALM.
 *
 * EXCLUDED marks a stream that is too long to buffer.
 *
 * A transaction that has assumed an empty stream can conflict without any other
 * writer. Its repetition takes no turn, and reads the stream.
 */
#include "model/aggregate/contention.h"

#include "base/memory.h"

/* A stream that finds no free slot in the hash table is not tracked. */
#define NOTES  2048
#define PROBES 8

/* How many transactions take turns after a conflict. The number grows if
 * conflicts recur, because a deadlock does not show all the shared streams. */
#define TURNS_MIN    4
#define TURNS_GROWTH 16
#define TURNS_MAX    65536

/* The new streams in a row that an assumption needs. A wrong one repeats a
 * transaction, so each multiplies the number by 2 to the power DOUBT_BITS. */
#define CREATIONS_ASSUMED INT64_C(32)
#define DOUBT_BITS        3
#define DOUBTS_MAX        8

#define END_UNKNOWN INT64_MIN

enum heat { CALM, SHARED, HOT, EXCLUDED };

struct contention_note {
    uint64_t stream;
    int64_t transaction, end; /* the last one to use it; the end it first saw */
    int64_t until;            /* when it is calm again */
    enum heat heat;
    bool held; /* that transaction has appended to it */
};

void contention_free(struct contention *c)
{
    mem_free(c->notes);
}

void contention_begin(struct contention *c, int64_t now)
{
    if (c->notes == NULL)
        c->notes = mem_alloc(NOTES * sizeof(*c->notes));
    c->assumes = false;
    if (now - c->lost_at >= CONTENTION_US)
        c->turns = c->turns_left = 0;
    if (c->lost) {
        if (c->turns == 0)
            c->turns = TURNS_MIN;
        else if (!c->turn && c->turns < TURNS_MAX)
            c->turns *= TURNS_GROWTH;
        c->turns_left = c->turns;
        c->lost_at = now;
    }
    c->cautious = c->lost && c->turn;
    c->repeats = c->lost;
    c->lost = false;
    c->turn = c->turns_left > 0;
    c->turns_left -= c->turn;
    c->now = now;
    c->transaction++;
}

static struct contention_note *note_of(struct contention *c, uint64_t stream)
{
    struct contention_note *oldest = NULL;

    for (size_t i = 0; c->notes != NULL && i < PROBES; i++) {
        struct contention_note *note = &c->notes[(stream + i) % NOTES];

        if (note->until <= c->now)
            note->heat = CALM;
        if (note->stream == stream)
            return note;
        if (note->heat == CALM &&
            (oldest == NULL || note->transaction < oldest->transaction))
            oldest = note;
    }
    if (oldest != NULL)
        *oldest = (struct contention_note){.stream = stream,
                                           .end = END_UNKNOWN};
    return oldest;
}

static void warm(const struct contention *c, struct contention_note *note,
                 enum heat heat)
{
    if (heat < note->heat)
        return;
    note->heat = heat;
    note->until = c->now + CONTENTION_US;
}

static void use(struct contention *c, struct contention_note *note, int64_t end)
{
    if (note->transaction == c->transaction)
        return;
    if (c->repeats && note->transaction == c->transaction - 1 &&
        note->end != END_UNKNOWN && end > note->end)
        warm(c, note, c->cautious ? HOT : SHARED);
    if (note->heat != CALM)
        c->turns_left = c->turns;
    note->transaction = c->transaction;
    note->end = end;
    note->held = false;
}

bool contention_admits(struct contention *c, uint64_t stream, int64_t end)
{
    struct contention_note *note = note_of(c, stream);

    if (note == NULL)
        return true;
    use(c, note, end);
    return note->heat < HOT || (note->heat == HOT && note->held);
}

bool contention_trusts(const struct contention *c, int64_t creations)
{
    return creations >= CREATIONS_ASSUMED << DOUBT_BITS * c->doubts;
}

bool contention_assume(struct contention *c)
{
    if (c->turn || c->transaction == c->repetition)
        return false;
    c->assumes = true;
    return true;
}

bool contention_retract(struct contention *c)
{
    if (!c->assumes || !c->lost)
        return false;
    c->assumes = c->lost = false;
    c->doubts += c->doubts < DOUBTS_MAX;
    c->repetition = c->transaction + 1;
    return true;
}

void contention_bypassed(struct contention *c, uint64_t stream, bool appended)
{
    struct contention_note *note = note_of(c, stream);

    if (note == NULL)
        return;
    use(c, note, END_UNKNOWN);
    note->held |= appended;
    if (c->lost)
        warm(c, note, SHARED);
}

void contention_exclude(struct contention *c, uint64_t stream)
{
    struct contention_note *note = note_of(c, stream);

    if (note != NULL)
        warm(c, note, EXCLUDED);
}

bool contention_excludes(struct contention *c, uint64_t stream)
{
    const struct contention_note *note = note_of(c, stream);

    return note != NULL && note->heat == EXCLUDED;
}
