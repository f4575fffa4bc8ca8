#include "feature/outbox/plan_outboxes.h"

#include "feature/outbox/foreign_table.h"
#include "feature/outbox/publishing.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#include <strings.h>

#define SAMPLE 1000 /* of the rows that an outbox would send first */

struct search {
    struct plan *plan;
    const struct foreign_outbox *outbox;
    struct text *ids;
    size_t count;
    const char *sender;
};

/* Whether the name is gone from the scripts, and no other table is known to
 * have it. */
static bool may_be_former(const struct search *s, const char *name)
{
    const struct publishers *all = script_publishers(s->plan->script);
    bool elsewhere = false;

    for (size_t i = 0; i < all->noutboxes; i++)
        if (strcmp(all->outboxes[i].stored_as, name) == 0)
            return false;
    for (size_t i = 0; i < s->plan->previous.count; i++) {
        const struct state_row *e = &s->plan->previous.entries[i];

        if (strcmp(e->key, MANIFEST_OUTBOX) != 0 || strcmp(e->value, name) != 0)
            continue;
        if (strcasecmp(e->name, s->outbox->table) == 0)
            return true;
        elsewhere = true;
    }
    return !elsewhere;
}

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;

    (void)diag;
    if (!db_is_null(row, 0))
        s->ids[s->count++] = arena_copy(&s->plan->arena, db_get_text(row, 0));
    return STATUS_OK;
}

/* Whether the publisher of this name has sent to the outbox's destination. */
static bool is_destination(const struct search *s, const char *publisher)
{
    const char *stored = manifest_get(&s->plan->previous, publisher,
                                      MANIFEST_DESTINATION);
    char own[DIGEST_LEN + 1];

    manifest_destination(s->outbox->publisher, own);
    return strcmp(publisher, s->outbox->publisher->name) == 0 ||
           (stored != NULL && strcmp(stored, own) == 0);
}

static enum status take_sender(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    const char *name = arena_string(&s->plan->arena, db_get_text(row, 0));

    (void)diag;
    if (may_be_former(s, name) &&
        is_destination(s, arena_string(&s->plan->arena, db_get_text(row, 1))))
        s->sender = name;
    return STATUS_OK;
}

/* Only the claims show which name has sent the rows that the table still has.
 */
static enum status find_sender(struct search *s, struct diag *diag)
{
    struct application *app = s->plan->app;
    const struct foreign_outbox *o = s->outbox;
    const struct db_value params[] = {db_string(o->stored_as),
                                      db_string(o->route), db_integer(SAMPLE)};
    struct foreign_table table;
    enum status status = foreign_table_open(&app->outbox, o, &table, diag);

    s->ids = arena_alloc(&s->plan->arena, SAMPLE * sizeof(*s->ids));
    /* Any other table shows which rows were sent. */
    if (status == STATUS_OK && table.sent.text.len == 0)
        status = db_rows_each(app->db, DB_BIND_ALL(&table.scan, params),
                              take_id, s, diag);
    foreign_table_close(&table);
    if (status != STATUS_OK || s->count == 0)
        return status;
    return db_rows_each(app->db,
                        SQL(CLAIMS_SENDERS, db_texts(s->ids, s->count)),
                        take_sender, s, diag);
}

static enum status inspect_name(struct plan *plan,
                                const struct foreign_outbox *o,
                                struct diag *diag)
{
    struct application *app = plan->app;
    const char *former = manifest_get(&plan->previous, o->table,
                                      MANIFEST_OUTBOX);
    const struct db_value own[] = {db_string(o->stored_as), db_null(),
                                   db_null(), db_null(), db_null()};
    struct search s = {.plan = plan, .outbox = o};
    int64_t claims = 0;
    bool found;
    enum status status = STATUS_OK;

    if (!plan->for_status && !app->stages_only && !publishing_skips(app, o)) {
        status = db_query_int64(app->db, DB_BIND_ALL(SQL_CLAIMS_MATCHES, own),
                                &claims, &found, diag);
        if (status == STATUS_OK && claims == 0)
            status = find_sender(&s, diag);
    }
    if (s.sender != NULL)
        plan_add(plan, CHANGE_SENT_ROWS, o->name,
                 "%s:%d: outbox '%s' would send rows of table %s again that "
                 "'%s' has sent; set renamed_from = \"%s\" to continue its "
                 "work; to send the rows again, delete its claims in %s",
                 o->file, o->line, o->name, o->table, s.sender, s.sender,
                 app->settings->names.table[TABLE_OUTBOX_CLAIMS]);
    else if (claims == 0 && former != NULL && may_be_former(&s, former))
        plan_add(plan, CHANGE_OUTBOX, o->name,
                 "%s:%d: outbox '%s' does not take over the claims of '%s', so "
                 "it sends every row that table %s does not show as sent; "
                 "set renamed_from = \"%s\" to avoid duplicates",
                 o->file, o->line, o->name, former, o->table, former);
    if (status != STATUS_PERMANENT)
        return status;
    /* A table that cannot be read stalls only its relay. */
    plan_add(plan, CHANGE_NOT_CHECKED, o->name, "not checked: %s",
             diag->message);
    return STATUS_OK;
}

enum status plan_outboxes(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    const struct publishers *all = script_publishers(plan->script);
    struct diag ignored;
    bool writes;
    enum status status = plan->for_status
                             ? STATUS_OK
                             : publishing_inspect(app, plan->script, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->noutboxes; i++)
        if (all->outboxes[i].table != NULL)
            status = inspect_name(plan, &all->outboxes[i], diag);
    /* Another program's table may be hidden from a user who only reads. */
    if (status != STATUS_CONFIG || plan->occasion != PLAN_PREVIEW ||
        rights_held(app->db, app->settings->names.table[TABLE_CHECKPOINTS],
                    RIGHT_UPDATE, &writes, &ignored) != STATUS_OK ||
        writes)
        return status;
    plan_add(plan, CHANGE_NOT_CHECKED, NULL, "not checked: %s", diag->message);
    return STATUS_OK;
}
