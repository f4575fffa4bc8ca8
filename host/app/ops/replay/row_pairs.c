#include "app/ops/replay/row_pairs.h"

#include "driver/db/url.h"

/* These statements are not in the SQL catalog, because catalog statements must
 * match the host's schema. */
#define CREATE                                                                 \
    "CREATE TABLE pairs (t INTEGER, k TEXT, a TEXT, b TEXT, na INTEGER,"       \
    " nb INTEGER, PRIMARY KEY (t, k))"
#define ADD                                                                    \
    "INSERT INTO pairs VALUES (?1, ?2, ?3, ?4, ?3 NOTNULL, ?4 NOTNULL)"        \
    " ON CONFLICT DO UPDATE SET a = coalesce(?3, a), b = coalesce(?4, b),"     \
    " na = na + excluded.na, nb = nb + excluded.nb"
#define EACH "SELECT k, a, b, na, nb FROM pairs WHERE t = ?1 ORDER BY k"

struct walk {
    row_pair_fn fn;
    void *arg;
};

enum status row_pairs_open(struct db **pairs, struct diag *diag)
{
    enum status status = db_open(&(struct db_options){.url = DB_URL_TEMPORARY},
                                 pairs, diag);

    if (status == STATUS_OK)
        status = db_script(*pairs, TEXT_LITERAL(CREATE), DB_HOST, diag);
    return status == STATUS_OK ? db_begin(*pairs, diag) : status;
}

enum status row_pairs_add(struct db *pairs, size_t table, enum row_side side,
                          struct text key, struct text json, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(TEXT_LITERAL(ADD), DB_HOST);
    struct db_value params[] = {db_integer((int64_t)table), db_text_value(key),
                                db_null(), db_null()};

    params[2 + side] = db_text_value(json);
    return db_execute(pairs, DB_BIND_ALL(&sql, params), NULL, diag);
}

static enum status take_pair(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct walk *walk = arg;
    struct row_pair pair = {.key = db_get_text(row, 0)};

    for (size_t side = 0; side < 2; side++) {
        pair.count[side] = db_get_int64(row, 3 + side);
        if (pair.count[side] > 0)
            pair.json[side] = db_get_text(row, 1 + side);
    }
    return walk->fn(walk->arg, &pair, diag);
}

enum status row_pairs_each(struct db *pairs, size_t table, row_pair_fn fn,
                           void *arg, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(TEXT_LITERAL(EACH), DB_HOST);

    return db_rows_each(pairs, DB_BIND(&sql, db_integer((int64_t)table)),
                        take_pair, &(struct walk){fn, arg}, diag);
}
