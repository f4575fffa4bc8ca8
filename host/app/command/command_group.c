#include "app/command/command_group.h"

#include "app/command/emit.h"
#include "app/command/repeat.h"
#include "app/installation_name.h"
#include "app/note_store.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "base/backoff.h"
#include "base/map.h"
#include "driver/db/db_queue_query.h"
#include "model/aggregate/dispatch_buffer.h"
#include "store/topic/notify.h"

struct member {
    struct group *group;
    struct aggregate_command *command;
    struct aggregate_outcome outcome;
    struct uuid stream; /* the command's aggregate id, if that is a UUID */
    bool done;
    bool repeated; /* in the current round */
    bool leaves;   /* it runs alone after the round, for its typed events */
};

struct group {
    struct application *app;
    struct aggregates *aggregates;
    struct member *members;
    size_t count, left;
    struct member **round;
    struct aggregate_command **commands;
    struct dispatch **dispatches;
    const struct aggregate_outcome **outcomes; /* of `dispatches` */
    struct dispatch_buffer buffer;
    struct map streams; /* of the round; see enum stream */
    struct failure failure;
    bool confirms; /* a repeat of this round needs repeat_confirm */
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

/* Only a command that runs `alone` must know why its append is refused. */
static enum status commit(struct group *group, size_t count, bool alone,
                          struct diag *diag)
{
    struct application *app = group->app;
    struct dispatch **dispatches = group->dispatches;
    enum status status = db_in_transaction(app->db) ? STATUS_OK
                                                    : db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = alone ? aggregate_write(dispatches, count, diag)
                       : aggregate_write_queue(dispatches, count, true, NULL,
                                               diag);
    if (status == STATUS_OK)
        status = emit_returned(app, group->outcomes, count, &group->failure,
                               diag);
    if (status == STATUS_OK)
        status = command_expire(app, count, diag);
    if (status == STATUS_OK && app->settings->notify)
        status = notify_send(app->db, diag);
    return db_end(app->db, status, diag);
}

static enum status decide_alone(void *arg, struct diag *diag)
{
    struct member *member = arg;
    enum status status;

    aggregates_reset(member->group->aggregates);
    status = installation_name_refresh(member->group->app, diag);
    if (status == STATUS_OK)
        status = aggregates_begin(member->group->aggregates,
                                  member->group->app->db, member->command,
                                  diag);
    member->group->outcomes[0] = &member->outcome;
    return status == STATUS_OK ? decide(member, member->group->dispatches, diag)
                               : status;
}

static enum status try_alone(void *arg, struct diag *diag)
{
    struct member *member = arg;
    const enum status status = command_try(member->group->app, member->command,
                                           &member->outcome, decide_alone,
                                           member, diag);

    if (status == STATUS_OK && !member->outcome.repeated)
        return commit(member->group, 1, true, diag);
    db_rollback(member->group->app->db);
    return status == STATUS_OK ? repeat_confirm(member->group->app, diag)
                               : status;
}

static void run_alone(struct member *member)
{
    struct group *group = member->group;
    struct diag diag = group->outage;
    enum status status = diag.status;

    /* The group's commit or another writer may have stored this command by now,
     * so its id is not fresh and its preloaded state may be stale. */
    member->command->fresh_id = false;
    member->command->selection = NULL;
    member->command->retried = !member->leaves;
    if (status == STATUS_OK)
        status = tries_run(group->app->db, try_alone, member, &diag);
    if (backoff_helps(status) && status != STATUS_BUSY)
        group->outage = diag;
    if (status == STATUS_OK && member->outcome.synchronous)
        note_store_save(group->app);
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

/* Lists the unfinished commands, or the unfinished decisions. The two kinds
 * never share a round, because a decision could not see the events of a command
 * in its round. */
static size_t list_unfinished(struct group *group)
{
    size_t count = 0;

    for (size_t i = 0; i < group->count; i++) {
        struct member *member = &group->members[i];

        if (member->done || (count > 0 && member->command->by_tags !=
                                              group->commands[0]->by_tags))
            continue;
        group->commands[count] = member->command;
        group->round[count++] = member;
    }
    return count;
}

/* What the round has done for a stream, or for the id of a decision. */
enum stream {
    STREAM_UNUSED,
    STREAM_BUFFERED, /* the buffer shows its commands to the next one */
    STREAM_ENDED,    /* further commands wait for the next round */
};

static bool is_database_error(enum status status)
{
    return backoff_helps(status) || status == STATUS_PERMANENT;
}

/* Two spellings of a UUID may reach one stream. */
static struct text stream_of(struct member *member)
{
    const struct aggregate_command *command = member->command;

    if (command->by_tags)
        return uuid_bytes(&command->command_id);
    return uuid_parse(command->id, &member->stream)
               ? uuid_bytes(&member->stream)
               : command->id;
}

static enum status decide_buffered(struct member *member, bool *taken,
                                   struct diag *diag)
{
    struct group *group = member->group;
    const struct aggregate_command *command = member->command;
    const struct declaration *declaration;

    if (command->by_tags ||
        aggregate_check_id(command->id, NULL) != STATUS_OK ||
        (declaration = aggregates_find(group->aggregates, command)) == NULL)
        return STATUS_OK;
    return dispatch_buffer_add(&group->buffer, group->aggregates,
                               group->app->db, declaration, command,
                               &member->outcome, taken, &group->failure, diag);
}

/* Sets *dispatch, unless the member must wait for the next round. */
static enum status decide_in_round(struct member *member,
                                   struct dispatch **dispatch,
                                   struct diag *diag)
{
    struct group *group = member->group;
    const struct text key = stream_of(member);
    bool taken = false, added;
    const int64_t was = map_put(&group->streams, key, STREAM_UNUSED, &added);
    enum status status;

    *dispatch = NULL;
    if (was == STREAM_ENDED ||
        aggregates_invalidate(group->aggregates, member->command))
        return STATUS_OK;
    status = decide_buffered(member, &taken, diag);
    if (taken && status == STATUS_OK) {
        *dispatch = dispatch_buffer_last(&group->buffer, &member->outcome);
        map_set(&group->streams, key, STREAM_BUFFERED);
        return STATUS_OK;
    }
    /* An error must not depend on commands that may still be rolled back. */
    if (was == STREAM_BUFFERED) {
        map_set(&group->streams, key, STREAM_ENDED);
        return is_database_error(status) ? status : STATUS_OK;
    }
    if (!taken)
        status = decide(member, dispatch, diag);
    if (status == STATUS_OK && !member->outcome.repeated)
        map_set(&group->streams, key, STREAM_ENDED);
    /* Another command's failure must not repeat a synchronous listener. */
    member->leaves = status == STATUS_OK &&
                     (member->outcome.synchronous ||
                      aggregate_needs_tables(member->command,
                                             &member->outcome));
    if (member->leaves)
        *dispatch = NULL;
    return status;
}

static bool may_repeat(const struct group *group, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (!group->commands[i]->fresh_id)
            return true;
    return false;
}

/* The first read of events carries the other queries. */
static enum status begin_round(struct group *group, size_t count,
                               struct diag *diag)
{
    struct db *db = group->app->db;
    const bool has_ids = may_repeat(group, count);
    enum status status = group->outage.status;

    for (size_t i = 0; i < count; i++)
        group->commands[i]->unprepared = !typed_events_are_prepared(
            group->app, group->app->script);
    map_clear(&group->streams);
    dispatch_buffer_clear(&group->buffer);
    group->confirms = true;
    if (status == STATUS_OK)
        status = db_clock_queue(db, diag);
    if (status == STATUS_OK)
        status = aggregates_begin(group->aggregates, db, group->commands[0],
                                  diag);
    if (status == STATUS_OK)
        status = aggregates_preload(group->aggregates, db, group->commands,
                                    count, diag);
    if (status == STATUS_OK)
        status = dispatch_buffer_preload(&group->buffer, group->aggregates, db,
                                         group->commands, count, diag);
    if (status == STATUS_OK && has_ids)
        status = db_flush(db, NULL, diag);
    if (status == STATUS_OK && may_repeat(group, count))
        status = repeat_ask(group->app, &group->confirms, diag);
    return status;
}

/* The commit of the round's other commands confirms the repeated ones too.
 * Returns false if they must run again. */
static bool finish_repeats(struct group *group, bool decided, bool committed)
{
    struct diag diag;
    const bool confirmed = decided &&
                           (committed || !group->confirms ||
                            repeat_confirm(group->app, &diag) == STATUS_OK);

    for (struct member *m = group->members; m < group->members + group->count;
         m++) {
        if (m->repeated && confirmed)
            finish(m, STATUS_OK, &diag);
        m->repeated = false;
    }
    return confirmed;
}

static void run_round(struct group *group)
{
    struct diag diag;
    size_t listed = list_unfinished(group), count = 0;
    bool together = begin_round(group, listed, &diag) == STATUS_OK;
    bool repeats = false, committed;

    for (size_t i = 0; i < listed; i++) {
        struct member *member = group->round[i];
        enum status status = STATUS_OK;

        if (together)
            status = decide_in_round(member, &group->dispatches[count], &diag);
        /* A database error may have aborted the shared transaction. */
        together &= !is_database_error(status);
        if (together && status == STATUS_OK && group->dispatches[count] == NULL)
            member->command->fresh_id = false; /* this round may use its id */
        else if (together && status != STATUS_OK)
            finish(member, status, &diag);
        else if (together && member->outcome.repeated)
            repeats = member->repeated = true;
        else
            group->round[count++] = member;
    }
    for (size_t i = 0; i < count; i++)
        group->outcomes[i] = &group->round[i]->outcome;
    if (together && count > 0)
        together = commit(group, count, false, &diag) == STATUS_OK;
    committed = together;
    db_rollback(group->app->db);
    if (repeats)
        together &= finish_repeats(group, together, count > 0);
    for (size_t i = 0; committed && i < count; i++)
        finish(group->round[i], STATUS_OK, &diag);
    /* Waiting members must not be overtaken, so they run alone too. */
    listed = together ? 0 : list_unfinished(group);
    for (size_t i = 0; i < listed; i++)
        if (!group->round[i]->done)
            run_alone(group->round[i]);
    for (size_t i = 0; i < group->count; i++)
        if (group->members[i].leaves && !group->members[i].done)
            run_alone(&group->members[i]);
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
    group.outcomes = arena_alloc(&arena, count * sizeof(void *));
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
    dispatch_buffer_free(&group.buffer);
    map_free(&group.streams);
    aggregates_close(group.aggregates);
    arena_free(&arena);
}
