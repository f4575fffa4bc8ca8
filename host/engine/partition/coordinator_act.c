#include "engine/partition/coordinator.h"

#include "engine/partition/coordinator_parts.h"
#include "engine/partition/lease_list.h"
#include "sql_statements.h"

static void add_change(struct lease_list *list,
                       const struct coordinator_change *change)
{
    lease_list_add(list, change->consumer->type, change->consumer->name,
                   change->partition, change->generation);
}

/* Queues a statement whose parameters are this instance and a list of
 * leases. */
static enum status queue_list(struct coordinator *k,
                              enum sql_statement statement,
                              const struct lease_list *list, int64_t expect,
                              struct diag *diag)
{
    if (list->count == 0)
        return STATUS_OK;
    return db_queue(k->db,
                    DB_BIND(statement, db_string(k->id),
                            db_texts(list->types, list->count),
                            db_texts(list->names, list->count),
                            db_integers(list->partitions, list->count)),
                    expect, -1, diag);
}

static enum status write_missing(struct coordinator *k, struct diag *diag)
{
    struct lease_list list = lease_list_make(&k->arena, k->count);

    for (size_t i = 0; i < k->count; i++)
        lease_list_add(&list, k->consumers[i].type, k->consumers[i].name, 0, 0);

    if (!k->lacks_rows || list.count == 0)
        return STATUS_OK;
    return db_write(k->db,
                    SQL(OWNERSHIP_INSERT, db_texts(list.types, list.count),
                        db_texts(list.names, list.count),
                        db_integer(k->partitions)),
                    diag);
}

/* Locks the wanted leases, and records in `locked` which locks it obtained. */
static enum status lock(struct coordinator *k, const struct lease_list *wanted,
                        bool *locked, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(
        k->db,
        SQL(OWNERSHIP_LOCK, db_string(k->id),
            db_texts(wanted->types, wanted->count),
            db_texts(wanted->names, wanted->count),
            db_integers(wanted->partitions, wanted->count),
            db_integers(wanted->generations, wanted->count)),
        &rows, diag);

    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        int64_t place = db_get_int64(rows, 0);

        if (place >= 0 && place < (int64_t)wanted->count)
            locked[place] = true;
    }
    db_rows_close(rows);
    return status;
}

/* Locks the rows of the instances that are still expired. A row that is already
 * locked is skipped, because that lock may last as long as its holder's
 * session. */
static enum status lock_expired(struct coordinator *k, struct text *ids,
                                size_t *count, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = db_query(
        k->db, SQL(INSTANCE_LAPSED, db_texts(k->expired, k->nexpired)), &rows,
        diag);

    *count = 0;
    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more &&
           *count < k->nexpired)
        ids[(*count)++] = arena_copy(&k->arena, db_get_text(rows, 0));
    db_rows_close(rows);
    return status;
}

/* Deletes the rows and memberships of expired instances, but not their
 * leases. */
static enum status delete_expired(struct coordinator *k, struct diag *diag)
{
    struct text *ids;
    size_t count;
    enum status status;

    if (k->nexpired == 0)
        return STATUS_OK;
    ids = arena_alloc(&k->arena, k->nexpired * sizeof(*ids));
    status = lock_expired(k, ids, &count, diag);
    if (status != STATUS_OK || count == 0)
        return status;
    const struct db_value param = db_texts(ids, count);

    status = db_write(k->db, SQL(MEMBER_LEAVE, param), diag);
    if (status == STATUS_OK)
        status = db_write(k->db, SQL(INSTANCE_DELETE, param), diag);
    return status;
}

static enum status take(struct coordinator *k, const struct lease_list *wanted,
                        bool *locked, struct diag *diag)
{
    struct lease_list taken = lease_list_make(&k->arena, wanted->count);
    enum status status;

    if (wanted->count == 0)
        return STATUS_OK;
    status = lock(k, wanted, locked, diag);
    for (size_t i = 0, at = 0; status == STATUS_OK && i < k->nchanges; i++) {
        if (!k->changes[i].takes)
            continue;
        if (locked[at++])
            add_change(&taken, &k->changes[i]);
    }
    if (status != STATUS_OK)
        return status;
    return queue_list(k, SQL_OWNERSHIP_TAKE, &taken, (int64_t)taken.count,
                      diag);
}

/* Applies the changes to the in-memory leases. Call it only after a confirmed
 * commit. */
static void acted(struct coordinator *k, const bool *locked)
{
    for (size_t i = 0, at = 0; i < k->nchanges; i++) {
        const struct coordinator_change *change = &k->changes[i];
        struct leases *leases = change->consumer->leases;

        if (!change->takes) {
            leases_set(leases, change->partition, LEASE_NONE);
            continue;
        }
        if (!locked[at++]) {
            k->awaits = true;
            continue;
        }
        leases_set(leases, change->partition, change->generation + 1);
        leases_set_taken_over(leases, change->partition, change->expired);
    }
    if (k->awaits)
        coordinator_poll_again(k, INT64_MAX / 2);
}

enum status coordinator_act(struct coordinator *k, struct diag *diag)
{
    struct lease_list leaving = lease_list_make(&k->arena, k->nchanges);
    struct lease_list wanted = lease_list_make(&k->arena, k->nchanges);
    bool *locked = arena_alloc_zero(&k->arena, k->nchanges + 1);
    enum status status;

    for (size_t i = 0; i < k->nchanges; i++)
        add_change(k->changes[i].takes ? &wanted : &leaving, &k->changes[i]);
    status = db_begin(k->db, diag);
    if (status == STATUS_OK)
        status = write_missing(k, diag);
    if (status == STATUS_OK)
        status = queue_list(k, SQL_OWNERSHIP_RELEASE, &leaving, DB_ANY_ROWS,
                            diag);
    if (status == STATUS_OK)
        status = take(k, &wanted, locked, diag);
    if (status == STATUS_OK)
        status = delete_expired(k, diag);
    status = db_end(k->db, status, diag);
    if (status == STATUS_OK)
        acted(k, locked);
    else
        coordinator_poll_soon(k); /* to learn the outcome */
    k->nchanges = k->nexpired = 0;
    return status;
}
