#include "app/deploy/plan/plan_readers.h"

#include "app/rebuild/rebuild_readers.h"

struct rebuilt {
    struct plan *plan;
    const char *name;
};

static void warn(void *arg, const struct declaration *reader,
                 const char *source)
{
    const struct rebuilt *r = arg;
    struct buffer path = BUFFER_EMPTY;

    if (strcmp(source, r->name) != 0)
        buffer_printf(&path, ", through projection '%s'", source);
    plan_add(r->plan, CHANGE_PAST_EVENTS, r->name,
             "%s:%d: %s '%s' will act again on each state that the rebuild of "
             "'%s' changes%s%s",
             reader->file, reader->line, declaration_kind_word(reader->kind),
             reader->name, r->name, buffer_text(&path).data,
             reader->kind != DECLARATION_ROUTE
                 ? "; on_rebuild = \"ignore\" prevents that"
                 : "");
    buffer_free(&path);
}

enum status plan_readers(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);

    (void)diag;
    for (size_t i = 0; !plan->for_status && i < count; i++) {
        const char *name = list[i].name;
        struct rebuilt r = {plan, name};

        if (plan_has(plan, CHANGE_SIDE_BY_SIDE, name) ||
            plan_has(plan, CHANGE_KEPT_TABLE, name) ||
            plan_has(plan, CHANGE_REBUILD, name) ||
            plan_has(plan, CHANGE_UNSUBSCRIBED, name))
            rebuild_readers_each(plan->script, name, warn, &r);
    }
    return STATUS_OK;
}
