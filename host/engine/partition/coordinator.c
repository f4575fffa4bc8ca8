#include "engine/partition/coordinator.h"

#include "base/clock.h"
#include "base/memory.h"
#include "engine/partition/coordinator_parts.h"
#include "engine/partition/coordinator_view.h"
#include "engine/partition/instance.h"
#include "engine/partition/lease_list.h"
#include "engine/partition/rendezvous.h"
#include "sql_statements.h"
#include "store/schema/schema_guard.h"

#include <stdio.h>

/* Polls per heartbeat interval while a partition is awaited, so that a handover
 * takes less than one interval. */
#define POLLS_PER_BEAT 10
#define POLL_PAUSE_MIN (CLOCK_SECOND / 100)

/* Workers start together, and the first one takes every partition. The pause
 * between polls therefore starts at this fraction, and grows with the age. */
#define FIRST_PAUSE_DIVISOR 16

/* Delay between another instance's expiry and the poll that detects it. */
#define EXPIRY_GRACE (CLOCK_SECOND / 200)

/* Short polls in a row. A full one also finds leases that were edited by hand.
 */
#define SHORT_POLLS 30

void coordinator_init(struct coordinator *k, struct db *db,
                      const struct coordinator_times *times, int partitions,
                      struct uuid_source *ids, const char *id)
{
    *k = (struct coordinator){
        .db = db,
        .times = *times,
        .partitions = partitions,
        .beats = true,
    };
    if (id != NULL)
        (void)snprintf(k->id, sizeof(k->id), "%s", id);
    else
        instance_new_id(ids, k->id);
}

void coordinator_free(struct coordinator *k)
{
    arena_free(&k->arena);
    k->changes = NULL;
    k->expired = NULL;
    k->nchanges = k->nexpired = 0;
}

/* --- joining -------------------------------------------------------------- */

static enum status write_rows(struct coordinator *k, struct diag *diag)
{
    struct lease_list list = lease_list_make(&k->arena, k->count);
    enum status status = instance_write(k->db, k->id, k->times.duration, diag);

    for (size_t i = 0; i < k->count; i++)
        if (!k->consumers[i].away)
            lease_list_add(&list, k->consumers[i].type, k->consumers[i].name, 0,
                           0);
    const struct db_value params[] = {db_string(k->id),
                                      db_texts(list.types, list.count),
                                      db_texts(list.names, list.count)};

    static const enum sql_statement statements[] = {
        SQL_OWNERSHIP_DROP, SQL_MEMBER_DROP, SQL_MEMBER_WRITE};

    for (size_t i = 0; status == STATUS_OK && i < 3; i++)
        status = db_write(k->db, DB_BIND_ALL(statements[i], params), diag);
    return status;
}

enum status coordinator_join(struct coordinator *k, struct diag *diag)
{
    int64_t now = clock_monotonic();
    enum status status = db_begin(k->db, diag);

    arena_reset(&k->arena);
    k->nchanges = k->nexpired = 0;
    if (status == STATUS_OK)
        status = write_rows(k, diag);
    status = db_end(k->db, status, diag);
    if (status != STATUS_OK)
        return status;
    if (k->born_at == 0)
        k->born_at = now;
    k->joined = true;
    k->outdated = false;
    k->beat_at = now;
    coordinator_poll_soon(k);
    return STATUS_OK;
}

void coordinator_stay_away(struct coordinator *k, size_t consumer, bool away)
{
    if (k->consumers[consumer].away == away)
        return;
    k->consumers[consumer].away = away;
    k->outdated = true;
    if (away)
        leases_drop_all(k->consumers[consumer].leases);
}

bool coordinator_is_outdated(const struct coordinator *k)
{
    return !k->joined || k->outdated;
}

enum status coordinator_beat(struct coordinator *k, struct diag *diag)
{
    const char *id = k->id;
    int64_t now = clock_monotonic();
    int64_t refreshed;
    enum status status;

    if (!k->joined || !k->beats || now - k->beat_at < k->times.heartbeat)
        return STATUS_OK;
    status = instance_refresh(k->db, &id, 1, k->times.duration, &refreshed,
                              diag);
    if (status == STATUS_OK && refreshed == 0)
        return coordinator_join(k, diag);
    if (status == STATUS_OK)
        k->beat_at = now;
    return status;
}

/* --- scheduling ----------------------------------------------------------- */

bool coordinator_is_due(const struct coordinator *k)
{
    return clock_monotonic() >= k->poll_at;
}

void coordinator_poll_soon(struct coordinator *k)
{
    k->poll_at = 0;
    k->short_polls = 0;
}

int64_t coordinator_left(const struct coordinator *k)
{
    int64_t now = clock_monotonic();
    int64_t left = k->poll_at - now;

    if (coordinator_is_outdated(k))
        return 0;
    if (k->beats && k->beat_at + k->times.heartbeat - now < left)
        left = k->beat_at + k->times.heartbeat - now;
    return left > 0 ? left : 0;
}

void coordinator_poll_again(struct coordinator *k, int64_t expires_in)
{
    int64_t pause = k->times.rebalance / FIRST_PAUSE_DIVISOR +
                    clock_monotonic() - k->born_at;

    if (pause > k->times.rebalance)
        pause = k->times.rebalance;
    if (k->awaits && k->times.heartbeat / POLLS_PER_BEAT < pause)
        pause = k->times.heartbeat / POLLS_PER_BEAT;
    if (expires_in + EXPIRY_GRACE < pause)
        pause = expires_in + EXPIRY_GRACE;
    if (pause < POLL_PAUSE_MIN)
        pause = POLL_PAUSE_MIN;
    k->poll_at = clock_monotonic() + pause;
}

/* --- deciding ------------------------------------------------------------- */

/* Sorts by bytes, because the assignment must not depend on the database's
 * collation. */
static void sort_members(struct coordinator_seen *seen)
{
    for (size_t i = 1; i < seen->nmembers; i++)
        for (size_t j = i; j > 0 && strcmp(seen->members[j].data,
                                           seen->members[j - 1].data) < 0;
             j--) {
            struct text other = seen->members[j];

            seen->members[j] = seen->members[j - 1];
            seen->members[j - 1] = other;
        }
}

static int index_of(const struct coordinator_seen *seen, struct text id)
{
    for (size_t i = 0; i < seen->nmembers; i++)
        if (text_equal(seen->members[i], id))
            return (int)i;
    return RENDEZVOUS_NOBODY;
}

static bool is_mine(const struct coordinator *k,
                    const struct coordinator_lease *lease)
{
    return lease->instance.data != NULL &&
           text_equal(lease->instance, text_of(k->id));
}

static void add_change(struct coordinator *k,
                       const struct coordinator_change *change)
{
    k->changes = arena_grow(&k->arena, k->changes, k->nchanges,
                            sizeof(*k->changes));
    k->changes[k->nchanges++] = *change;
}

/* Decides whether to take or hand over one partition. The lease in the database
 * overrides the copy in memory. */
static void decide_lease(struct coordinator *k,
                         struct coordinator_consumer *consumer, int partition,
                         const struct coordinator_lease *lease, bool wanted)
{
    bool mine = is_mine(k, lease);

    leases_set(consumer->leases, partition,
               mine ? lease->generation : LEASE_NONE);
    if (mine && !wanted && consumer->busy) {
        consumer->deferred = true;
    } else if (mine && !wanted) {
        consumer->changing = true;
        add_change(k, &(struct coordinator_change){
                          .consumer = consumer,
                          .partition = partition,
                          .generation = lease->generation,
                      });
    } else if (!mine && wanted &&
               (lease->instance.data == NULL || !lease->live)) {
        consumer->changing = true;
        add_change(k, &(struct coordinator_change){
                          .consumer = consumer,
                          .partition = partition,
                          .takes = true,
                          .generation = lease->generation,
                          .expired = lease->instance.data != NULL,
                      });
    } else if (!mine && wanted) {
        k->awaits = true;
    }
}

static void decide(struct coordinator *k, struct coordinator_consumer *consumer,
                   struct coordinator_seen *seen)
{
    size_t size = (size_t)k->partitions * sizeof(int);
    int *holders = arena_alloc(&k->arena, size);
    int *wanted = arena_alloc(&k->arena, size);
    int self;

    sort_members(seen);
    self = index_of(seen, text_of(k->id));
    for (int p = 0; p < k->partitions; p++) {
        const struct coordinator_lease *lease = &seen->leases[p];

        holders[p] = lease->instance.data != NULL
                         ? index_of(seen, lease->instance)
                         : RENDEZVOUS_NOBODY;
        k->lacks_rows |= !lease->exists;
    }
    rendezvous_assign(
        &(struct rendezvous){
            .type = consumer->type,
            .name = consumer->name,
            .together = consumer->together,
            .members = seen->members,
            .nmembers = (int)seen->nmembers,
            .partitions = k->partitions,
            .holders = holders,
        },
        wanted);
    for (int p = 0; p < k->partitions; p++) {
        decide_lease(k, consumer, p, &seen->leases[p], wanted[p] == self);
        if (holders[p] != wanted[p])
            k->short_polls = 0;
    }
}

/* Sets *same if a short poll shows that the last view still holds. */
static enum status read_view(struct coordinator *k,
                             struct coordinator_view *view, bool *same,
                             struct diag *diag)
{
    const int left = k->short_polls;
    enum status status = STATUS_OK;

    k->short_polls = 0;
    if (left > 0)
        status = coordinator_view_read(k, false, view, diag);
    *same = left > 0 && status == STATUS_OK && view->digest == k->digest;
    if (status == STATUS_OK && !*same)
        status = coordinator_view_read(k, true, view, diag);
    if (status != STATUS_OK)
        return status;
    k->short_polls = *same ? left - 1 : SHORT_POLLS;
    k->digest = view->digest;
    return STATUS_OK;
}

enum status coordinator_poll(struct coordinator *k, bool *acts,
                             struct diag *diag)
{
    struct coordinator_view view;
    bool mine = true, same;
    enum status status;

    *acts = false;
    arena_reset(&k->arena);
    k->changes = NULL;
    k->nchanges = 0;
    k->awaits = k->lacks_rows = false;
    for (size_t i = 0; i < k->count; i++)
        k->consumers[i].changing = k->consumers[i].deferred = false;
    status = read_view(k, &view, &same, diag);
    for (size_t i = 0; status == STATUS_OK && i < k->count; i++)
        mine = mine && (view.consumers[i].mine || k->consumers[i].away);
    if (status != STATUS_OK)
        return status;
    if (!mine) {
        /* This instance was presumed dead, so join again. It keeps its leases
         * until another instance takes them. A migration may have run
         * meanwhile. */
        schema_guard(k->db);
        k->short_polls = 0;
        return coordinator_join(k, diag);
    }
    for (size_t i = 0; !same && i < k->count; i++)
        if (!k->consumers[i].away)
            decide(k, &k->consumers[i], &view.consumers[i]);
    coordinator_poll_again(k, view.expires_in);
    *acts = k->nchanges > 0 || k->nexpired > 0;
    return STATUS_OK;
}

enum status coordinator_leave(struct coordinator *k, struct diag *diag)
{
    const char *id = k->id;
    enum status status;

    if (!k->joined)
        return STATUS_OK;
    status = instance_end(k->db, &id, 1, diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < k->count; i++)
        leases_drop_all(k->consumers[i].leases);
    k->joined = false;
    return STATUS_OK;
}
