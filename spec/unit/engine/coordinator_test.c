/* How instances divide the partitions of their consumers. */
/* Tags: #wide */
#include "lease_support.h"

#include "engine/partition/coordinator_parts.h"

static void the_first_one_takes_everything(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g);

    balance(g, a);
    for (int c = 0; c < CONSUMERS; c++) {
        assert_int_equal(a->leases[c].count, PARTITIONS);
        assert_true(a->leases[c].changed);
        for (int p = 0; p < PARTITIONS; p++) {
            assert_int_equal(a->leases[c].generation[p], 1);
            assert_int_equal(generation_of(g, c, p), 1);
            assert_int_equal(holder_of(g, c, p), 0);
            assert_false(a->leases[c].taken_over[p]);
        }
    }
    assert_false(poll_leases(g, a));
}

static void an_arrival_gets_its_share_and_nothing_else_moves(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b, *c;
    int holders[CONSUMERS][PARTITIONS];

    balance(g, a);
    b = arrive(g);
    converge(g);
    for (int n = 0; n < CONSUMERS; n++) {
        assert_int_equal(a->leases[n].count, PARTITIONS / 2);
        assert_int_equal(b->leases[n].count, PARTITIONS / 2);
        for (int p = 0; p < PARTITIONS; p++)
            holders[n][p] = holder_of(g, n, p);
    }
    c = arrive(g);
    converge(g);
    for (int n = 0; n < CONSUMERS; n++) {
        assert_int_equal(c->leases[n].count, PARTITIONS / 3);
        for (int p = 0; p < PARTITIONS; p++) {
            bool moved = holder_of(g, n, p) != holders[n][p];

            assert_true(!moved || holder_of(g, n, p) == 2);
            assert_int_equal(leases_hold(&c->leases[n], p), moved);
        }
    }
}

static void what_is_handed_over_is_free_before_another_has_it(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b;

    balance(g, a);
    b = arrive(g);
    balance(g, b); /* nothing is free yet */
    assert_int_equal(b->leases[0].count, 0);
    assert_true(b->coordinator.awaits);
    assert_true(poll_leases(g, a));
    assert_true(a->consumers[0].changing);
    assert_int_equal(a->leases[0].count, PARTITIONS); /* not before it acts */
    act(g, a);
    assert_int_equal(a->leases[0].count, PARTITIONS / 2);
    for (int p = 0; p < PARTITIONS; p++)
        assert_int_equal(holder_of(g, 0, p),
                         leases_hold(&a->leases[0], p) ? 0 : -1);
    balance(g, b);
    assert_false(b->coordinator.awaits);
    for (int p = 0; p < PARTITIONS; p++) {
        bool moved = leases_hold(&b->leases[0], p);

        assert_int_equal(generation_of(g, 0, p), moved ? 2 : 1);
        /* It was released, not taken over. */
        assert_false(b->leases[0].taken_over[p]);
    }
}

static void what_a_lapsed_one_holds_is_taken_over(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);

    converge(g);
    assert_int_equal(b->leases[0].count, PARTITIONS / 2);
    expire(g, a);
    balance(g, b);
    assert_int_equal(b->leases[0].count, PARTITIONS);
    for (int p = 0; p < PARTITIONS; p++)
        assert_int_equal(b->leases[0].taken_over[p],
                         leases_hold(&a->leases[0], p));
    /* its rows are gone, and it learns which leases it lost */
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_INSTANCES"),
                     1);
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_MEMBERS"),
                     CONSUMERS);
    (void)poll_leases(g, a); /* it is still alive, and joins again */
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_INSTANCES"),
                     2);
    (void)poll_leases(g, a);
    assert_int_equal(a->leases[0].count, 0);
    converge(g);
    assert_int_equal(a->leases[0].count, PARTITIONS / 2);
}

static void a_lapsed_one_that_nobody_replaced_keeps_what_it_holds(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g);

    balance(g, a);
    expire(g, a);
    (void)poll_leases(g, a);
    assert_int_equal(a->leases[0].count, PARTITIONS);
    assert_false(poll_leases(g, a));
    assert_int_equal(a->leases[0].count, PARTITIONS);
    assert_int_equal(generation_of(g, 0, 0), 1);
}

static void one_that_leaves_lets_go_of_everything(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);

    converge(g);
    ok(g->f, coordinator_leave(&a->coordinator, &g->f->diag));
    assert_int_equal(a->leases[0].count, 0);
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_INSTANCES"),
                     1);
    balance(g, b);
    assert_int_equal(b->leases[0].count, PARTITIONS);
    for (int p = 0; p < PARTITIONS; p++)
        assert_false(b->leases[0].taken_over[p]);
}

static void partitions_that_belong_together_have_one_holder(void **state)
{
    struct ground *g = *state;

    for (int n = 0; n < 3; n++)
        (void)arrive(g);
    for (int n = 0; n < 3; n++)
        for (int c = 0; c < CONSUMERS; c++)
            g->instances[n].consumers[c].together = true;
    converge(g);
    for (int c = 0; c < CONSUMERS; c++) {
        int holder = holder_of(g, c, 0);

        assert_in_range(holder, 0, 2);
        for (int p = 1; p < PARTITIONS; p++)
            assert_int_equal(holder_of(g, c, p), holder);
    }
}

static void a_heartbeat_carries_several_instances(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);
    const char *ids[] = {a->coordinator.id, b->coordinator.id, "nobody"};
    int64_t refreshed;
    bool acts;

    converge(g);
    expire(g, a);
    expire(g, b);
    ok(g->f,
       instance_refresh(g->f->db, ids, 3, LONG_LIFE, &refreshed, &g->f->diag));
    assert_int_equal(refreshed, 2);
    ok(g->f, coordinator_poll(&a->coordinator, &acts, &g->f->diag));
    assert_false(acts);
    assert_int_equal(a->leases[0].count, PARTITIONS / 2);
}

/* A takeover does not wait for an expired instance's open transaction. That
 * instance keeps the locked partitions until it ends, and the others are
 * taken. */
static void a_lease_that_is_locked_is_left_for_the_next_time(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);
    char text[256];
    int locked = -1;
    bool servers = (db_abilities(g->f->db) & DB_CAN_MANY_HOSTS) != 0;

    converge(g);
    for (int p = 0; p < PARTITIONS; p++)
        if (leases_hold(&a->leases[0], p))
            locked = p;
    if (servers) {
        begin(g->f);
        snprintf(text, sizeof(text),
                 "UPDATE PARTITION_OWNERSHIP SET generation = generation"
                 " WHERE consumer_name = 'orders' AND partition_no = %d",
                 locked);
        struct db_sql sql = sql_of(text);

        ok(g->f, db_execute(g->f->db, DB_BIND(&sql), NULL, &g->f->diag));
    }
    struct db *other = fixture_connect(g->f);

    snprintf(text, sizeof(text),
             "UPDATE PARTITION_INSTANCES SET expires_at = last_heartbeat"
             " WHERE instance_id = '%s'",
             a->coordinator.id);
    ok(g->f, db_script(other, text_of(text), DB_HOST, &g->f->diag));
    balance(g, b);
    assert_int_equal(b->leases[0].count, servers ? PARTITIONS - 1 : PARTITIONS);
    assert_int_equal(b->leases[1].count, PARTITIONS);
    if (servers) {
        assert_true(b->coordinator.awaits);
        db_rollback(g->f->db);
        balance(g, b);
        assert_int_equal(b->leases[0].count, PARTITIONS);
        assert_true(b->leases[0].taken_over[locked]);
    }
    db_close(other);
}

/* An instance that stalls in a heartbeat keeps its row locked. Its partitions
 * are still taken over, and the row is deleted later. */
static void a_lapsed_one_whose_row_is_locked_is_taken_over(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);
    char text[256];
    struct db_sql sql;

    if ((db_abilities(g->f->db) & DB_CAN_MANY_HOSTS) == 0)
        return; /* such a transaction would block all writers */
    converge(g);
    expire(g, a);
    begin(g->f);
    snprintf(text, sizeof(text),
             "UPDATE PARTITION_INSTANCES SET host_name = 'stopped'"
             " WHERE instance_id = '%s'",
             a->coordinator.id);
    sql = sql_of(text);
    ok(g->f, db_execute(g->f->db, DB_BIND(&sql), NULL, &g->f->diag));
    balance(g, b);
    for (int c = 0; c < CONSUMERS; c++)
        assert_int_equal(b->leases[c].count, PARTITIONS);
    db_rollback(g->f->db);
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_INSTANCES"),
                     2);
    assert_true(poll_leases(g, b));
    act(g, b);
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_INSTANCES"),
                     1);
    assert_int_equal(number(g->f, "SELECT count(*) FROM PARTITION_MEMBERS"),
                     CONSUMERS);
}

/* The expired instance may send a heartbeat between the poll and the action. */
static void what_lives_again_is_not_taken(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b = arrive(g);
    const char *id = a->coordinator.id;
    int64_t refreshed;

    converge(g);
    expire(g, a);
    assert_true(poll_leases(g, b));
    ok(g->f,
       instance_refresh(g->f->db, &id, 1, LONG_LIFE, &refreshed, &g->f->diag));
    act(g, b);
    for (int c = 0; c < CONSUMERS; c++) {
        assert_int_equal(b->leases[c].count, PARTITIONS / 2);
        for (int p = 0; p < PARTITIONS; p++)
            assert_int_equal(holder_of(g, c, p),
                             leases_hold(&a->leases[c], p) ? 0 : 1);
    }
}

/* A third instance may also have taken and released the lease in between. */
static void what_was_held_meanwhile_is_not_taken(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g), *b, *c;

    converge(g);
    expire(g, a);
    c = arrive(g);
    assert_true(poll_leases(g, c));
    b = arrive(g);
    expire(g, c); /* so that the other instance gets all partitions */
    balance(g, b);
    assert_int_equal(b->leases[0].count, PARTITIONS);
    ok(g->f, coordinator_leave(&b->coordinator, &g->f->diag));
    act(g, c);
    for (int p = 0; p < PARTITIONS; p++) {
        assert_int_equal(holder_of(g, 0, p), -1);
        assert_false(leases_hold(&c->leases[0], p));
    }
}

static void raise_generation(struct ground *g, const char *where)
{
    char text[256];

    snprintf(text, sizeof(text),
             "UPDATE PARTITION_OWNERSHIP SET generation = generation + 1"
             " WHERE %s",
             where);
    ok(g->f, db_script(g->f->db, text_of(text), DB_HOST, &g->f->diag));
}

static void a_converged_instance_notices_a_fence_at_its_next_poll(void **state)
{
    struct ground *g = *state;
    struct instance *both[] = {arrive(g), arrive(g)};
    char where[128];

    for (size_t n = 0; n < 2; n++) {
        struct leases *leases = &both[n]->leases[1];

        converge(g);
        assert_true(both[n]->coordinator.short_polls > 0);
        snprintf(where, sizeof(where),
                 "consumer_name = 'totals' AND instance_id = '%s'",
                 both[n]->coordinator.id);
        raise_generation(g, where);
        assert_false(poll_leases(g, both[n]));
        assert_int_equal(leases->count, PARTITIONS / 2);
        for (size_t i = 0; i < leases->count; i++)
            assert_int_equal(leases->generations[i],
                             generation_of(g, 1, (int)leases->mine[i]));
    }
}

static void a_converged_instance_reads_its_other_leases_rarely(void **state)
{
    struct ground *g = *state;
    struct instance *a = arrive(g);
    int polls = 0;

    converge(g);
    raise_generation(g, "partition_no = 5");
    for (; a->leases[0].generation[5] == 1 && polls < 100; polls++)
        assert_false(poll_leases(g, a));
    assert_int_equal(polls, 31);
}

static void polls_slow_down_to_the_rebalance_interval(void **state)
{
    const int64_t hour = 3600 * CLOCK_SECOND;
    struct coordinator *k = &arrive(*state)->coordinator;

    k->times.rebalance = hour;
    coordinator_poll_again(k, 9 * hour);
    assert_in_range(k->poll_at - clock_monotonic(), 1, hour / 4);
    k->born_at -= 5 * hour;
    coordinator_poll_again(k, 9 * hour);
    assert_in_range(k->poll_at - clock_monotonic(), hour / 2, hour);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        EVERYWHERE(the_first_one_takes_everything),
        EVERYWHERE(an_arrival_gets_its_share_and_nothing_else_moves),
        EVERYWHERE(what_is_handed_over_is_free_before_another_has_it),
        EVERYWHERE(what_a_lapsed_one_holds_is_taken_over),
        EVERYWHERE(a_lapsed_one_that_nobody_replaced_keeps_what_it_holds),
        EVERYWHERE(one_that_leaves_lets_go_of_everything),
        EVERYWHERE(partitions_that_belong_together_have_one_holder),
        EVERYWHERE(a_heartbeat_carries_several_instances),
        EVERYWHERE(a_lease_that_is_locked_is_left_for_the_next_time),
        EVERYWHERE(a_lapsed_one_whose_row_is_locked_is_taken_over),
        EVERYWHERE(what_lives_again_is_not_taken),
        EVERYWHERE(what_was_held_meanwhile_is_not_taken),
        EVERYWHERE(a_converged_instance_notices_a_fence_at_its_next_poll),
        EVERYWHERE(a_converged_instance_reads_its_other_leases_rarely),
        EVERYWHERE(polls_slow_down_to_the_rebalance_interval),
    };

    return cmocka_run_group_tests_name("coordinator", tests, NULL, NULL);
}
