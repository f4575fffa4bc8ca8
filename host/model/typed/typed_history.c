#include "model/typed/typed_history.h"

#include "base/sizes.h"
#include "model/typed/typed_schema.h"

enum status typed_history_read(const struct typed_env *env,
                               const struct event_type *type, int64_t since,
                               size_t limit, struct typed_history *history,
                               struct diag *diag)
{
    struct typed_page page = {.after.stored_at = since};
    struct db_shape unused;
    bool continues = false;
    enum status status = typed_schema_prepare(env, type, TYPED_MAY_BE_NEW,
                                              diag);

    *history = (struct typed_history){.count = 0};
    if (status == STATUS_OK)
        status = db_describe_table(
            env->db, typed_store_shape(env, type->layout->tables).name,
            env->arena, &unused, &continues, diag);
    while (status == STATUS_OK && continues) {
        size_t first = history->count;

        status = typed_store_page(env, type, CLOCK_MAX, &page, diag);
        for (size_t i = 0; i < page.count && history->count < limit; i++) {
            history->events = arena_grow(env->arena, history->events,
                                         history->count,
                                         sizeof(*history->events));
            history->events[history->count++] = (struct typed_event){
                .type = type, .message.id = page.entries[i].id};
        }
        if (status == STATUS_OK && history->count > first)
            status = typed_store_load(env, history->events + first,
                                      history->count - first, diag);
        history->more = first + page.count > limit;
        continues = page.count == SIZE(TYPED_PAGE_ROWS) && !history->more;
    }
    return status;
}
