/*
 * postgres_relay URL minimal|outbox -- claims 500 rows, sends nothing and marks
 * them, with no ordering by key. `minimal` drains a narrow table with integer
 * ids; `outbox` drains the host's own table.
 */
#include "bare_postgres.h"

static void prepare_minimal(PGconn *db)
{
    bare_prepare(db, "claim",
                 "UPDATE minimal SET status = 1, attempts = attempts + 1,"
                 " expires_at = now() + interval '30 s' WHERE id = ANY (ARRAY("
                 "SELECT id FROM minimal WHERE status = 0 ORDER BY id"
                 " LIMIT 500 FOR UPDATE SKIP LOCKED))"
                 " RETURNING id, route, ordering_key, payload");
    bare_prepare(db, "mark",
                 "UPDATE minimal SET status = 2, published_at = now(),"
                 " expires_at = NULL WHERE id = ANY ($1::bigint[])");
}

static void prepare_outbox(PGconn *db)
{
    bare_prepare(db, "claim",
                 "UPDATE outbox SET status = 'processing',"
                 " attempts = attempts + 1, claim_expires_at = now() +"
                 " interval '30 s' WHERE id = ANY (ARRAY(SELECT id FROM outbox"
                 " WHERE outbox_route = 'out' AND status = 'pending'"
                 " ORDER BY hlc, created_at, id LIMIT 500"
                 " FOR UPDATE SKIP LOCKED))"
                 " RETURNING id, event_id, event_type, ordering_key, payload");
    bare_prepare(db, "mark",
                 "UPDATE outbox SET status = 'published', published_at = now(),"
                 " claim_expires_at = NULL WHERE id = ANY ($1::uuid[])");
}

int main(int argc, char **argv)
{
    static struct bare_array ids;
    PGconn *db;
    int minimal, count;

    if (argc != 3)
        bare_die("usage", "postgres_relay URL minimal|outbox");
    minimal = strcmp(argv[2], "minimal") == 0;
    db = bare_open(argv[1]);
    (minimal ? prepare_minimal : prepare_outbox)(db);
    do {
        struct bare_params params = {.count = 0};
        PGresult *rows = bare_run(db, "claim", &params);

        count = PQntuples(rows);
        bare_array_start(&ids, minimal ? OID_INT8 : OID_UUID);
        for (int i = 0; i < count; i++)
            bare_array_add(&ids, bare_column(rows, i, 0));
        bare_array_param(&params, &ids);
        if (count > 0)
            bare_change(db, "mark", &params, count);
        PQclear(rows);
    } while (count > 0);
    PQfinish(db);
    return 0;
}
