/*
 * Tests the guards of a shared transaction. Each case changes one thing that
 * the host has assumed about one member. No checkpoint may then move.
 */
/* Tags: #wide */
#include "lease_support.h"

#include "engine/rows/checkpoint_moves.h"
#include "engine/rows/registry.h"

#define SOURCE    "event-store"
#define PARTITION 3
#define TARGET    10

#define OF_TOTALS " WHERE consumer_name = 'totals'"
#define TOTALS_ID "(SELECT id FROM CONSUMERS" OF_TOTALS ")"
#define NEW_ID    "'01890a5d-ac96-774b-bcce-b302099a8057'"
#define A_TIME    "'2026-01-01 00:00:00'"
#define UNDELIVERED(position)                                                  \
    "INSERT INTO CONSUMER_UNDELIVERED_MESSAGES (id, consumer_id, source_name," \
    " resolved_key, key_hash, message_position, partition_no, status,"         \
    " failure_count, recorded_at, unresolved) VALUES (" NEW_ID ", " TOTALS_ID  \
    ", '" SOURCE "', 'k', 1, " position ", 3, 'FAILED', 1, " A_TIME ", FALSE)"
#define NO_UNDELIVERED "DELETE FROM CONSUMER_UNDELIVERED_MESSAGES"

static const struct change {
    const char *sql;
    const char *undo;
    bool expects_undelivered;
} CHANGES[] = {
    {"UPDATE CONSUMER_CHECKPOINTS SET position = 4 WHERE consumer_id "
     "= " TOTALS_ID,
     "UPDATE CONSUMER_CHECKPOINTS SET position = NULL", false},
    {"UPDATE CONSUMERS SET state = 'PAUSED'" OF_TOTALS,
     "UPDATE CONSUMERS SET state = NULL", false},
    {"UPDATE CONSUMERS SET epoch = 1" OF_TOTALS,
     "UPDATE CONSUMERS SET epoch = NULL", false},
    {"UPDATE PARTITION_OWNERSHIP SET generation = generation + 1" OF_TOTALS,
     "UPDATE PARTITION_OWNERSHIP SET generation = generation - 1" OF_TOTALS,
     false},
    {"INSERT INTO READ_MODEL_TOPICS (topic, switched_on_at) VALUES "
     "('totals', " A_TIME ")",
     "DELETE FROM READ_MODEL_TOPICS", false},
    {UNDELIVERED("99"), NO_UNDELIVERED, false},
    {UNDELIVERED("10"), NO_UNDELIVERED, true},
    {NO_UNDELIVERED, NO_UNDELIVERED, true},
    {"INSERT INTO CONSUMER_SKIPPED_MESSAGES (id, consumer_id, source_name,"
     " partition_no, message_position, resolved_key, every_key) VALUES (" NEW_ID
     ", " TOTALS_ID ", '" SOURCE "', 3, 5, 'k', FALSE)",
     "DELETE FROM CONSUMER_SKIPPED_MESSAGES", false},
};

struct members {
    struct consumer_row rows[CONSUMERS];
    struct instance *owner;
    int64_t dead; /* row versions that the host has counted */
};

static void subscribe(struct ground *g, struct members *members)
{
    begin(g->f);
    for (int c = 0; c < CONSUMERS; c++) {
        const struct consumer_name name = {"projection", consumer_names[c]};

        ok(g->f,
           registry_subscribe(g->f->db, &name, SOURCE, PARTITIONS, &g->ids, 1,
                              &members->rows[c], &g->f->diag));
    }
    commit(g->f);
    members->owner = arrive(g);
    converge(g);
}

static enum status move(struct ground *g, const struct members *members,
                        const char *instance, bool expects_undelivered)
{
    struct checkpoint_move moves[CONSUMERS];
    struct checkpoint_bloat bloat = {.dead = members->dead};
    enum status status;

    for (int c = 0; c < CONSUMERS; c++)
        moves[c] = (struct checkpoint_move){
            .consumer_id = members->rows[c].id,
            .partition = PARTITION,
            .from = CHECKPOINT_NONE,
            .generation = members->owner->leases[c].generation[PARTITION],
            .undelivered = c == 1 && expects_undelivered,
        };
    begin(g->f);
    status = checkpoint_moves_queue(g->f->db, SOURCE, instance, moves,
                                    CONSUMERS, TARGET, &bloat, &g->f->diag);
    if (status == STATUS_OK)
        status = db_commit(g->f->db, NULL, &g->f->diag);
    db_rollback(g->f->db);
    return status;
}

static int64_t moved(struct ground *g)
{
    return number(g->f, "SELECT count(*) FROM CONSUMER_CHECKPOINTS"
                        " WHERE position = 10");
}

static void try_changes(struct ground *g, int64_t dead)
{
    struct members members = {.dead = dead};
    const char *owner;

    subscribe(g, &members);
    owner = members.owner->coordinator.id;
    for (size_t i = 0; i < sizeof(CHANGES) / sizeof(CHANGES[0]); i++) {
        run(g->f, CHANGES[i].sql);
        if (move(g, &members, owner, CHANGES[i].expects_undelivered) !=
            STATUS_CONFLICT)
            fail_msg("no conflict after: %s", CHANGES[i].sql);
        assert_int_equal(moved(g), 0);
        run(g->f, CHANGES[i].undo);
    }
    assert_int_equal(move(g, &members, "another", false), STATUS_CONFLICT);

    /* A known undelivered message outside the range is no obstacle. */
    run(g->f, UNDELIVERED("11"));
    ok(g->f, move(g, &members, owner, true));
    assert_int_equal(moved(g), CONSUMERS);
}

static void a_wrong_assumption_moves_nothing(void **state)
{
    try_changes(*state, 0);
}

static void the_guards_also_hold_among_dead_rows(void **state)
{
    try_changes(*state, INT64_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        EVERYWHERE(a_wrong_assumption_moves_nothing),
        ON_POSTGRES(the_guards_also_hold_among_dead_rows),
    };

    return cmocka_run_group_tests_name("checkpoint_moves", tests, NULL, NULL);
}
