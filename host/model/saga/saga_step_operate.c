#include "model/saga/saga_step_operate.h"

#include "base/hash.h"
#include "base/json.h"
#include "base/json_member.h"
#include "engine/rows/deadline.h"
#include "model/saga/saga_correlation.h"
#include "model/saga/saga_flow.h"
#include "model/saga/saga_fresh.h"
#include "model/saga/saga_round_store.h"
#include "model/saga/saga_step_store.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

static enum status read_all(struct db *db,
                            const struct saga_step_subject *subject,
                            struct saga_steps *steps, struct diag *diag)
{
    const enum status status = saga_step_store_read(
        db, subject->saga_type, subject->saga_id, steps, diag);

    return status == STATUS_OK && steps->nrows > 0
               ? saga_round_store_read(db, steps, diag)
               : status;
}

enum status saga_step_operate_read(const struct operate_env *env,
                                   const struct saga_step_subject *subject,
                                   struct arena *arena,
                                   struct saga_steps *steps, struct diag *diag)
{
    enum status status = db_begin_read(env->db, diag);

    *steps = (struct saga_steps){.arena = arena};
    if (status != STATUS_OK)
        return status;
    status = read_all(env->db, subject, steps, diag);
    db_rollback(env->db);
    return status;
}

/* --- checking an order ---------------------------------------------------- */

struct order {
    const struct operate_env *env;
    const struct saga_step_subject *subject;
    const struct saga_step_request *request;
    struct saga_step_receipt *receipt;
    struct saga_steps steps;
    const char *deadline; /* the name of the deadline that holds the order */
    int64_t due_at;
    struct buffer metadata;
};

/* Whether the order takes the place of the step's timeout. */
static bool is_plain(const struct order *o)
{
    return strcmp(o->deadline, SAGA_FLOW_DEADLINE) == 0;
}

static const struct db_sql *sql_of(const struct order *o,
                                   enum sql_statement statement)
{
    return saga_table_sql(o->env->db, o->subject->saga_type, statement);
}

static enum status refuse(const struct order *o, const char *why,
                          struct diag *diag)
{
    return diag_set(
        diag, STATUS_FAILED, "saga '%.*s' of type '%.*s' %s: nothing changed",
        TEXT_ARGS(o->subject->saga_id), TEXT_ARGS(o->subject->saga_type), why);
}

static enum status read_steps(struct order *o, struct diag *diag)
{
    const struct saga_step_subject *subject = o->subject;
    const struct declaration *d = o->request->declaration;
    const struct db_value params[] = {db_text_value(subject->saga_type),
                                      db_text_value(subject->saga_id)};
    const bool exact = !is_plain(o) || o->request->command ||
                       o->request->compensation;
    enum status status = STATUS_OK;

    if (exact && !o->env->selection.dry_run)
        status = db_execute(
            o->env->db, DB_BIND_ALL(sql_of(o, SQL_SAGA_INSTANCE_TOUCH), params),
            NULL, diag);
    if (status == STATUS_OK)
        status = read_all(o->env->db, subject, &o->steps, diag);
    if (status != STATUS_OK)
        return status;
    if (o->steps.nrows == 0)
        return diag_set(diag, STATUS_FAILED,
                        "there is no saga '%.*s' of type '%.*s' with steps; "
                        "moontide sagas lists them",
                        TEXT_ARGS(subject->saga_id),
                        TEXT_ARGS(subject->saga_type));
    if (d != NULL)
        saga_step_store_bind(&o->steps, d->steps, d->nsteps);
    return STATUS_OK;
}

static bool awaits_call(const struct order *o)
{
    return saga_round_is_call(
        saga_round_find(&o->steps, saga_step_message_id(&o->receipt->row)));
}

/* The operator may mean the command, whose timeout has just passed. */
static enum status check_direction(const struct order *o, struct diag *diag)
{
    const struct saga_step_row *row = &o->receipt->row;
    const struct saga_step_request *r = o->request;

    if (r->compensation && !row->has_compensation_id)
        return refuse(o, "awaits the step's command, not its compensation",
                      diag);
    if (r->command && row->has_compensation_id)
        return refuse(
            o, "no longer awaits the step's command, but its compensation",
            diag);
    if (r->payload.data != NULL && !r->compensation &&
        row->has_compensation_id && row->answered_at == 0)
        return refuse(o,
                      "has given up on the step's command, and awaits its "
                      "compensation; to confirm that, add --compensation",
                      diag);
    return STATUS_OK;
}

/* The host checks this again, because a relay or a reload may come between. */
static enum status check_repair(const struct order *o, struct diag *diag)
{
    const struct saga_step_row *row = &o->receipt->row;
    const struct saga_step_message *message = saga_steps_declared(&o->steps,
                                                                  row);
    struct saga_fresh_former former;
    enum status status;

    if (o->request->payload.data != NULL && message != NULL &&
        message->nsucceeds == 0 && !awaits_call(o))
        return diag_set(diag, STATUS_FAILED, SAGA_FLOW_NO_REPLY,
                        TEXT_ARGS(row->name));
    if (!o->request->fresh || o->request->force)
        return STATUS_OK;
    status = saga_fresh_inspect(o->env->db, &o->steps, &former, diag);
    if (status != STATUS_OK || !former.may_have_run)
        return status;
    return diag_set(diag, STATUS_FAILED, SAGA_FRESH_NEEDS_FORCE,
                    TEXT_ARGS(row->name), TEXT_ARGS(o->subject->saga_id));
}

static enum status check_order(const struct order *o, struct diag *diag)
{
    const struct saga_step_row *row = saga_steps_awaited(&o->steps);
    const enum saga_steps_course course = saga_steps_course(&o->steps);
    const struct text step = o->request->step;

    *o->receipt = (struct saga_step_receipt){
        .row = row != NULL ? *row : o->steps.rows[o->steps.nrows - 1]};
    if (o->request->order == SAGA_STEP_CANCEL) {
        o->receipt->unchanged = course == SAGA_STEPS_GIVEN_UP ||
                                o->receipt->row.cancel_requested;
        if (course != SAGA_STEPS_TOO_LATE)
            return STATUS_OK;
        return refuse(o,
                      row != NULL
                          ? "has reached its pivot and cannot be cancelled"
                          : "has completed and cannot be cancelled",
                      diag);
    }
    if (row == NULL)
        return refuse(o, "is not waiting for a reply", diag);
    /* The host would cancel the saga instead of carrying out the order. */
    o->receipt->unchanged = course == SAGA_STEPS_CAN_CANCEL &&
                            row->cancel_requested;
    if (o->receipt->unchanged)
        return refuse(o, "has a pending cancellation", diag);
    if (step.data != NULL && !text_equal(row->name, step))
        return diag_set(diag, STATUS_FAILED,
                        "saga '%.*s' of type '%.*s' is waiting for a reply to "
                        "step '%.*s', not '%.*s': nothing changed",
                        TEXT_ARGS(o->subject->saga_id),
                        TEXT_ARGS(o->subject->saga_type), TEXT_ARGS(row->name),
                        TEXT_ARGS(step));
    return check_direction(o, diag) == STATUS_OK ? check_repair(o, diag)
                                                 : STATUS_FAILED;
}

/* --- storing an order ----------------------------------------------------- */

static void write_order(const struct order *o, struct buffer *out)
{
    static const char *const words[] = {[SAGA_STEP_RETRY] = "retry",
                                        [SAGA_STEP_CONFIRM] = "confirm",
                                        [SAGA_STEP_CANCEL] = "cancel"};
    bool first = true;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "operator", words[o->request->order]);
    json_member_text(out, &first, "step", o->receipt->row.name);
    if (!is_plain(o))
        json_member_id(out, &first, "message_id",
                       saga_step_message_id(&o->receipt->row));
    if (o->request->force)
        json_member_bool(out, &first, "force", true);
    if (o->request->payload.data != NULL)
        json_member_raw(out, &first, "payload", o->request->payload);
    buffer_append_char(out, '}');
}

/* Recovers the correlation chain from the saga's staged messages, as far as
 * possible. The chain was stored in the deadline row, which was deleted. */
static enum status write_chain(const struct operate_env *env,
                               const struct saga_step_subject *subject,
                               struct buffer *out, struct diag *diag)
{
    struct arena scratch = ARENA_EMPTY;
    struct text id;
    bool first = true;
    const enum status status = saga_correlation_stored(
        env->db, subject->saga_type, subject->saga_id, &scratch, &id, diag);

    buffer_append_char(out, '{');
    if (id.data != NULL)
        json_member_text(out, &first, "correlation_id", id);
    arena_free(&scratch);
    json_member_text(out, &first, "saga_id", subject->saga_id);
    json_member_text(out, &first, "saga_type", subject->saga_type);
    buffer_append_char(out, '}');
    return status;
}

/* An order continues the chain of the step's timeout, and fires before it. */
static enum status take_timeout(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct order *o = arg;

    (void)diag;
    if (db_get_timestamp(row, 0) <= o->due_at)
        o->due_at = db_get_timestamp(row, 0) - 1;
    if (!db_is_null(row, 1))
        buffer_append_text(&o->metadata, db_get_text(row, 1));
    return STATUS_OK;
}

static enum status make_deadline(struct order *o, struct db_value params[8],
                                 int64_t *made, struct diag *diag)
{
    enum status status = db_rows_each(
        o->env->db, DB_BIND_N(sql_of(o, SQL_SAGA_STEP_DEADLINE), params, 2),
        take_timeout, o, diag);

    if (status == STATUS_OK && o->metadata.len == 0)
        status = write_chain(o->env, o->subject, &o->metadata, diag);
    if (status != STATUS_OK)
        return status;
    params[5] = db_timestamp(o->due_at);
    params[6] = db_integer(hash_fnv1a32(o->subject->saga_id));
    params[7] = db_text_value(buffer_text(&o->metadata));
    return db_execute(o->env->db,
                      DB_BIND_N(sql_of(o, SQL_SAGA_STEP_ORDER_ANEW), params, 8),
                      made, diag);
}

static enum status write_deadline(struct order *o, struct diag *diag)
{
    struct uuid_source ids = {.last_ms = 0};
    struct buffer json = BUFFER_EMPTY;
    struct db_value params[8];
    int64_t changed = 0;
    enum status status = deadline_clock(o->env->db, o->env->clock, &o->due_at,
                                        diag);

    if (status != STATUS_OK)
        return status;
    write_order(o, &json);
    params[0] = db_text_value(o->subject->saga_type);
    params[1] = db_text_value(o->subject->saga_id);
    params[2] = db_string(o->deadline);
    params[3] = db_uuid(uuid_v7(&ids, o->due_at));
    params[4] = db_text_value(buffer_text(&json));
    params[5] = db_timestamp(o->due_at);
    /* The order nests the payload one level deeper. */
    status = json_check(buffer_text(&json), NULL, diag);
    if (status == STATUS_OK)
        status = db_execute(
            o->env->db, DB_BIND_N(sql_of(o, SQL_SAGA_STEP_ORDER), params, 6),
            &changed, diag);
    if (status == STATUS_OK && changed == 0)
        status = make_deadline(o, params, &changed, diag);
    buffer_free(&json);
    if (status != STATUS_OK || changed > 0)
        return status;
    return refuse(o, "was deleted concurrently", diag);
}

/* Every order replaces an earlier repair. A repeated cancellation is stored
 * again, which revives one that has failed. */
static enum status store_order(struct order *o, struct diag *diag)
{
    const bool cancels = o->request->order == SAGA_STEP_CANCEL;
    const struct text name = TEXT_LITERAL(SAGA_FLOW_REPAIR);
    const struct db_value repair[] = {db_text_value(o->subject->saga_type),
                                      db_texts(&o->subject->saga_id, 1),
                                      db_texts(&name, 1)};
    enum status status;

    if (cancels && saga_steps_course(&o->steps) == SAGA_STEPS_GIVEN_UP)
        return STATUS_OK;
    status = db_execute(o->env->db,
                        DB_BIND_ALL(sql_of(o, SQL_DEADLINE_CANCEL), repair),
                        NULL, diag);
    if (status == STATUS_OK && cancels)
        status = db_execute(o->env->db,
                            SQL(SAGA_STEP_MARK, db_uuid(o->receipt->row.id)),
                            NULL, diag);
    if (status == STATUS_OK)
        status = write_deadline(o, diag);
    return status == STATUS_OK ? db_commit(o->env->db, NULL, diag) : status;
}

enum status saga_step_operate(const struct operate_env *env,
                              const struct saga_step_subject *subject,
                              const struct saga_step_request *request,
                              struct arena *arena,
                              struct saga_step_receipt *receipt,
                              struct diag *diag)
{
    const struct text payload = request->payload;
    struct order o = {
        .env = env,
        .subject = subject,
        .request = request,
        .receipt = receipt,
        .steps = {.arena = arena},
        .deadline = request->order == SAGA_STEP_CANCEL ? SAGA_FLOW_CANCEL
                    : request->fresh || payload.data != NULL
                        ? SAGA_FLOW_REPAIR
                        : SAGA_FLOW_DEADLINE,
    };
    enum status status;

    if (payload.data != NULL && (json_check(payload, NULL, NULL) != STATUS_OK ||
                                 json_first(payload).kind != JSON_OBJECT))
        return diag_set(diag, STATUS_USAGE,
                        "the payload of a reply must be a JSON object");
    status = db_begin(env->db, diag);
    if (status != STATUS_OK)
        return status;
    status = read_steps(&o, diag);
    if (status == STATUS_OK)
        status = check_order(&o, diag);
    /* A call's rejection moves the step's deadline, and would drop the order.
     */
    if (status == STATUS_OK && request->order == SAGA_STEP_CONFIRM &&
        awaits_call(&o))
        o.deadline = SAGA_FLOW_REPAIR;
    if (status == STATUS_OK && !env->selection.dry_run)
        status = store_order(&o, diag);
    db_rollback(env->db);
    buffer_free(&o.metadata);
    return status;
}
