/*
 * Keeps streams in memory, decides commands on them, and appends later.
 *
 * Invariant: a command sees its stream as it was read, followed by the events
 * of the earlier buffered commands. It is buffered only if nothing but another
 * writer can make its append fail, because its handler will have returned by
 * then. Any other command is left to aggregate_dispatch.
 *
 * Example: A-7 is read at sequence number 4 with a balance of 100. Withdrawing
 * 80 adds event 5 in memory, so a second withdrawal of 80 is rejected. The
 * append expects 4. If another writer has added an event, the whole transaction
 * conflicts and is repeated.
 *
 * To save queries, a stream can be "read ahead": together with others, before
 * its command is dispatched. No append checks such a stream if its commands
 * were rejected, failed, were undone or wrote only to other streams, so
 * `verify` reads its end again. Otherwise a withdrawal could be rejected
 * although a deposit had committed before it was dispatched. A stream that is
 * assumed to be empty is checked in the same ways.
 */
#include "model/aggregate/dispatch_buffer.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "driver/db/traits.h"
#include "model/aggregate/aggregate_parts.h"
#include "model/aggregate/creations.h"
#include "sql_statements.h"
#include "store/topic/events/append.h"

/* After a conflict despite the exclusive lock, a transaction buffers few
 * commands, which leaves outside writers little time between the read and the
 * append. */
#define CAUTIOUS_COMMANDS 8

/* The bytes of a stream's or an event's ids and numbers on the wire. */
#define ROW_BYTES 128

struct buffered_stream {
    struct event_stream events; /* not `whole` if it cannot be buffered */
    struct snapshot snapshot;
    int64_t stored_end;
    size_t unused_bytes; /* see dispatch_buffer_use */
    bool continues;      /* only its first page was read */
    bool verified;       /* a write has checked `stored_end` */
    bool assumed;        /* to be empty */
};

struct buffered_command {
    struct dispatch *dispatch;
    struct buffered_stream *stream;
    size_t nevents; /* of the stream before the command */
    struct snapshot snapshot;
    bool current; /* see dispatch_buffer_note_current */
    bool undone;  /* writes nothing, but its handler saw the result */
};

void dispatch_buffer_free(struct dispatch_buffer *b)
{
    map_free(&b->places);
    map_free(&b->ids);
    map_free(&b->seconds.known);
    contention_free(&b->contention);
}

void dispatch_buffer_clear(struct dispatch_buffer *b)
{
    if (!b->active)
        return;
    map_clear(&b->places);
    map_clear(&b->ids);
    map_clear(&b->seconds.known);
    b->streams = NULL;
    b->commands = NULL;
    b->nstreams = b->count = b->written = 0;
    b->active = false;
}

/* --- taking turns --------------------------------------------------------- */

void dispatch_buffer_begin(struct dispatch_buffer *b, bool lockless)
{
    dispatch_buffer_clear(b);
    b->in_batch = true;
    b->lockless = lockless;
    b->dispatches = false;
}

void dispatch_buffer_follow_rows(struct dispatch_buffer *b, const struct db *db)
{
    b->lockless |= (db_abilities(db) & DB_CAN_SEQUENCE) == 0;
}

enum status dispatch_buffer_lock(struct dispatch_buffer *b,
                                 struct aggregates *a, struct db *db,
                                 struct diag *diag)
{
    enum status status;
    bool turn;

    if (b->dispatches)
        return STATUS_OK;
    b->dispatches = true;
    contention_begin(&b->contention, clock_monotonic());
    turn = b->contention.turn;
    if (b->lockless ||
        (db_abilities(db) & (turn ? DB_CAN_MANY_HOSTS : DB_CAN_SEQUENCE)) == 0)
        return STATUS_OK;
    /* The erasure lock always comes first, which prevents a deadlock. */
    status = aggregates_hold_erasures(a, db, diag);
    if (status != STATUS_OK)
        return status;
    return db_write(db, DB_BIND(turn ? SQL_DISPATCH_TURN : SQL_DISPATCH_SHARE),
                    diag);
}

static uint64_t hash_of(const struct aggregate_command *command)
{
    return 31 * hash_fnv1a64(command->aggregate) + hash_fnv1a64(command->id);
}

static void note_status(struct dispatch_buffer *b, enum status status,
                        const struct diag *diag)
{
    b->contention.lost |= status == STATUS_CONFLICT &&
                          !db_is_lock_timeout(diag);
}

void dispatch_buffer_note(struct dispatch_buffer *b,
                          const struct aggregate_command *command,
                          const struct aggregate_outcome *outcome,
                          enum status status, const struct diag *diag)
{
    note_status(b, status, diag);
    contention_bypassed(&b->contention, hash_of(command),
                        status == STATUS_OK && outcome->nevents > 0);
}

/* Whether no trigger, rule or foreign key could notice a late append. */
static enum status is_plain(const struct aggregates *a, struct db *db,
                            struct text type, bool *plain, struct diag *diag)
{
    const struct traits *traits;
    enum status status = traits_of(
        db, event_store_table(a->options.store, type), &traits, diag);

    *plain = status == STATUS_OK && traits->reach < TRAITS_TABLES;
    return status;
}

enum status dispatch_buffer_admits(const struct dispatch_buffer *b,
                                   const struct aggregates *a, struct db *db,
                                   const struct declaration *d, bool *admits,
                                   struct diag *diag)
{
    *admits = (!b->contention.cautious || b->count < CAUTIOUS_COMMANDS) &&
              (!b->active || a->arena.used < SIZE(READ_AHEAD_BYTES));
    return *admits ? is_plain(a, db, text_of(d->name), admits, diag)
                   : STATUS_OK;
}

/* --- reading -------------------------------------------------------------- */

static struct buffered_stream *find(const struct dispatch_buffer *b,
                                    const struct declaration *d, struct text id)
{
    char key[SECOND_STREAMS_KEY_SIZE];
    const int64_t place = map_get(
        &b->places, second_streams_key(text_of(d->name), id, key));

    return place != MAP_ABSENT ? b->streams[place] : NULL;
}

bool dispatch_buffer_has_stream(const struct dispatch_buffer *b,
                                const struct declaration *d, struct text id)
{
    return find(b, d, id) != NULL;
}

size_t dispatch_buffer_use(struct dispatch_buffer *b,
                           const struct declaration *d, struct text id)
{
    struct buffered_stream *s = find(b, d, id);
    const size_t bytes = s->unused_bytes;

    s->unused_bytes = 0;
    return bytes;
}

bool dispatch_buffer_has_id(const struct dispatch_buffer *b, struct text id)
{
    return map_get(&b->ids, id) != MAP_ABSENT;
}

static enum status begin(struct dispatch_buffer *b, struct aggregates *a,
                         struct db *db, struct diag *diag)
{
    enum status status;

    if (b->active)
        return STATUS_OK;
    b->active = true;
    aggregates_reset(a);
    status = aggregates_hold_erasures(a, db, diag);
    return status == STATUS_OK ? dispatch_buffer_lock(b, a, db, diag) : status;
}

static size_t size_of(const struct event_stream *events,
                      const struct snapshot *snapshot)
{
    size_t bytes = ROW_BYTES + snapshot->state.len;

    for (size_t i = 0; i < events->count; i++)
        bytes += ROW_BYTES + events->messages[i].payload.len +
                 events->messages[i].metadata.len;
    return bytes;
}

static void keep(struct dispatch_buffer *b, struct arena *arena,
                 const struct declaration *d, const struct event_stream *events,
                 const struct snapshot *snapshot)
{
    struct buffered_stream *s = arena_alloc(arena, sizeof(*s));
    char key[SECOND_STREAMS_KEY_SIZE];
    bool added;

    *s = (struct buffered_stream){
        *events,
        *snapshot,
        events->count > 0 ? events->messages[events->count - 1].sequence : -1,
        size_of(events, snapshot),
        events->count == SIZE(AGGREGATE_PAGE_EVENTS) && !snapshot->other_code,
        false,
        false};
    /* Only the stored events show whether such a snapshot is needed. */
    s->events.whole &= !snapshot->other_code;
    b->streams = arena_grow(arena, b->streams, b->nstreams,
                            sizeof(struct buffered_stream *));
    map_put(&b->places,
            arena_copy(arena,
                       second_streams_key(text_of(d->name), events->id, key)),
            (int64_t)b->nstreams, &added);
    b->streams[b->nstreams++] = s;
}

static enum status read_streams(struct dispatch_buffer *b, struct aggregates *a,
                                struct db *db, const struct declaration *d,
                                const struct text *ids, size_t count,
                                size_t *bytes, struct diag *diag)
{
    const struct snapshot_of of = aggregate_snapshot_of(d, TEXT_NONE);
    enum status status = STATUS_OK;
    struct snapshot *snapshots = arena_alloc_zero(&a->arena,
                                                  count * sizeof(*snapshots));
    struct event_stream *streams = arena_alloc(&a->arena,
                                               count * sizeof(*streams));

    if (d->snapshot_every > 0)
        status = snapshot_read_all(a->snapshots, db, &of, ids, count, &a->arena,
                                   snapshots, diag);
    for (size_t i = 0; i < count; i++)
        streams[i] = (struct event_stream){.id = arena_copy(&a->arena, ids[i]),
                                           .from = snapshots[i].sequence};
    if (status == STATUS_OK)
        status = event_stream_read_tails(
            a->options.store, db, of.aggregate_type, streams, count,
            SIZE(AGGREGATE_PAGE_EVENTS), SIZE(READ_AHEAD_BYTES), &a->arena,
            diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        keep(b, &a->arena, d, &streams[i], &snapshots[i]);
        *bytes += b->streams[b->nstreams - 1]->unused_bytes;
    }
    return status;
}

enum status dispatch_buffer_read_streams(struct dispatch_buffer *b,
                                         struct aggregates *a, struct db *db,
                                         const struct declaration *d,
                                         const struct text *ids, size_t count,
                                         size_t *bytes, struct diag *diag)
{
    char twin[UUID_TEXT_LEN + 1];
    size_t ntwins = 0;
    enum status status = begin(b, a, db, diag);
    struct text *twins = arena_alloc(&a->arena, count * sizeof(*twins));

    if (status == STATUS_OK)
        status = read_streams(b, a, db, d, ids, count, bytes, diag);
    for (size_t i = 0; a->options.strict && i < count; i++)
        if (uuid_twin(ids[i], twin) && find(b, d, text_of(twin)) == NULL)
            twins[ntwins++] = arena_copy(&a->arena, text_of(twin));
    return status == STATUS_OK && ntwins > 0
               ? read_streams(b, a, db, d, twins, ntwins, bytes, diag)
               : status;
}

bool dispatch_buffer_trusts(const struct dispatch_buffer *b,
                            const struct aggregates *a,
                            const struct aggregate_command *command)
{
    char twin[UUID_TEXT_LEN + 1];

    /* The stream of a UUID in the other letter case needs a read anyway. */
    return contention_trusts(&b->contention, creations_in_a_row(a, command)) &&
           !(a->options.strict && uuid_twin(command->id, twin));
}

enum status dispatch_buffer_assume(struct dispatch_buffer *b,
                                   struct aggregates *a, struct db *db,
                                   const struct declaration *d,
                                   const struct aggregate_command *command,
                                   bool *assumed, struct diag *diag)
{
    const enum status status = begin(b, a, db, diag);

    *assumed = status == STATUS_OK && contention_assume(&b->contention);
    if (!*assumed)
        return status;
    keep(b, &a->arena, d,
         &(struct event_stream){.id = arena_copy(&a->arena, command->id),
                                .whole = true},
         &(struct snapshot){.found = false});
    b->streams[b->nstreams - 1]->assumed = true;
    return STATUS_OK;
}

/* A single command gains nothing, and its stream may be too long to keep. */
static enum status preload(struct dispatch_buffer *b, struct aggregates *a,
                           struct db *db, const struct declaration *d,
                           struct aggregate_command *const *commands,
                           size_t count, struct diag *diag)
{
    struct text *ids = arena_alloc(&a->arena, count * sizeof(*ids));
    struct map seen = MAP_EMPTY;
    size_t asked = 0, bytes = 0, distinct;

    for (size_t i = 0; i < count; i++) {
        bool added;

        if (commands[i]->by_tags ||
            !text_equal(commands[i]->aggregate, text_of(d->name)) ||
            aggregate_check_id(commands[i]->id, NULL) != STATUS_OK)
            continue;
        ids[map_put(&seen, commands[i]->id, (int64_t)seen.count, &added)] =
            commands[i]->id;
        asked++;
    }
    distinct = seen.count;
    map_free(&seen);
    return asked < 2 ? STATUS_OK
                     : dispatch_buffer_read_streams(b, a, db, d, ids, distinct,
                                                    &bytes, diag);
}

enum status dispatch_buffer_preload(struct dispatch_buffer *b,
                                    struct aggregates *a, struct db *db,
                                    struct aggregate_command *const *commands,
                                    size_t count, struct diag *diag)
{
    enum status status = STATUS_OK;

    b->active = true;
    for (size_t i = 0; status == STATUS_OK && i < a->options.count; i++)
        status = preload(b, a, db, &a->options.declarations[i], commands, count,
                         diag);
    return status;
}

static enum status take_used(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct uuid used = db_get_uuid(row, 0);
    char id[UUID_TEXT_LEN + 1];

    (void)diag;
    uuid_format(&used, id);
    map_set(arg, text_of(id), false);
    return STATUS_OK;
}

enum status dispatch_buffer_read_ids(struct dispatch_buffer *b,
                                     struct aggregates *a, struct db *db,
                                     const struct text *ids, size_t count,
                                     struct diag *diag)
{
    const struct db_value param = db_texts(ids, count);
    enum status status = begin(b, a, db, diag);
    bool added;

    for (size_t i = 0; i < count; i++)
        map_put(&b->ids, arena_copy(&a->arena, ids[i]), true, &added);
    if (status != STATUS_OK)
        return status;
    return db_rows_each(db, SQL(COMMAND_RESULTS_KNOWN, param), take_used,
                        &b->ids, diag);
}

/* --- deciding ------------------------------------------------------------- */

/* Only a stream that gets a command is read beyond its first page. One that
 * exceeds the limit is not tried again for a while. */
static enum status read_rest(struct dispatch_buffer *b, struct aggregates *a,
                             struct db *db,
                             const struct aggregate_command *command,
                             struct buffered_stream *s, struct diag *diag)
{
    enum status status = event_stream_read_rest(
        a->options.store, db, command->aggregate, &s->events,
        SIZE(AGGREGATE_PAGE_EVENTS), a->arena.used + SIZE(READ_AHEAD_BYTES),
        &a->arena, diag);

    s->continues = false;
    s->stored_end = s->events.messages[s->events.count - 1].sequence;
    if (status == STATUS_OK && !s->events.whole)
        contention_exclude(&b->contention, hash_of(command));
    return status;
}

/* Jobs are stored after the buffer is written, but a synchronous listener must
 * see the append. Without an own event, aggregate_write checks the stream. */
static bool typed_can_wait(const struct dispatch *d)
{
    return d->decision.ntyped == 0 ||
           (!d->decision.synchronous && !d->command->unprepared &&
            aggregate_has_own_event(d));
}

/* Sets whether the append can fail only through another writer. */
static enum status can_wait(struct dispatch_buffer *b, const struct dispatch *d,
                            bool *can, struct diag *diag)
{
    const struct aggregates *a = d->aggregates;
    enum status status = STATUS_OK;

    *can = !d->was_closed && typed_can_wait(d);
    for (size_t i = 0; *can && i < d->decision.count; i++) {
        const struct append_event *e = &d->decision.events[i];
        const bool own = e->expect != APPEND_ANY;

        *can = !e->has_id &&
               append_check(e, a->options.payload_limit, NULL) == STATUS_OK &&
               ((own && d->declaration->closes) ||
                !text_equal(e->type, TEXT_LITERAL(MESSAGE_CLOSED)));
        if (*can && !own)
            status = second_streams_check(&b->seconds, d, e, can, diag);
        if (*can && !own)
            status = is_plain(a, d->db, e->aggregate_type, can, diag);
    }
    return status;
}

static void list_command(struct dispatch_buffer *b, struct buffered_stream *s,
                         struct dispatch *d, bool undone)
{
    b->commands = arena_grow(&d->aggregates->arena, b->commands, b->count,
                             sizeof(*b->commands));
    b->commands[b->count++] = (struct buffered_command){
        d, s, s->events.count, s->snapshot, false, undone};
}

static void remember(struct dispatch_buffer *b, struct buffered_stream *s,
                     struct dispatch *d)
{
    struct arena *arena = &d->aggregates->arena;

    list_command(b, s, d, false);
    if (d->snapshot.found)
        s->snapshot = d->snapshot;
    for (size_t i = 0; i < d->decision.count; i++) {
        struct append_event *e = &d->decision.events[i];

        e->occurred_at = e->has_occurred_at ? e->occurred_at : d->now_us;
        e->has_occurred_at = e->checked = true;
        second_streams_note(&b->seconds, arena, e);
        if (e->expect == APPEND_ANY)
            continue;
        s->events.messages = arena_grow(
            arena, s->events.messages, s->events.count, sizeof(struct message));
        s->events.messages[s->events.count++] = (struct message){
            .position = AGGREGATE_UNSTORED,
            .key = e->aggregate_id,
            .type = e->type,
            .revision = e->revision,
            .payload = e->payload,
            .metadata = e->metadata,
            .occurred_at = e->occurred_at,
            .aggregate_type = e->aggregate_type,
            .aggregate_id = e->aggregate_id,
            .sequence = e->expected + 1,
        };
    }
}

static struct aggregate_command *
copy_command(struct arena *arena, const struct aggregate_command *command,
             const struct buffered_stream *s)
{
    struct aggregate_command *copy = arena_alloc(arena, sizeof(*copy));

    *copy = *command;
    copy->aggregate = arena_copy(arena, command->aggregate);
    copy->id = s->events.id;
    copy->name = arena_copy(arena, command->name);
    copy->args = arena_copy(arena, command->args);
    copy->metadata = arena_copy(arena, command->metadata);
    copy->fresh_id = copy->lacks_twin = true;
    copy->preloaded = &s->events;
    copy->snapshot = &s->snapshot;
    return copy;
}

/* Returns NULL for a stream that may lack an event of another stream's command.
 */
static struct buffered_stream *find_current(const struct dispatch_buffer *b,
                                            const struct declaration *d,
                                            struct text id)
{
    return second_streams_get(&b->seconds, text_of(d->name), id) <
                   SECOND_STREAM_WRITTEN
               ? find(b, d, id)
               : NULL;
}

/* Only aggregate_dispatch handles a UUID that has a stream in the other letter
 * case. */
static bool lacks_twin(const struct dispatch_buffer *b,
                       const struct aggregates *a, const struct declaration *d,
                       struct text id)
{
    char text[UUID_TEXT_LEN + 1];
    const struct buffered_stream *twin;

    if (!a->options.strict || !uuid_twin(id, text))
        return true;
    twin = find_current(b, d, text_of(text));
    return twin != NULL && twin->events.whole && twin->events.count == 0;
}

enum status dispatch_buffer_add(struct dispatch_buffer *b, struct aggregates *a,
                                struct db *db,
                                const struct declaration *declaration,
                                const struct aggregate_command *command,
                                struct aggregate_outcome *outcome, bool *taken,
                                struct failure *failure, struct diag *diag)
{
    struct buffered_stream *s = find_current(b, declaration, command->id);
    char id[UUID_TEXT_LEN + 1];
    struct dispatch *d;
    bool added, created;
    enum status status;

    uuid_format(&command->command_id, id);
    if (command->has_command_id && command->fresh_id)
        map_put(&b->ids, arena_copy(&a->arena, text_of(id)), true, &added);
    *taken = false;
    if (s != NULL && s->continues && b->in_batch &&
        !contention_excludes(&b->contention, hash_of(command))) {
        status = read_rest(b, a, db, command, s, diag);
        if (status != STATUS_OK)
            return status;
    }
    *taken = s != NULL && s->events.whole &&
             contention_admits(&b->contention, hash_of(command),
                               s->stored_end) &&
             lacks_twin(b, a, declaration, command->id) &&
             (!command->has_command_id ||
              map_get(&b->ids, text_of(id)) == true);
    if (!*taken)
        return STATUS_OK;
    a->now_us = 0;
    status = aggregate_decide(a, db, copy_command(&a->arena, command, s),
                              arena_alloc(&a->arena, sizeof(*outcome)), failure,
                              &d, diag);
    created = status == STATUS_OK && creations_is_one(d);
    creations_note(a, command, created);
    /* Any other result suggests that an assumed stream has events after all. */
    *taken = !d->needs_stored && status != STATUS_REFUSED &&
             (created || !s->assumed || s->events.count > 0);
    *outcome = *d->outcome;
    if (!*taken)
        *failure = (struct failure){.permanent = false};
    if (*taken && status == STATUS_FAILED)
        list_command(b, s, d, true);
    if (!*taken || status != STATUS_OK)
        return *taken ? status : STATUS_OK;
    status = can_wait(b, d, taken, diag);
    if (!*taken)
        return status;
    d->assumed = true;
    d->failure = NULL;
    if (command->has_command_id)
        map_set(&b->ids, text_of(id), false);
    remember(b, s, d);
    return STATUS_OK;
}

struct dispatch *dispatch_buffer_last(struct dispatch_buffer *b,
                                      struct aggregate_outcome *outcome)
{
    struct dispatch *d = b->commands[b->count - 1].dispatch;

    d->outcome = outcome;
    return d;
}

void dispatch_buffer_preview(struct dispatch_buffer *b,
                             struct aggregate_outcome *outcome)
{
    const struct dispatch *d = b->commands[b->count - 1].dispatch;
    struct aggregate_event *events = arena_alloc(
        &d->aggregates->arena, d->decision.count * sizeof(*events));

    for (size_t i = 0; i < d->decision.count; i++) {
        struct append_event *e = &d->decision.events[i];

        append_choose_id(e, d->aggregates->options.ids, d->now_us);
        events[i] = (struct aggregate_event){
            .id = e->id,
            .aggregate_type = e->aggregate_type,
            .aggregate_id = e->aggregate_id,
            .type = e->type,
            .revision = e->revision,
            .payload = e->payload,
            .metadata = e->metadata,
            .occurred_at = e->occurred_at,
            .sequence = e->expect == APPEND_ANY ? AGGREGATE_UNSTORED
                                                : e->expected + 1,
            .position = AGGREGATE_UNSTORED,
        };
    }
    outcome->events = events;
    outcome->nevents = d->decision.count;
}

void dispatch_buffer_note_current(struct dispatch_buffer *b)
{
    b->commands[b->count - 1].current = true;
}

void dispatch_buffer_undo(struct dispatch_buffer *b, size_t count)
{
    for (size_t i = b->count; i > count && i > b->written; i--) {
        struct buffered_command *c = &b->commands[i - 1];

        c->undone = true;
        c->stream->events.count = c->nevents;
        c->stream->snapshot = c->snapshot;
    }
}

/* --- writing -------------------------------------------------------------- */

/* A command's own event checks the end of its stream. This checks the other
 * streams, for the aggregate of commands[0]. */
static enum status verify(const struct buffered_command *commands, size_t count,
                          struct diag *diag)
{
    const struct dispatch *first = commands->dispatch;
    struct arena *arena = &first->aggregates->arena;
    struct text *ids = arena_alloc(arena, count * sizeof(*ids));
    int64_t *read = arena_alloc(arena, 2 * count * sizeof(*read)),
            *ends = read + count;
    size_t n = 0;
    enum status status;

    for (const struct buffered_command *c = commands; c < commands + count;
         c++) {
        if (c->stream->verified ||
            c->dispatch->declaration != first->declaration)
            continue;
        c->stream->verified = true;
        read[n] = c->stream->stored_end;
        ids[n++] = c->stream->events.id;
    }
    status = event_stream_ends(first->aggregates->options.store, first->db,
                               text_of(first->declaration->name), ids, n, ends,
                               diag);
    for (size_t i = 0; status == STATUS_OK && i < n; i++)
        if (ends[i] != read[i])
            status = diag_set(diag, STATUS_CONFLICT,
                              "another writer appended to %s \"" TEXT_FORMAT
                              "\" at the same time",
                              first->declaration->name, TEXT_ARGS(ids[i]));
    return status;
}

enum status dispatch_buffer_write(struct dispatch_buffer *b, size_t count,
                                  bool *appended, struct diag *diag)
{
    const struct buffered_command *commands;
    struct dispatch **all;
    size_t kept = 0;
    enum status status = STATUS_OK;

    if (count <= b->written)
        return STATUS_OK;
    commands = b->commands + b->written;
    count -= b->written;
    b->written += count;
    all = arena_alloc(&commands->dispatch->aggregates->arena,
                      count * sizeof(struct dispatch *));
    for (size_t i = 0; i < count; i++) {
        struct dispatch *d = commands[i].dispatch;

        if (commands[i].undone)
            continue;
        all[kept++] = d;
        *appended |= d->decision.count > 0;
        commands[i].stream->verified |= aggregate_has_own_event(d);
    }
    /* The append may add to these streams, as second streams. */
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!commands[i].stream->verified && !commands[i].current)
            status = verify(commands + i, count - i, diag);
    if (status == STATUS_OK && kept > 0)
        status = aggregate_write_queue(all, kept, false, &b->contention.lost,
                                       diag);
    if (status == STATUS_REFUSED)
        status = diag->status = STATUS_CONFLICT;
    note_status(b, status, diag);
    return status;
}
