#include "engine/partition/coordinator_view.h"

#include "base/hash.h"
#include "sql_statements.h"

enum view_kind { VIEW_MEMBER, VIEW_LEASE, VIEW_EXPIRED };

enum view_column {
    COLUMN_KIND,
    COLUMN_TYPE,
    COLUMN_NAME,
    COLUMN_PARTITION,
    COLUMN_INSTANCE,
    COLUMN_GENERATION,
    COLUMN_LIVE,
    COLUMN_LEFT,
};

struct reading {
    struct coordinator *coordinator;
    struct coordinator_view *view;
};

static size_t find(const struct coordinator *k, struct text type,
                   struct text name)
{
    for (size_t i = 0; i < k->count; i++)
        if (text_equal(text_of(k->consumers[i].name), name) &&
            text_equal(text_of(k->consumers[i].type), type))
            return i;
    return k->count;
}

static void take_member(const struct reading *reading,
                        struct coordinator_seen *seen, struct db_rows *row)
{
    struct coordinator *k = reading->coordinator;
    struct coordinator_view *view = reading->view;
    struct text id = db_get_text(row, COLUMN_INSTANCE);

    seen->members = arena_grow(&k->arena, seen->members, seen->nmembers,
                               sizeof(*seen->members));
    seen->members[seen->nmembers++] = arena_copy(&k->arena, id);
    if (text_equal(id, text_of(k->id)))
        seen->mine = true;
    else if (db_get_int64(row, COLUMN_LEFT) < view->expires_in)
        view->expires_in = db_get_int64(row, COLUMN_LEFT);
}

static void add_to_digest(struct coordinator_view *view, size_t consumer,
                          struct db_rows *row)
{
    const uint64_t parts[] = {
        view->digest,
        consumer,
        hash_fnv1a64(db_get_text(row, COLUMN_INSTANCE)),
        (uint64_t)db_get_int64(row, COLUMN_PARTITION),
        (uint64_t)db_get_int64(row, COLUMN_GENERATION),
    };

    view->digest = hash_fnv1a64(
        (struct text){(const char *)parts, sizeof(parts)});
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct coordinator_view *view = reading->view;
    struct coordinator *k = reading->coordinator;
    int64_t kind = db_get_int64(row, COLUMN_KIND);
    int64_t partition = db_get_int64(row, COLUMN_PARTITION);
    struct coordinator_lease *lease;
    size_t at;

    (void)diag;
    if (kind == VIEW_EXPIRED) {
        k->expired = arena_grow(&k->arena, k->expired, k->nexpired,
                                sizeof(*k->expired));
        k->expired[k->nexpired++] = arena_copy(
            &k->arena, db_get_text(row, COLUMN_INSTANCE));
        return STATUS_OK;
    }
    at = find(k, db_get_text(row, COLUMN_TYPE), db_get_text(row, COLUMN_NAME));
    if (at == k->count) /* a consumer that this instance no longer runs */
        return STATUS_OK;
    if (kind == VIEW_MEMBER) {
        add_to_digest(view, at, row);
        take_member(reading, &view->consumers[at], row);
        return STATUS_OK;
    }
    if (partition < 0 || partition >= k->partitions)
        return STATUS_OK;
    lease = &view->consumers[at].leases[partition];
    lease->exists = true;
    lease->generation = db_get_int64(row, COLUMN_GENERATION);
    if (!db_is_null(row, COLUMN_INSTANCE))
        lease->instance = arena_copy(&k->arena,
                                     db_get_text(row, COLUMN_INSTANCE));
    lease->live = db_get_bool(row, COLUMN_LIVE);
    if (!view->consumers[at].holds && lease->instance.data != NULL &&
        text_equal(lease->instance, text_of(k->id))) {
        view->consumers[at].holds = true;
        add_to_digest(view, at, row);
    }
    return STATUS_OK;
}

enum status coordinator_view_read(struct coordinator *k, bool whole,
                                  struct coordinator_view *view,
                                  struct diag *diag)
{
    struct reading reading = {k, view};
    const struct db_value params[] = {db_string(k->id), db_boolean(whole)};
    enum status status;

    k->expired = NULL;
    k->nexpired = 0;
    *view = (struct coordinator_view){.expires_in = INT64_MAX / 2};
    view->consumers = arena_alloc_zero(&k->arena, (k->count + 1) *
                                                      sizeof(*view->consumers));
    for (size_t i = 0; i < k->count; i++)
        view->consumers[i].leases = arena_alloc_zero(
            &k->arena,
            (size_t)k->partitions * sizeof(*view->consumers[i].leases));
    status = db_begin_read(k->db, diag);
    if (status == STATUS_OK)
        status = db_rows_each(k->db, DB_BIND_ALL(SQL_OWNERSHIP_VIEW, params),
                              take_row, &reading, diag);
    db_rollback(k->db);
    return status;
}
