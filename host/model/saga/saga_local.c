#include "model/saga/saga_local.h"

#include "base/json.h"

static struct text args_of(struct text request)
{
    struct json_members members = outgoing_members(request);
    struct buffer scratch = BUFFER_EMPTY;
    struct text key, args = TEXT_NONE;
    struct json_value value;

    while (json_members_next(&members, &scratch, &key, &value))
        if (text_equal(key, TEXT_LITERAL("args")))
            args = value.raw;
    buffer_free(&scratch);
    return args;
}

enum status saga_local_run(struct saga_batch *batch,
                           const struct saga_step_message *message,
                           struct text request, const struct message *cause,
                           struct text metadata, struct text *rejection,
                           struct failure *failure, struct diag *diag)
{
    /* The command gets no id; with an id, every retry would return the stored
     * rejection. */
    const struct aggregate_command command = {
        .aggregate = message->aggregate,
        .id = outgoing_member(&batch->arena, request, "id"),
        .name = message->command,
        .args = args_of(request),
        .metadata = metadata,
        .has_cause = true,
        .cause = cause->id,
    };
    const struct declaration *d = batch->options.declaration;
    struct aggregate_outcome outcome = {.rejected = false};
    enum status status;

    if (command.id.data == NULL || command.args.data == NULL)
        status = diag_set(diag, STATUS_INVALID,
                          "it was first sent to a publisher; restore the "
                          "step's `to` until this saga has ended");
    else
        status = effects_dispatch(batch->effects, batch->sql,
                                  &(struct effects_command){.command = command},
                                  &outcome, failure, diag);
    *rejection = outcome.rejected ? outcome.reason : TEXT_NONE;
    if (status == STATUS_FAILED ||
        (!applier_is_fault(status) && status != STATUS_REFUSED &&
         status != STATUS_USAGE))
        return status;
    /* A queued statement of the handler was sent with the command. */
    if (*handler_sql_where(batch->sql, db_failed_tag(batch->options.db)) !=
        '\0') {
        failure_of_statement(failure, failure_class(status), "", diag);
        return STATUS_FAILED;
    }
    failure_set(failure, false, "error",
                "%s:%d: command '%.*s' of aggregate '%.*s': %s", d->file,
                d->line, TEXT_ARGS(command.name), TEXT_ARGS(command.aggregate),
                diag->message);
    failure->blame = diag->blame;
    return STATUS_FAILED;
}
