#include "feature/outbox/outbox_retry.h"

#include "base/sizes.h"
#include "engine/operate/operation.h"
#include "engine/operate/operation_walk.h"
#include "engine/rows/deadline.h"
#include "model/publish/outbox_delay.h"
#include "sql_statements.h"

/* The state of one transaction, which may be run more than once. */
struct foreign_page {
    struct outbox_filter filter;
    const char *to; /* the new status */
    struct arena arena;
    struct outbox_rows rows;
    int64_t changed;
};

/* `row` is NULL for all rows. */
static enum status unpark(const struct operate_env *env,
                          struct foreign_page *page, const char *row,
                          struct diag *diag)
{
    const struct outbox_filter *filter = &page->filter;
    int64_t changed = 0;
    enum status status = db_execute(env->db,
                                    SQL(CLAIMS_UNPARK, db_string(filter->from),
                                        db_string(filter->route),
                                        db_string(row), db_string(page->to),
                                        db_string(filter->search.text)),
                                    &changed, diag);

    page->changed += changed;
    return status;
}

static enum status unpark_page(struct operation *op, void *arg,
                               struct diag *diag)
{
    const struct operate_env *env = op->env;
    struct foreign_page *page = arg;
    enum status status;

    page->changed = 0;
    if (!env->selection.dry_run && env->selection.ids == NULL)
        return unpark(env, page, page->filter.row, diag);
    status = outbox_list(env->db, &page->filter, SIZE(OPERATION_ROWS), false,
                         &page->arena, &page->rows, diag);
    for (size_t i = 0; status == STATUS_OK && i < page->rows.count; i++) {
        const struct outbox_row *row = &page->rows.items[i];

        if (!selection_takes(&env->selection, text_of(row->id), row))
            continue;
        if (env->selection.dry_run)
            page->changed++;
        else
            status = unpark(env, page, row->id, diag);
    }
    return status;
}

static enum status unpark_foreign(const struct operate_env *env,
                                  const struct outbox_filter *filter,
                                  const char *to, int64_t *changed,
                                  struct diag *diag)
{
    struct foreign_page page = {.filter = *filter, .to = to};
    enum status status;

    while ((status = operation_page(env, unpark_page, &page, diag)) ==
           STATUS_OK) {
        *changed += page.changed;
        if (!page.rows.more || selection_is_done(&env->selection, *changed))
            break;
        page.filter.after = page.rows.items[page.rows.count - 1].id;
    }
    arena_free(&page.arena);
    return status;
}

static enum status read_changed(struct db_rows *row, struct arena *arena,
                                void **item, struct diag *diag)
{
    struct outbox_row *copy = arena_alloc(arena, sizeof(*copy));

    (void)diag;
    *copy = outbox_list_row(row, arena);
    *item = copy;
    return STATUS_OK;
}

static enum status change(const struct operate_env *env,
                          const struct outbox_filter *filter, bool deletes,
                          int64_t *changed, struct diag *diag)
{
    int64_t now = 0;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);
    struct db_value find[OUTBOX_FILTER_PARAMS], retry[OUTBOX_FILTER_PARAMS];
    const struct operation_walk walk = {
        .last = SQL_OUTBOX_LAST,
        .page = SQL_OUTBOX_PAGE,
        .read = read_changed,
        .find = find,
        .nfind = OUTBOX_FILTER_PARAMS,
        .change = deletes ? SQL_OUTBOX_DELETE : SQL_OUTBOX_RETRY,
        .values = deletes ? find : retry,
        .nvalues = OUTBOX_FILTER_PARAMS,
        .done = deletes ? "messages were deleted"
                        : "messages were made pending",
    };

    *changed = 0;
    if (status != STATUS_OK)
        return status;
    if (filter->from != NULL)
        return unpark_foreign(env, filter, deletes ? "cancelled" : "pending",
                              changed, diag);
    outbox_filter_bind(filter, find);
    outbox_filter_bind(filter, retry);
    retry[OUTBOX_FILTER_PARAMS - 1] = db_timestamp(now);
    return operation_walk_run(env, &walk, changed, diag);
}

enum status outbox_retry(const struct operate_env *env,
                         const struct outbox_filter *filter, int64_t *changed,
                         struct diag *diag)
{
    return change(env, filter, false, changed, diag);
}

enum status outbox_delete(const struct operate_env *env,
                          const struct outbox_filter *filter, int64_t *changed,
                          struct diag *diag)
{
    return change(env, filter, true, changed, diag);
}

enum status outbox_retry_delete_delayed(const struct outbox *outbox,
                                        const struct outbox_filter *filter,
                                        const struct row_selection *selection,
                                        int64_t *deleted, struct diag *diag)
{
    struct outbox_filter rest = *filter;
    struct outbox_rows rows = {.more = true};
    struct arena arena = ARENA_EMPTY;
    char after[UUID_TEXT_LEN + 1];
    enum status status = STATUS_OK;

    while (status == STATUS_OK && rows.more &&
           !selection_is_done(selection, *deleted)) {
        struct db_value *ids;
        size_t count = 0;

        arena_reset(&arena);
        rows = (struct outbox_rows){.count = 0};
        status = outbox_list_delayed(outbox->db, &rest,
                                     SIZE(DELAYED_DELETE_ROWS), false, &arena,
                                     &rows, diag);
        if (status != STATUS_OK || rows.count == 0)
            break;
        ids = arena_alloc(&arena, rows.count * sizeof(*ids));
        for (size_t i = 0; i < rows.count; i++) {
            const struct outbox_row *row = &rows.items[i];
            struct uuid id = {{0}};

            (void)uuid_parse(text_of(row->id), &id);
            if (selection_takes(selection, text_of(row->id), row))
                ids[count++] = db_uuid(id);
            uuid_format(&id, after);
            rest.after = after;
            rest.after_due = row->available_at;
        }
        if (count > 0 && !selection->dry_run)
            status = outbox_delay_delete(outbox, ids, count, &arena, diag);
        if (status == STATUS_OK)
            *deleted += (int64_t)count;
    }
    arena_free(&arena);
    return status;
}
