/*
 * postgres_overlap URL TABLE -- a balance and a count per account. The client
 * folds the next page while the server writes the previous one.
 */
#define BARE_BATCH 5000
#define SLOTS      16384

#include "bare_accounts.h"
#include "bare_postgres.h"

static struct bare_array keys, sums, counts;

static void send_statement(PGconn *db, const char *name,
                           const struct bare_params *params)
{
    static const int formats[] = {1, 1, 1};

    if (!PQsendQueryPrepared(db, name, params->count, params->values,
                             params->sizes, formats, 1))
        bare_die(name, PQerrorMessage(db));
}

/* The last result before the next sync, which ends a transaction. */
static PGresult *receive(PGconn *db, int statements)
{
    PGresult *result = NULL;

    while (statements-- > 0) {
        PQclear(result);
        result = bare_need(db, PQgetResult(db));
        PQclear(PQgetResult(db));
    }
    PQclear(PQgetResult(db));
    return result;
}

static void fold(const PGresult *events, struct bare_params *params)
{
    for (int i = 0; i < PQntuples(events); i++) {
        int fresh;
        struct account *account = page_account(bare_column(events, i, 1),
                                               &fresh);
        int64_t amount = bare_number(PQgetvalue(events, i, 3), "\"amount\":");

        account->balance += *PQgetvalue(events, i, 2) == 'W' ? -amount : amount;
        account->version++;
    }
    bare_array_start(&keys, OID_TEXT);
    bare_array_start(&sums, OID_INT8);
    bare_array_start(&counts, OID_INT8);
    for (int i = 0; i < page.count; i++) {
        bare_array_add(&keys, account_key(page.order[i]));
        bare_array_int(&sums, page.order[i]->balance);
        bare_array_int(&counts, page.order[i]->version);
    }
    page_clear();
    bare_array_param(params, &keys);
    bare_array_param(params, &sums);
    bare_array_param(params, &counts);
}

int main(int argc, char **argv)
{
    struct bare_params position = {.count = 0};
    char add[512];
    PGresult *events;
    PGconn *db;
    int writing = 0;

    if (argc != 3)
        bare_die("usage", "postgres_overlap URL TABLE");
    db = bare_open(argv[1]);
    snprintf(add, sizeof(add),
             "INSERT INTO %s AS t SELECT * FROM unnest($1::text[],"
             " $2::bigint[], $3::bigint[]) ON CONFLICT (read_model_id)"
             " DO UPDATE SET balance = t.balance + excluded.balance,"
             " events = t.events + excluded.events",
             argv[2]);
    bare_prepare(db, "add", add);
    bare_prepare(db, "move", "UPDATE peer_checkpoint SET at = $1::bigint");
    bare_prepare(db, "page",
                 "SELECT global_position, aggregate_id, event_type, payload"
                 " FROM event_store WHERE global_position > $1::bigint"
                 " ORDER BY global_position LIMIT 5000");
    bare_int_param(&position, 0);
    events = bare_run(db, "page", &position);
    PQenterPipelineMode(db);
    while (PQntuples(events) > 0) {
        struct bare_params rows = {.count = 0};

        fold(events, &rows);
        position.count = 0;
        bare_int_param(&position, bare_int(events, PQntuples(events) - 1, 0));
        PQclear(events);
        send_statement(db, "page", &position);
        PQpipelineSync(db);
        send_statement(db, "add", &rows);
        send_statement(db, "move", &position);
        PQpipelineSync(db);
        if (writing)
            PQclear(receive(db, 2));
        writing = 1;
        events = receive(db, 1);
    }
    if (writing)
        PQclear(receive(db, 2));
    PQclear(events);
    PQfinish(db);
    return 0;
}
