/* Queued queries, and other statements that share a round trip. */
/* Tags: #wide */
#include "db_support.h"
#include "driver/db/db_guard.h"
#include "driver/db/db_lend.h"
#include "driver/db/db_queue_query.h"
#include "driver/db/mysql/mysql_client.h"

#define ABOVE "SELECT a FROM t WHERE a > ?1"

static enum status add(void *sum, struct db_rows *row, struct diag *diag)
{
    if (sum == NULL)
        return diag_set(diag, STATUS_CONFLICT, "refused");
    *(int64_t *)sum += db_get_int64(row, 0);
    return STATUS_OK;
}

static enum status sum_later(struct fixture *f, const char *text, int64_t above,
                             int64_t *sum, int64_t tag)
{
    const struct db_sql sql = sql_of(text);

    return db_queue_query(f->db, DB_BIND(&sql, db_integer(above)), add, sum,
                          tag, &f->diag);
}

/* Oracle's library reads each answer before it sends the next command. */
static bool pipelines(const struct fixture *f)
{
    return is_mariadb(f) ? mysql_client_pipelines()
                         : (db_abilities(f->db) & DB_CAN_MANY_HOSTS) != 0;
}

static void fill(struct fixture *f)
{
    make_table(f);
    begin(f);
    for (int i = 1; i <= 3; i++)
        insert_later(f, i, 0);
    commit(f);
}

static void queries_run_in_order_in_one_round_trip(void **state)
{
    struct fixture *f = *state;

    fill(f);
    for (int prepared = 0; prepared < 2; prepared++) {
        int64_t before = 0, none = 0, after = 0, trips;

        begin(f);
        trips = db_round_trips(f->db);
        ok(f, sum_later(f, ABOVE, 1, &before, -1));
        ok(f, sum_later(f, ABOVE, 3, &none, -1));
        insert_later(f, 10, 0);
        ok(f, sum_later(f, ABOVE, 2, &after, -1));
        assert_int_equal(number(f, "SELECT count(*) FROM t"), 4);
        assert_int_equal(before, 5);
        assert_int_equal(none, 0);
        assert_int_equal(after, 13);
        if (prepared && pipelines(f))
            assert_int_equal(db_round_trips(f->db) - trips, 1);
        db_rollback(f->db);
    }
}

static void a_query_needs_no_transaction(void **state)
{
    struct fixture *f = *state;
    int64_t sum = 0;

    fill(f);
    ok(f, sum_later(f, ABOVE, 0, &sum, -1));
    ok(f, db_flush(f->db, NULL, &f->diag));
    assert_int_equal(sum, 6);
    ok(f, sum_later(f, ABOVE, 2, &sum, -1));
    assert_int_equal(number(f, "SELECT count(*) FROM t"), 3);
    assert_int_equal(sum, 9);
    ok(f, sum_later(f, ABOVE, 0, &sum, -1));
    db_rollback(f->db);
    sum = 0;
    assert_int_equal(number(f, "SELECT count(*) FROM t"), 3);
    assert_int_equal(sum, 0);
}

static void a_commit_delivers_the_rows_before_it_returns(void **state)
{
    struct fixture *f = *state;
    int64_t sum = 0;

    fill(f);
    begin(f);
    insert_later(f, 10, 0);
    ok(f, sum_later(f, ABOVE, 0, &sum, -1));
    ok(f, db_commit_begin(f->db, &f->diag));
    assert_int_equal(sum, 16);
    ok(f, db_commit_end(f->db, NULL, &f->diag));
}

static void a_failure_has_its_tag_and_hides_later_rows(void **state)
{
    struct fixture *f = *state;
    int64_t sum = 0, tag;

    fill(f);
    for (int i = 0; i < 4; i++) {
        begin(f);
        if (i % 2 == 0)
            (void)sum_later(f, ABOVE, 0, NULL, 7);
        else
            insert_later(f, 1, 7);
        (void)sum_later(f, ABOVE, 0, &sum, 8);
        assert_int_equal(db_flush(f->db, &tag, &f->diag),
                         i % 2 == 0 ? STATUS_CONFLICT : STATUS_UNIQUE);
        assert_int_equal(tag, 7);
        assert_int_equal(sum, 0);
        db_rollback(f->db);
        assert_int_equal(number(f, "SELECT count(*) FROM t"), 3);
    }
}

static void a_refusal_cannot_deny_a_commit_that_was_sent(void **state)
{
    struct fixture *f = *state;

    fill(f);
    begin(f);
    insert_later(f, 10, 0);
    ok(f, sum_later(f, ABOVE, 0, NULL, -1));
    assert_int_equal(db_commit(f->db, NULL, &f->diag), STATUS_LOST);
    ok(f, db_reopen(f->db, &f->diag));
    assert_int_equal(number(f, "SELECT count(*) FROM t"), 4);
}

static void large_parameters_can_follow_a_large_result(void **state)
{
    static char text[4 << 20];
    struct fixture *f = *state;
    const struct db_sql sql = sql_of("SELECT a, lower(?1) FROM t");
    const struct db_value param = db_text_value(
        (struct text){memset(text, 'x', sizeof(text)), sizeof(text)});
    int64_t sum = 0;

    fill(f);
    for (int i = 0; i < 4; i++)
        ok(f, db_queue_query(f->db, DB_BIND(&sql, param), add, &sum, -1,
                             &f->diag));
    ok(f, db_flush(f->db, NULL, &f->diag));
    assert_int_equal(sum, 24);
}

static void the_end_of_a_read_is_not_awaited(void **state)
{
    struct fixture *f = *state;
    int64_t trips;

    fill(f);
    ok(f, db_begin_read(f->db, &f->diag));
    assert_int_equal(number(f, "SELECT count(*) FROM t"), 3);
    trips = db_round_trips(f->db);
    db_rollback(f->db);
    assert_int_equal(number(f, "SELECT count(*) FROM t"), 3);
    if (pipelines(f))
        assert_int_equal(db_round_trips(f->db) - trips, f->no_prepare ? 2 : 1);
    for (int i = 4; i < 6; i++) {
        ok(f, db_begin_read(f->db, &f->diag));
        assert_int_equal(number(f, "SELECT count(*) FROM t"), i - 1);
        db_rollback(f->db);
        begin(f);
        insert_later(f, i, 0);
        ok(f, db_commit_begin(f->db, &f->diag));
        ok(f, db_commit_end(f->db, NULL, &f->diag));
    }
}

static void a_borrowers_lock_wait_survives_a_rollback(void **state)
{
    const char *query =
        "SELECT setting::bigint FROM pg_settings WHERE name = 'lock_timeout'";
    struct fixture *f = *state;
    struct db *owner = f->db;
    const int64_t trips = db_round_trips(owner);

    f->db = db_lend_handle(owner, 77000);
    ok(f, db_lend(owner, f->db, &f->diag));
    assert_int_equal(db_round_trips(f->db), trips);
    begin(f);
    assert_int_equal(number(f, query), 77);
    db_rollback(f->db);
    for (int i = 0; i < 2; i++)
        assert_int_equal(number(f, query), 77);
    assert_true(db_lend_end(owner, f->db));
    db_close(f->db);
    f->db = owner;
}

static enum status at_most_three(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    (void)arg;
    return db_get_int64(row, 0) <= 3 ? STATUS_OK
                                     : diag_set(diag, STATUS_REFUSED, "full");
}

static void guard(struct fixture *f, const struct db_sql *count,
                  const struct db_sql *fits)
{
    const bool counts = (db_abilities(f->db) & DB_SEES_EARLIER) != 0;

    db_guard(f->db, &(struct db_guard){.query = count,
                                       .judge = at_most_three,
                                       .assertion = counts ? fits : NULL,
                                       .params = {db_integer(3)},
                                       .assertion_params = 1});
}

static void check_guard_is_free(struct fixture *f, bool reads)
{
    const struct db_sql count = sql_of("SELECT count(*) FROM t WHERE a < 10");
    const struct db_sql fits = sql_of(
        "SELECT 1 FROM t WHERE a < 10 HAVING count(*) <= ?1::bigint");
    int64_t trips[4];

    fill(f);
    for (int i = 0; i < 4; i++) { /* the first two prepare the statements */
        trips[i] = db_round_trips(f->db);
        if (i % 2 == 1)
            guard(f, &count, &fits);
        begin(f);
        ok(f, db_flush(f->db, NULL, &f->diag));
        if (reads)
            assert_int_equal(number(f, "SELECT max(a) FROM t"), 3);
        else
            insert_later(f, 10 + i, 0);
        commit(f);
        trips[i] = db_round_trips(f->db) - trips[i];
    }
    if (pipelines(f))
        assert_int_equal(trips[3], trips[2]);
}

static void a_guard_needs_no_round_trip_of_its_own(void **state)
{
    check_guard_is_free(*state, true);
}

static void a_guard_travels_with_a_commit(void **state)
{
    check_guard_is_free(*state, false);
}

static void a_guard_prevents_a_commit_even_if_it_was_dropped(void **state)
{
    struct fixture *f = *state;
    const struct db_sql count = sql_of("SELECT count(*) + 1 FROM t");
    const struct db_sql fits = sql_of(
        "SELECT 1 FROM t WHERE a < 10 HAVING count(*) + 1 <= ?1::bigint");
    enum status status;

    fill(f);
    guard(f, &count, &fits);
    db_rollback(f->db);
    status = db_begin(f->db, &f->diag);
    if (status == STATUS_OK) {
        insert_later(f, 10, 0);
        status = db_commit_begin(f->db, &f->diag);
    }
    assert_int_equal(status, STATUS_REFUSED);
    assert_string_equal(db_guard_failure(f->db)->message, "full");
    assert_int_equal(db_begin(f->db, &f->diag), STATUS_REFUSED);
    db_guard_end(f->db);
    assert_int_equal(number(f, "SELECT max(a) FROM t"), 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        on_every_driver(queries_run_in_order_in_one_round_trip),
        on_every_driver(a_query_needs_no_transaction),
        on_every_driver(a_commit_delivers_the_rows_before_it_returns),
        on_every_driver(a_failure_has_its_tag_and_hides_later_rows),
        on_postgres(a_refusal_cannot_deny_a_commit_that_was_sent),
        on_every_driver(large_parameters_can_follow_a_large_result),
        on_every_driver(the_end_of_a_read_is_not_awaited),
        on_every_driver(a_guard_needs_no_round_trip_of_its_own),
        on_postgres(a_guard_travels_with_a_commit),
        on_every_driver(a_guard_prevents_a_commit_even_if_it_was_dropped),
        on_postgres(a_borrowers_lock_wait_survives_a_rollback),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
