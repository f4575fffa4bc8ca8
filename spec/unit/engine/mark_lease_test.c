/* Only one host at a time moves a topic's mark, and an expired one cannot. */
/* Tags: #wide */
#include "lease_support.h"

#include "sql_statements.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/message.h"

/* A host that moves the mark, with its own connection. */
struct mover {
    struct db *db;
    struct mark_detector detector;
    struct high_water_mark mark;
};

static struct mover mover_open(struct ground *g, const char *name)
{
    return (struct mover){
        .db = fixture_connect(g->f),
        .detector = {.owner = name, .lease_us = LONG_LIFE},
    };
}

static int64_t detect(struct ground *g, struct mover *m)
{
    m->detector.asked_at = 0;
    ok(g->f, high_water_mark_detect(m->db, TOPIC_EVENT_STORE, &m->detector,
                                    &m->mark, &g->f->diag));
    return m->mark.mark;
}

/* Hands out a position, as an append does. */
static int64_t draw(struct ground *g)
{
    int64_t position;
    bool found;

    begin(g->f);
    ok(g->f, db_query_int64(g->f->db, SQL(APPEND_POSITIONS, db_integer(1)),
                            &position, &found, &g->f->diag));
    commit(g->f);
    return position;
}

static void expire_mark_lease(struct ground *g)
{
    run(g->f, "UPDATE HIGH_WATER_MARK_STORE SET lease_expires_at ="
              " (SELECT max(started_at) FROM PARTITION_INSTANCES)"
              " WHERE lease_owner IS NOT NULL");
}

static void whoever_moves_the_mark_first_goes_on_with_it(void **state)
{
    struct ground *g = *state;
    struct mover a = mover_open(g, "a"), b = mover_open(g, "b");
    int64_t first = draw(g), second;

    assert_int_equal(detect(g, &a), first);
    assert_false(a.detector.left);
    second = draw(g);
    assert_int_equal(detect(g, &b), first);
    assert_true(b.detector.left);
    assert_int_equal(b.mark.end, second);
    assert_int_equal(detect(g, &a), second);
    assert_int_equal(detect(g, &b), second);
    db_close(a.db);
    db_close(b.db);
}

static void another_goes_on_when_the_lease_has_lapsed(void **state)
{
    struct ground *g = *state;
    struct mover a = mover_open(g, "a"), b = mover_open(g, "b");
    int64_t last;

    (void)arrive(g);
    (void)draw(g);
    (void)detect(g, &a);
    last = draw(g);
    (void)detect(g, &b);
    assert_true(b.detector.left);
    expire_mark_lease(g);
    assert_int_equal(detect(g, &b), last);
    assert_false(b.detector.left);
    assert_int_equal(detect(g, &a), last);
    assert_true(a.detector.left);
    db_close(a.db);
    db_close(b.db);
}

static void another_goes_on_at_once_when_the_lease_was_given_back(void **state)
{
    struct ground *g = *state;
    struct mover a = mover_open(g, "a"), b = mover_open(g, "b");
    int64_t last;

    (void)draw(g);
    (void)detect(g, &a);
    ok(g->f, high_water_mark_leave(g->f->db, "a", &g->f->diag));
    last = draw(g);
    assert_int_equal(detect(g, &b), last);
    assert_false(b.detector.left);
    db_close(a.db);
    db_close(b.db);
}

/* A mover reads the mark, is paused, and resumes after another has the lease.
 * Its write must change nothing. */
static void one_that_was_stopped_moves_nothing(void **state)
{
    struct ground *g = *state;
    struct mover a = mover_open(g, "a"), b = mover_open(g, "b");
    struct db_value params[] = {db_string(TOPIC_EVENT_STORE), db_null(),
                                db_null(), db_string("a"),
                                db_integer(LONG_LIFE)};
    const bool sequence = (db_abilities(a.db) & DB_CAN_SEQUENCE) != 0;
    const struct db_sql *move = catalog_sql(
        g->catalog, sequence ? SQL_MARK_PEND : SQL_MARK_ADVANCE);
    int64_t affected = -1, mark;

    (void)arrive(g);
    (void)draw(g);
    (void)detect(g, &a);
    expire_mark_lease(g);
    (void)draw(g);
    mark = detect(g, &b);
    /* it has read the newest mark, so only the lease stands in its way */
    params[1] = db_integer(mark);
    params[2] = db_integer(draw(g));
    ok(g->f, db_begin(a.db, &g->f->diag));
    ok(g->f,
       db_execute(a.db, DB_BIND_ALL(move, params), &affected, &g->f->diag));
    assert_int_equal(affected, 0);
    ok(g->f, db_commit(a.db, NULL, &g->f->diag));
    params[3] = db_string("b");
    ok(g->f, db_begin(b.db, &g->f->diag));
    ok(g->f,
       db_execute(b.db, DB_BIND_ALL(move, params), &affected, &g->f->diag));
    /* The statement works for the lease's holder. */
    assert_int_equal(affected, 1);
    db_rollback(b.db);
    db_close(a.db);
    db_close(b.db);
}

static int64_t rows_moved(struct ground *g, const struct mover *m,
                          const struct db_sql *sql,
                          const struct db_value *params, size_t count)
{
    int64_t affected = -1;

    ok(g->f, db_begin(m->db, &g->f->diag));
    ok(g->f, db_execute(m->db, DB_BIND_N(sql, params, count), &affected,
                        &g->f->diag));
    db_rollback(m->db);
    return affected;
}

/* A failover between a read and a move leaves the mover with too high an end.
 * An open append must neither count nor block the move. */
static void stops_at_the_committed_counter(void **state)
{
    struct ground *g = *state;
    struct mover a = mover_open(g, "a");
    const struct db_sql *advance = catalog_sql(g->catalog, SQL_MARK_ADVANCE);
    const struct db_sql *follow = catalog_sql(g->catalog,
                                              SQL_MARK_FOLLOW_COUNTER);
    const int64_t end = draw(g);

    if (strcmp(db_dialect(a.db), "sqlite") != 0) {
        begin(g->f);
        run(g->f, "UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1");
    }
    for (int64_t target = end; target <= end + 1; target++) {
        const struct db_value params[] = {db_string(TOPIC_EVENT_STORE),
                                          db_integer(0), db_integer(target),
                                          db_null(), db_integer(0)};

        assert_int_equal(rows_moved(g, &a, advance, params, 5), target == end);
        assert_int_equal(rows_moved(g, &a, follow, &params[2], 1),
                         target == end);
    }
    db_rollback(g->f->db);
    db_close(a.db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        EVERYWHERE(whoever_moves_the_mark_first_goes_on_with_it),
        EVERYWHERE(another_goes_on_when_the_lease_has_lapsed),
        EVERYWHERE(another_goes_on_at_once_when_the_lease_was_given_back),
        EVERYWHERE(one_that_was_stopped_moves_nothing),
        ON_SQLITE(stops_at_the_committed_counter),
        ON_MARIADB(stops_at_the_committed_counter),
    };

    return cmocka_run_group_tests_name("mark_lease", tests, NULL, NULL);
}
