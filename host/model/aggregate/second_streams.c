/*
 * Tracks what buffered events may have done to streams that other commands use.
 *
 * Invariant: until the buffer is cleared, a stream's state only rises: UNKNOWN,
 * OPEN, WRITTEN, CLOSED. A state that is too high only makes a command bypass
 * the buffer, so undoing a command need not lower it.
 *
 * Example: a command of order O-42 returns an event for ledger L-1. A query
 * finds L-1 open, the event is buffered, and L-1 becomes WRITTEN. More such
 * events may follow. But a command of L-1 itself now bypasses the buffer, whose
 * copy of L-1 lacks the event. A later query that finds L-1 open must not lower
 * the state, or that command would decide on the outdated copy.
 */
#include "model/aggregate/second_streams.h"

#include "model/aggregate/aggregate_parts.h"

#include <assert.h>

struct text second_streams_key(struct text type, struct text id,
                               char key[SECOND_STREAMS_KEY_SIZE])
{
    assert(type.len + id.len < SECOND_STREAMS_KEY_SIZE);
    memcpy(key, type.data, type.len);
    key[type.len] = '\0';
    memcpy(key + type.len + 1, id.data, id.len);
    return (struct text){key, type.len + 1 + id.len};
}

enum second_stream second_streams_get(const struct second_streams *s,
                                      struct text type, struct text id)
{
    char key[SECOND_STREAMS_KEY_SIZE];

    return (enum second_stream)map_get(&s->known,
                                       second_streams_key(type, id, key));
}

static void raise_to(struct second_streams *s, struct arena *arena,
                     struct text type, struct text id, enum second_stream state)
{
    char joined[SECOND_STREAMS_KEY_SIZE];
    const struct text key = arena_copy(arena,
                                       second_streams_key(type, id, joined));
    bool added;

    if (map_put(&s->known, key, state, &added) < state)
        map_set(&s->known, key, state);
}

static enum status read_ahead(struct second_streams *s,
                              const struct dispatch *d, struct text type,
                              struct text id, struct diag *diag)
{
    struct aggregates *a = d->aggregates;
    const struct text *ids;
    const size_t count = s->guess(s->arg, type, id, &ids);
    bool *closed = arena_alloc_zero(&a->arena, count * sizeof(*closed));
    enum status status = event_stream_closings(a->options.store, d->db, type,
                                               ids, count, closed, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        raise_to(s, &a->arena, type, ids[i],
                 closed[i] ? SECOND_STREAM_CLOSED : SECOND_STREAM_OPEN);
    return status;
}

enum status second_streams_check(struct second_streams *s,
                                 const struct dispatch *d,
                                 const struct append_event *event, bool *open,
                                 struct diag *diag)
{
    const struct text type = event->aggregate_type, id = event->aggregate_id;
    enum status status = STATUS_OK;

    *open = false;
    if (s->guess == NULL)
        return STATUS_OK;
    if (second_streams_get(s, type, id) == SECOND_STREAM_UNKNOWN)
        status = read_ahead(s, d, type, id, diag);
    *open = status == STATUS_OK &&
            second_streams_get(s, type, id) != SECOND_STREAM_CLOSED;
    return status;
}

void second_streams_note(struct second_streams *s, struct arena *arena,
                         const struct append_event *event)
{
    const bool closes = text_equal(event->type, TEXT_LITERAL(MESSAGE_CLOSED));

    if (closes || event->expect == APPEND_ANY)
        raise_to(s, arena, event->aggregate_type, event->aggregate_id,
                 closes ? SECOND_STREAM_CLOSED : SECOND_STREAM_WRITTEN);
}
