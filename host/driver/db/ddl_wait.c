#include "driver/db/ddl_wait.h"

#include "base/clock.h"
#include "base/hash.h"
#include "base/memory.h"
#include "driver/db/db_core.h"

#define FORGET_US (30 * CLOCK_SECOND)

/* A long wait that fails has stopped the readers for nothing, and the server
 * may not show its blocker. Such waits become rare. */
#define FIRST_PAUSE_US (10 * CLOCK_SECOND)
#define DOUBLINGS_MAX  6

struct transactions {
    uint64_t *ids;
    size_t count;
};

struct blocked_ddl {
    struct blocked_ddl *next;
    uint64_t hash;
    struct transactions blockers; /* of the last try */
    int64_t tried_at, brief_until;
    int doublings;
    bool waits_long, succeeded;
};

static struct blocked_ddl *find(const struct ddl_wait *wait, struct text ddl)
{
    const uint64_t hash = hash_fnv1a64(ddl);
    struct blocked_ddl *blocked = wait->blocked;

    while (blocked != NULL && blocked->hash != hash)
        blocked = blocked->next;
    return blocked;
}

static enum status add_transaction(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    struct transactions *list = arg;

    (void)diag;
    list->ids = mem_grow(list->ids, list->count + 1, sizeof(*list->ids));
    list->ids[list->count++] = hash_fnv1a64(db_get_text(row, 0));
    return STATUS_OK;
}

/* The list stays empty if the role may not see other transactions. */
static enum status read_blockers(struct db *db, struct text ddl,
                                 struct transactions *list, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(text_of(db->driver->ddl_blockers),
                                          DB_HOST);
    const struct db_value param = db_text_value(ddl);
    enum status status = db->in_transaction ? db_savepoint(db, diag)
                                            : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    status = db_rows_each(db, DB_BIND(&sql, param), add_transaction, list,
                          diag);
    if (status != STATUS_OK && status != STATUS_PERMANENT)
        return status;
    return db->in_transaction ? db_rollback_to(db, diag) : STATUS_OK;
}

static size_t count_common(const struct transactions *a,
                           const struct transactions *b)
{
    size_t count = 0;

    for (size_t i = 0; i < a->count; i++)
        for (size_t k = 0; k < b->count; k++)
            count += a->ids[i] == b->ids[k];
    return count;
}

/* The transaction's earlier DDL is undone, and will need its long wait again.
 */
static void note_rollback(struct ddl_wait *wait)
{
    for (struct blocked_ddl *at = wait->blocked; at != NULL; at = at->next)
        at->succeeded = false;
}

static enum status skip_try(struct db *db, struct diag *diag)
{
    note_rollback(&db->ddl_wait);
    diag_set(diag, STATUS_CONFLICT, "other transactions still use the table");
    memcpy(diag->constraint, DB_LOCK_TIMEOUT, sizeof(DB_LOCK_TIMEOUT));
    return db_fail(db, diag);
}

/* All DDL of a connection shares one busy timeout, and then stays brief for as
 * long. A host with many blocked tables thus still renews its leases. */
static bool has_time(struct db *db, int64_t now)
{
    struct ddl_wait *wait = &db->ddl_wait;

    if (now >= wait->until + db->busy_timeout)
        wait->until = now + db->busy_timeout;
    return now < wait->until;
}

enum status ddl_wait_begin(struct db *db, struct text ddl, struct diag *diag)
{
    struct blocked_ddl *blocked = find(&db->ddl_wait, ddl);
    struct transactions present = {.count = 0};
    const int64_t now = clock_monotonic();
    enum status status;
    size_t remaining;

    if (blocked == NULL)
        return STATUS_OK;
    status = read_blockers(db, ddl, &present, diag);
    remaining = count_common(&blocked->blockers, &present);
    /* While the blockers end one by one, the next try waits for the rest.
     * Otherwise each try would add new ones before the earlier ones end. */
    if (status == STATUS_OK && remaining > 0 &&
        remaining < blocked->blockers.count &&
        now - blocked->tried_at < db->busy_timeout)
        status = skip_try(db, diag);
    if (status != STATUS_OK) {
        mem_free(present.ids);
        return status;
    }
    blocked->waits_long = remaining == 0 && blocked->blockers.count > 0 &&
                          present.count > 0 && now >= blocked->brief_until &&
                          has_time(db, now);
    mem_free(blocked->blockers.ids);
    blocked->blockers = present;
    if (blocked->waits_long)
        db->driver->ddl_wait(db->session, db->ddl_wait.until);
    return STATUS_OK;
}

void ddl_wait_end(struct db *db, struct text ddl, enum status status,
                  const struct diag *diag)
{
    const bool timed_out = status != STATUS_OK && db_is_lock_timeout(diag);
    struct blocked_ddl *blocked = find(&db->ddl_wait, ddl);

    if (db->driver->ddl_blockers == NULL || (blocked == NULL && !timed_out))
        return;
    db->driver->ddl_wait(db->session, 0);
    if (blocked == NULL) {
        blocked = mem_alloc(sizeof(*blocked));
        blocked->hash = hash_fnv1a64(ddl);
        blocked->next = db->ddl_wait.blocked;
        db->ddl_wait.blocked = blocked;
    }
    blocked->tried_at = clock_monotonic();
    blocked->succeeded = status == STATUS_OK;
    if (timed_out)
        note_rollback(&db->ddl_wait);
    if (timed_out && blocked->waits_long) {
        blocked->brief_until = blocked->tried_at +
                               (FIRST_PAUSE_US << blocked->doublings);
        blocked->doublings += blocked->doublings < DOUBLINGS_MAX;
    }
}

static void forget(struct blocked_ddl **place)
{
    struct blocked_ddl *blocked = *place;

    *place = blocked->next;
    mem_free(blocked->blockers.ids);
    mem_free(blocked);
}

void ddl_wait_committed(struct ddl_wait *wait)
{
    for (struct blocked_ddl **at = &wait->blocked; *at != NULL;)
        if ((*at)->succeeded || clock_monotonic() - (*at)->tried_at > FORGET_US)
            forget(at);
        else
            at = &(*at)->next;
}

void ddl_wait_free(struct ddl_wait *wait)
{
    while (wait->blocked != NULL)
        forget(&wait->blocked);
}
