#include "feature/inbox/inbox_rename.h"

#include "feature/inbox/inbox_source.h"
#include "feature/inbox/inboxes.h"
#include "sql_statements.h"

struct search {
    const struct inbox_declarations *all;
    const struct inbox_declaration *inbox;
    struct arena *arena;
    const char *former;
    bool same_group; /* its reader then refuses to start */
    bool held;
    bool has_read; /* the inbox itself has a position */
};

static enum status take_reader(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    const char *name = arena_string(s->arena, db_get_text(row, 0));
    const enum inbox_overlap overlap = inbox_source_overlap(
        s->inbox, db_get_text(row, 1));

    (void)diag;
    s->has_read |= strcmp(name, s->inbox->stored_as) == 0;
    if (inbox_declaration_stored(s->all, name) == NULL &&
        overlap != INBOX_OTHER_SOURCE) {
        s->former = name;
        s->same_group = overlap == INBOX_SAME_GROUP;
    }
    return STATUS_OK;
}

/* Sets s->former only until the inbox has been run, resumed or accepted. */
static enum status find_former(struct application *app, struct search *s,
                               struct diag *diag)
{
    const struct inbox_env env = inboxes_env(app);
    struct inbox_source source = {.stored = false};
    enum status status = STATUS_OK;

    if (s->inbox->secret == NULL)
        status = db_rows_each(app->db, SQL(INBOX_MARKS_READERS), take_reader, s,
                              diag);
    if (status == STATUS_OK && s->former != NULL && !s->has_read)
        status = inbox_source_read(&env, s->inbox->stored_as, &source, diag);
    s->held = source.paused_at != 0;
    if (status != STATUS_OK || s->has_read || (source.stored && !s->held) ||
        (s->inbox->denies_rename && !s->same_group && !s->held))
        s->former = NULL;
    return status;
}

/* An HTTP inbox has no position, so only the manifest shows its predecessor. */
static void inspect_webhook(struct plan *plan,
                            const struct inbox_declaration *inbox)
{
    const struct inbox_declarations *all = script_inboxes(plan->script);
    const struct manifest *previous = &plan->previous;

    for (const struct state_row *e = previous->entries;
         e != NULL && e < previous->entries + previous->count; e++) {
        const struct inbox_declaration *now = strcmp(e->key,
                                                     MANIFEST_WEBHOOK) == 0
                                                  ? inbox_declaration_stored(
                                                        all, e->name)
                                                  : inbox;

        if (now == NULL && strcmp(e->value, inbox->secret) == 0 &&
            manifest_get(previous, inbox->stored_as, MANIFEST_WEBHOOK) == NULL)
            plan_add(plan, CHANGE_WEBHOOK, inbox->name,
                     "%s:%d: inbox '%s' has the secret of '%s', which is no "
                     "longer declared; if it continues that work, set "
                     "renamed_from = \"%s\", or the former path answers 404 "
                     "and repeated messages are stored again; if the two are "
                     "unrelated, set renamed_from = false",
                     inbox->file, inbox->line, inbox->name, e->name, e->name);
    }
}

enum status inbox_rename_inspect(struct plan *plan, struct diag *diag)
{
    const struct inbox_declarations *all = script_inboxes(plan->script);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        const struct inbox_declaration *inbox = &all->items[i];
        struct search s = {.all = all, .inbox = inbox, .arena = &plan->arena};

        status = find_former(plan->app, &s, diag);
        if (inbox->secret != NULL && !inbox->denies_rename)
            inspect_webhook(plan, inbox);
        else if (s.former != NULL && s.same_group)
            plan_add(plan, CHANGE_LIKELY_RENAME, inbox->name,
                     "%s:%d: inbox '%s' receives nothing, because '%s' has "
                     "read %s with the same group; set renamed_from = \"%s\", "
                     "or use another group with renamed_from = false",
                     inbox->file, inbox->line, inbox->name, s.former,
                     inbox->from, s.former);
        else if (s.former != NULL)
            plan_add(plan, CHANGE_LIKELY_RENAME, inbox->name,
                     "%s:%d: inbox '%s' would store the messages again that "
                     "'%s' has read from %s; if it continues that work, set "
                     "renamed_from = \"%s\"; to read the source again, set "
                     "renamed_from = false, or run `moontide deploy --accept`",
                     inbox->file, inbox->line, inbox->name, s.former,
                     inbox->from, s.former);
    }
    return status;
}

enum status inbox_rename_hold(const struct deployment *deployment,
                              struct diag *diag)
{
    struct application *app = deployment->app;
    const struct inbox_declarations *all = script_inboxes(deployment->script);
    const struct inbox_env env = inboxes_env(app);
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        struct search s = {
            .all = all, .inbox = &all->items[i], .arena = &arena};

        status = find_former(app, &s, diag);
        if (s.former != NULL && !s.same_group && !s.held)
            status = inbox_source_pause(&env, s.inbox->stored_as,
                                        deployment->accepts ==
                                                RELEASE_ACCEPTS_ALL
                                            ? 0
                                            : clock_now(&app->clock),
                                        diag);
    }
    arena_free(&arena);
    return status;
}
