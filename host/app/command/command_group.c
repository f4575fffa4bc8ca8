#include "app/command/command_group.h"

#include "app/tries.h"
#include "base/backoff.h"
#include "base/map.h"
#include "store/topic/notify.h"

struct member {
    struct group *group;
    struct aggregate_command *command;
    struct aggregate_outcome outcome;
    bool done;
};

struct group {
    struct application *app;
    struct aggregates *aggregates;
    struct member *members;
    size_t count, left;
    struct member **round;
    struct aggregate_command **commands;
    struct dispatch **dispatches;
    struct failure failure;
    /* unless OK, the error with which the remaining commands fail */
    struct diag outage;
    command_done_fn done;
    void *arg;
};

static void finish(struct member *member, enum status status, struct diag *diag)
{
    struct group *group = member->group;

    if (status == STATUS_FAILED)
        diag_set(diag, status, "%s", group->failure.reason);
    member->done = true;
    group->left--;
    group->done(group->arg, (size_t)(member - group->members), &member->outcome,
                status == STATUS_OK ? NULL : diag);
}

static enum status decide(struct member *member, struct dispatch **dispatch,
                          struct diag *diag)
{
    struct group *group = member->group;

    return aggregate_decide(group->aggregates, group->app->db, member->command,
                            &member->outcome, &group->failure, dispatch, diag);
}

static enum status commit(struct application *app, struct dispatch **dispatches,
                          size_t count, struct diag *diag)
{
    enum status status = db_in_transaction(app->db) ? STATUS_OK
                                                    : db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = aggregate_write(dispatches, count, diag);
    if (status == STATUS_OK)
        status = command_expire(app, count, diag);
    if (status == STATUS_OK && app->settings->notify)
        status = notify_send(app->db, app->catalog, diag);
    if (status == STATUS_OK)
        return db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    return status;
}

static enum status try_alone(void *arg, struct diag *diag)
{
    struct member *member = arg;
    struct dispatch *dispatch;
    enum status status;

    aggregates_reset(member->group->aggregates);
    status = aggregates_begin(member->group->aggregates, member->group->app->db,
                              member->command, diag);
    if (status == STATUS_OK)
        status = decide(member, &dispatch, diag);
    if (status == STATUS_OK && !member->outcome.repeated)
        return commit(member->group->app, &dispatch, 1, diag);
    db_rollback(member->group->app->db);
    return status;
}

static void run_alone(struct member *member)
{
    struct group *group = member->group;
    struct diag diag = group->outage;
    enum status status = diag.status;

    /* The group's commit or another writer may have stored this command by now,
     * so its id is not fresh and its preloaded state may be stale. */
    member->command->fresh_id = false;
    member->command->preloaded = NULL;
    member->command->selection = NULL;
    member->command->retried = true;
    if (status == STATUS_OK)
        status = tries_run(group->app->db, try_alone, member, &diag);
    if (backoff_helps(status) && status != STATUS_BUSY)
        group->outage = diag;
    finish(member, status, &diag);
    /* Later commands of a locked aggregate would wait for the same lock. */
    for (size_t i = 0; status == STATUS_BUSY && i < group->count; i++) {
        struct member *other = &group->members[i];

        if (!other->done && !other->command->by_tags &&
            text_equal(other->command->id, member->command->id) &&
            text_equal(other->command->aggregate, member->command->aggregate))
            finish(other, status, &diag);
    }
}

/* Selects the commands of the next round: the first unfinished command of each
 * aggregate, or decisions with distinct ids. The two kinds never share a round,
 * because a decision could not see the events of a command in its round. */
static size_t choose_round(struct group *group)
{
    struct map seen = MAP_EMPTY;
    size_t count = 0;

    for (size_t i = 0; i < group->count; i++) {
        struct member *member = &group->members[i];
        const struct aggregate_command *command = member->command;
        const struct text id = {(const char *)command->command_id.bytes,
                                sizeof(command->command_id.bytes)};
        bool first = false;

        if (!member->done &&
            (count == 0 || command->by_tags == group->commands[0]->by_tags))
            map_put(&seen, command->by_tags ? id : command->id, 0, &first);
        if (!first)
            continue;
        group->commands[count] = member->command;
        group->round[count++] = member;
    }
    map_free(&seen);
    return count;
}

static void run_round(struct group *group)
{
    struct diag diag;
    size_t chosen = choose_round(group), count = 0;
    bool together = group->outage.status == STATUS_OK &&
                    aggregates_begin(group->aggregates, group->app->db,
                                     group->commands[0], &diag) == STATUS_OK &&
                    aggregates_preload(group->aggregates, group->app->db,
                                       group->commands, chosen,
                                       &diag) == STATUS_OK;

    for (size_t i = 0; i < chosen; i++) {
        struct member *member = group->round[i];
        enum status status = STATUS_OK;

        if (together &&
            aggregates_invalidate(group->aggregates, member->command)) {
            member->command->fresh_id = false;
            continue;
        }
        if (together)
            status = decide(member, &group->dispatches[count], &diag);
        /* A database error may have aborted the shared transaction. */
        together &= !backoff_helps(status) && status != STATUS_PERMANENT;
        if (together && (status != STATUS_OK || member->outcome.repeated))
            finish(member, status, &diag);
        else
            group->round[count++] = member;
    }
    if (together && count > 0)
        together = commit(group->app, group->dispatches, count, &diag) ==
                   STATUS_OK;
    db_rollback(group->app->db);
    for (size_t i = 0; i < count; i++)
        if (together)
            finish(group->round[i], STATUS_OK, &diag);
        else
            run_alone(group->round[i]);
    if (group->aggregates != NULL)
        aggregates_reset(group->aggregates);
}

void command_group_run(struct application *app,
                       struct aggregate_command *commands, size_t count,
                       command_done_fn done, void *arg)
{
    struct arena arena = ARENA_EMPTY;
    struct group group = {
        .app = app, .count = count, .left = count, .done = done, .arg = arg};

    group.members = arena_alloc(&arena, count * sizeof(*group.members));
    group.round = arena_alloc(&arena, count * sizeof(void *));
    group.commands = arena_alloc(&arena, count * sizeof(void *));
    group.dispatches = arena_alloc(&arena, count * sizeof(void *));
    for (size_t i = 0; i < count; i++) {
        group.members[i] = (struct member){.group = &group,
                                           .command = &commands[i]};
        if (commands[i].has_command_id)
            continue;
        commands[i].command_id = uuid_v7(&app->ids, clock_now(&app->clock));
        commands[i].has_command_id = commands[i].fresh_id = true;
    }
    group.outage.status = command_open(app, &group.aggregates, &group.outage);
    while (group.left > 0)
        run_round(&group);
    aggregates_close(group.aggregates);
    arena_free(&arena);
}
