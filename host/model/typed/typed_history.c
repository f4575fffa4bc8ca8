#include "model/typed/typed_history.h"

#include "base/json_member.h"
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
        continues = page.count == TYPED_PAGE_MAX && !history->more;
    }
    return status;
}

void typed_history_write(const struct typed_history *history,
                         struct buffer *out)
{
    buffer_append_string(out, "{\"events\":[");
    for (size_t i = 0; i < history->count; i++) {
        const struct typed_event *event = &history->events[i];
        const struct message *m = &event->message;
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        json_member_id(out, &first, "id", &m->id);
        json_member_string(out, &first, "type", event->type->name);
        json_member_text(out, &first, "key", m->key);
        json_member_time(out, &first, "occurred_at", m->occurred_at);
        json_member_document(out, &first, "metadata", m->metadata);
        json_member_raw(out, &first, "payload", m->payload);
        json_member_string(out, &first, "payload_error", event->error);
        buffer_append_char(out, '}');
    }
    buffer_printf(out, "],\"more\":%s}", history->more ? "true" : "false");
}
