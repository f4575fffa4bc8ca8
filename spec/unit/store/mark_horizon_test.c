/*
 * The high-water mark where positions come from a sequence: it never passes a
 * position that becomes visible later, and it is held by nobody who drew no
 * position.
 */
/* Tags: #wide */
#include "mark_support.h"

#define ROUNDS 40 /* a sequence logs ahead every 32 draws, and behaves then */

/* --- the proof ----------------------------------------------------------- */

static void an_unused_sequence_has_no_position(void **state)
{
    struct world *w = *state;

    assert_int_equal(detect(w), 0);
    assert_int_equal(w->mark.end, 0);
    assert_int_equal(number(&w->f, "SELECT high_water_mark FROM"
                                   " high_water_mark_store"
                                   " WHERE topic_name = 'event-store'"),
                     0);
}

/* Drawing is the first thing the transaction does. */
static void
a_position_is_never_passed_before_its_transaction_ended(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);

    for (int round = 0; round < ROUNDS; round++) {
        int64_t position = draw(w, writer, 1);

        if (detect(w) >= position)
            fail_msg("round %d: the mark %lld passed the open position %lld",
                     round, (long long)w->mark.mark, (long long)position);
        assert_int_equal(w->mark.end, position);
        end(w, writer, round % 3 != 0);
        assert_int_equal(detect(w), position);
    }
    db_close(writer);
}

/*
 * The detector has read the end and taken its transaction id, and waits for
 * its row; a writer draws behind its back. Were the end read after the id, it
 * would count this position and its id would tell nothing about it.
 */
static void a_position_drawn_behind_the_horizon_is_not_counted(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    struct db *holder = fixture_connect(&w->f);
    struct thread t = {.w = w, .db = fixture_connect(&w->f)};

    for (int round = 0; round < ROUNDS; round++) {
        int64_t before = draw(w, writer, 1);
        int64_t behind;
        pthread_t thread;

        end(w, writer, true);
        ok(&w->f, db_begin(holder, &w->f.diag));
        ok(&w->f, try_run(&w->f, holder,
                          "SELECT * FROM high_water_mark_store FOR UPDATE"));
        assert_int_equal(pthread_create(&thread, NULL, detect_aside, &t), 0);
        until(w, is_waiting, "the detector waits for its row");
        behind = draw(w, writer, 1);
        assert_int_equal(behind, before + 1);
        db_rollback(holder);
        assert_int_equal(pthread_join(thread, NULL), 0);
        if (t.status != STATUS_OK)
            fail_msg("%s", t.diag.message);
        if (t.mark.mark >= behind)
            fail_msg("round %d: the mark %lld passed the open position %lld",
                     round, (long long)t.mark.mark, (long long)behind);
        end(w, writer, true);
        assert_int_equal(detect(w), behind);
    }
    db_close(t.db);
    db_close(holder);
    db_close(writer);
}

/* --- who may hold it ----------------------------------------------------- */

static void an_open_transaction_that_drew_nothing_does_not_hold(void **state)
{
    struct world *w = *state;
    struct db *idle = fixture_connect(&w->f);
    struct db *reader = fixture_connect(&w->f);
    struct db *writer = fixture_connect(&w->f);
    int64_t position;

    run(&w->f, "CREATE TABLE other (a INT)");
    ok(&w->f, db_begin(idle, &w->f.diag));
    ok(&w->f, try_run(&w->f, idle, "INSERT INTO other VALUES (1)"));
    ok(&w->f, db_begin_read(reader, &w->f.diag));
    ok(&w->f, try_run(&w->f, reader, "SELECT * FROM event_store"));
    for (int round = 0; round < 3; round++) {
        position = draw(w, writer, 1);
        end(w, writer, true);
        assert_int_equal(detect(w), position);
        assert_string_equal(w->detector.blocked, "");
    }
    db_close(idle);
    db_close(reader);
    db_close(writer);
}

static void who_holds_it_is_named(void **state)
{
    struct world *w = *state;
    struct db *holder = fixture_connect(&w->f);
    struct db *writer = fixture_connect(&w->f);
    struct buffer sentence = BUFFER_EMPTY;
    int64_t held = draw(w, holder, 1);
    int64_t pid;
    char part[64];

    pid = number_from(&w->f, holder, "SELECT pg_backend_pid()");
    (void)draw(w, writer, 5);
    end(w, writer, true);
    assert_true(detect(w) < held);
    snprintf(part, sizeof(part), "pid %lld, user ", (long long)pid);
    if (strstr(w->detector.blocked, part) == NULL ||
        strstr(w->detector.blocked, "application moontide") == NULL)
        fail_msg("%s", w->detector.blocked);
    ok(&w->f, high_water_mark_blocker(w->f.db, TOPIC_EVENT_STORE, &sentence,
                                      &w->f.diag));
    assert_non_null(strstr(sentence.data, part));
    end(w, holder, true);
    assert_int_equal(detect(w), held + 5);
    assert_string_equal(w->detector.blocked, "");
    buffer_free(&sentence);
    db_close(holder);
    db_close(writer);
}

static void a_rolled_back_savepoint_still_holds(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    int64_t position;

    ok(&w->f, db_begin(writer, &w->f.diag));
    ok(&w->f, db_savepoint(writer, &w->f.diag));
    position = draw(w, writer, 1);
    ok(&w->f, db_rollback_to(writer, &w->f.diag));
    ok(&w->f, try_run(&w->f, writer, "SELECT 1"));
    assert_true(detect(w) < position);
    assert_true(draw(w, writer, 1) > position);
    assert_true(detect(w) < position);
    end(w, writer, true);
    assert_int_equal(detect(w), position + 1);
    db_close(writer);
}

/* Needs max_prepared_transactions on the server. */
static void a_prepared_transaction_holds_and_is_named(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    struct db *other = fixture_connect(&w->f);
    int64_t position = draw(w, writer, 1);

    ok(&w->f, try_run(&w->f, writer, "PREPARE TRANSACTION 'left over'"));
    db_close(writer);
    (void)draw(w, other, 1);
    end(w, other, true);
    assert_true(detect(w) < position);
    if (strstr(w->detector.blocked, "prepared transaction \"left over\"") ==
        NULL)
        fail_msg("%s", w->detector.blocked);
    run(&w->f, "COMMIT PREPARED 'left over'");
    assert_int_equal(detect(w), position + 1);
    db_close(other);
}

/* Around the framework: without a transaction id. */
static void a_foreign_draw_without_an_id_holds_by_its_lock(void **state)
{
    struct world *w = *state;
    struct db *foreign = fixture_connect(&w->f);
    struct db *busy = fixture_connect(&w->f);

    /* somebody else's id keeps the horizon from being enough */
    ok(&w->f, db_begin(busy, &w->f.diag));
    ok(&w->f, try_run(&w->f, busy, "SELECT pg_current_xact_id()"));
    (void)draw(w, foreign, 1);
    end(w, foreign, true);
    ok(&w->f, db_begin(foreign, &w->f.diag));
    ok(&w->f, try_run(&w->f, foreign,
                      "SELECT nextval('event_store_global_position')"));
    assert_true(detect(w) < 2);
    assert_non_null(strstr(w->detector.blocked, "pid"));
    end(w, foreign, true);
    end(w, busy, true);
    assert_int_equal(detect(w), 2);
    db_close(foreign);
    db_close(busy);
}

static void a_reader_without_rights_reads_to_the_safe_end(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    int64_t upto = -1;
    int64_t position = draw(w, writer, 1);

    ok(&w->f,
       high_water_mark_poll(w->f.db, TOPIC_EVENT_STORE, &upto, &w->f.diag));
    assert_int_equal(upto, 0);
    end(w, writer, true);
    ok(&w->f,
       high_water_mark_poll(w->f.db, TOPIC_EVENT_STORE, &upto, &w->f.diag));
    assert_int_equal(upto, position);
    db_close(writer);
}

/* --- after accidents ----------------------------------------------------- */

static void positions_nobody_committed_are_passed(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    int64_t position = draw(w, writer, 3);

    end(w, writer, false);
    assert_int_equal(detect(w), position + 2);
    /* what a crash does: the sequence jumps ahead */
    run(&w->f, "SELECT setval('event_store_global_position', 38)");
    assert_int_equal(detect(w), 38);
    assert_int_equal(draw(w, writer, 1), 39);
    assert_int_equal(detect(w), 38);
    end(w, writer, true);
    assert_int_equal(detect(w), 39);
    db_close(writer);
}

static void the_horizon_of_another_cluster_is_taken_anew(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);
    struct db *busy = fixture_connect(&w->f);
    int64_t position = draw(w, writer, 1);

    end(w, writer, true);
    ok(&w->f, db_begin(busy, &w->f.diag));
    ok(&w->f, try_run(&w->f, busy, "SELECT pg_current_xact_id()"));
    /* from an old cluster: an id that this one reaches in years */
    run(&w->f, "UPDATE high_water_mark_store SET pending_end = 1,"
               " pending_horizon = 10000000000");
    assert_int_equal(detect(w), position);
    /* from a young one: everything here is above it */
    position = draw(w, writer, 1);
    run(&w->f, "UPDATE high_water_mark_store SET pending_end = high_water_mark,"
               " pending_horizon = 3");
    assert_true(detect(w) < position);
    end(w, writer, true);
    assert_int_equal(detect(w), position);
    db_close(writer);
    db_close(busy);
}

static void an_older_copy_is_refused(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);

    (void)draw(w, writer, 5);
    end(w, writer, true);
    assert_int_equal(detect(w), 5);
    run(&w->f, "SELECT setval('event_store_global_position', 3)");
    assert_int_equal(high_water_mark_detect(w->f.db, TOPIC_EVENT_STORE,
                                            &w->detector, &w->mark, &w->f.diag),
                     STATUS_REFUSED);
    assert_says(&w->f, "ends at position 3, below its high-water mark 5");
    db_close(writer);
}

static void the_mark_never_goes_down(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);

    (void)draw(w, writer, 5);
    end(w, writer, true);
    assert_int_equal(detect(w), 5);
    /* left over from before */
    run(&w->f, "UPDATE high_water_mark_store SET pending_end = 2,"
               " pending_horizon = 4");
    (void)draw(w, writer, 1);
    assert_int_equal(detect(w), 5);
    end(w, writer, true);
    assert_int_equal(detect(w), 6);
    db_close(writer);
}

/* --- CACHE --------------------------------------------------------------- */

static void a_wider_cache_stops_the_mark_and_names_the_fix(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);

    run(&w->f, "ALTER SEQUENCE event_store_global_position CACHE 20");
    (void)draw(w, writer, 1);
    end(w, writer, true);
    assert_int_equal(detect(w), 0);
    if (strstr(w->detector.blocked, "CACHE 20") == NULL ||
        strstr(w->detector.blocked, "ALTER SEQUENCE") == NULL)
        fail_msg("%s", w->detector.blocked);
    db_close(writer);
}

static int64_t sessions(struct world *w)
{
    return number(&w->f, "SELECT count(*) FROM pg_stat_activity"
                         " WHERE datname = current_database()");
}

static bool is_alone(struct world *w)
{
    return sessions(w) <= 1;
}

static bool are_two(struct world *w)
{
    return sessions(w) <= 2;
}

/* A session that drew under the wider cache may hold 2 to 20 back. (Servers of
 * today forget such values with the ALTER, whatever their manual says; older
 * ones do not.) */
static void after_the_repair_older_sessions_are_waited_for(void **state)
{
    struct world *w = *state;
    struct db *stale;
    struct db *fresh;
    char part[64];
    int64_t pid, last;

    run(&w->f, "ALTER SEQUENCE event_store_global_position CACHE 20");
    stale = fixture_connect(&w->f);
    assert_int_equal(draw(w, stale, 1), 1);
    end(w, stale, true);
    pid = number_from(&w->f, stale, "SELECT pg_backend_pid()");
    w->detector.may_repair = true;
    assert_int_equal(detect(w), 0);
    assert_true(w->detector.repaired);
    snprintf(part, sizeof(part), "pid %lld", (long long)pid);
    if (strstr(w->detector.blocked, part) == NULL)
        fail_msg("%s", w->detector.blocked);

    fresh = fixture_connect(&w->f);
    assert_int_equal(draw(w, fresh, 5), 21);
    end(w, fresh, true);
    assert_int_equal(detect(w), 0);
    last = draw(w, stale, 1);
    end(w, stale, true);
    assert_int_equal(detect(w), 0);
    db_close(stale);
    until(w, are_two, "the session has ended");
    assert_int_equal(detect(w), last > 25 ? last : 25);
    db_close(fresh);
}

/* Who had outlived the first repair counts for the second one. */
static void a_second_repair_has_older_sessions_of_its_own(void **state)
{
    struct world *w = *state;
    struct db *writer = fixture_connect(&w->f);

    w->detector.may_repair = true;
    run(&w->f, "ALTER SEQUENCE event_store_global_position CACHE 20");
    (void)draw(w, writer, 1);
    end(w, writer, true);
    db_close(writer);
    until(w, is_alone, "the session has ended");
    (void)detect(w);
    assert_int_equal(w->mark.mark, w->mark.end);
    assert_string_not_equal(w->detector.outlived, "");

    writer = fixture_connect(&w->f);
    run(&w->f, "ALTER SEQUENCE event_store_global_position CACHE 20");
    (void)draw(w, writer, 1);
    end(w, writer, true);
    (void)detect(w);
    assert_true(w->mark.mark < w->mark.end);
    if (strstr(w->detector.blocked, "larger CACHE") == NULL)
        fail_msg("%s", w->detector.blocked);
    db_close(writer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_unused_sequence_has_no_position),
        TEST(a_position_is_never_passed_before_its_transaction_ended),
        TEST(a_position_drawn_behind_the_horizon_is_not_counted),
        TEST(an_open_transaction_that_drew_nothing_does_not_hold),
        TEST(who_holds_it_is_named),
        TEST(a_rolled_back_savepoint_still_holds),
        TEST(a_prepared_transaction_holds_and_is_named),
        TEST(a_foreign_draw_without_an_id_holds_by_its_lock),
        TEST(a_reader_without_rights_reads_to_the_safe_end),
        TEST(positions_nobody_committed_are_passed),
        TEST(the_horizon_of_another_cluster_is_taken_anew),
        TEST(an_older_copy_is_refused),
        TEST(the_mark_never_goes_down),
        TEST(a_wider_cache_stops_the_mark_and_names_the_fix),
        TEST(after_the_repair_older_sessions_are_waited_for),
        TEST(a_second_repair_has_older_sessions_of_its_own),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
