#include "front/kit/core_declared.h"

#include "base/json.h"
#include "front/kit/core_module.h"
#include "front/kit/test_host.h"
#include "model/inbox_declaration.h"

static void write_item(struct buffer *out, size_t index, struct text text)
{
    buffer_append_string(out, index > 0 ? "," : "");
    json_write_string(out, text);
}

static void write_list(struct buffer *out, const char *name,
                       const struct text *items, size_t count)
{
    buffer_printf(out, "\"%s\":[", name);
    for (size_t i = 0; i < count; i++)
        write_item(out, i, items[i]);
    buffer_append_string(out, "],");
}

/* Returns whether it has skipped a decision. */
static bool write_declarations(struct buffer *out,
                               const struct declaration *list, size_t count)
{
    bool first = true, decides = false;

    for (const struct declaration *d = list; d < list + count; d++) {
        decides |= d->by_tags;
        if (d->by_tags)
            continue;
        json_write_key(out, &first, d->name);
        buffer_append_char(out, '{');
        write_list(out, "types", d->types, d->ntypes);
        write_list(out, "aggregates", d->aggregates, d->naggregates);
        write_list(out, "commands", d->commands, d->ncommands);
        write_list(out, "deadlines", d->deadlines, d->ndeadlines);
        buffer_append_string(out, "\"sources\":[");
        for (size_t i = 0; i < d->nsources; i++)
            write_item(out, i, text_of(d->sources[i]));
        buffer_append_string(out, "]}");
    }
    return decides;
}

/* host:declared() -> JSON */
static int method_declared(lua_State *L)
{
    const struct script *script = core_module_host(L, 1)->app.script;
    const struct event_types *types = script_event_types(script);
    const struct publishers *publishers = script_publishers(script);
    const struct inbox_declarations *inboxes = script_inboxes(script);
    struct buffer *out = core_module_scratch(L);
    const struct source_digest *files;
    const struct declaration *list;
    bool decides;
    size_t count;

    buffer_append_string(out, "{\"consumers\":{");
    list = script_declarations(script, &count);
    (void)write_declarations(out, list, count);
    buffer_append_string(out, "},\"aggregates\":{");
    list = script_aggregates(script, &count);
    decides = write_declarations(out, list, count);
    buffer_printf(out, "},\"decides\":%s,\"typed\":[",
                  decides ? "true" : "false");
    for (size_t i = 0, written = 0; i < types->count; i++)
        if (types->items[i].layout != NULL)
            write_item(out, written++, text_of(types->items[i].name));
    buffer_append_string(out, "],\"listeners\":[");
    for (size_t i = 0; i < types->nlisteners; i++)
        write_item(out, i, text_of(types->listeners[i].name));
    buffer_append_string(out, "],\"publishers\":[");
    for (size_t i = 0; i < publishers->count; i++)
        write_item(out, i, text_of(publishers->items[i].name));
    buffer_append_string(out, "],\"inbox_aggregates\":[");
    for (size_t i = 0, written = 0; i < inboxes->count; i++)
        if (inboxes->items[i].aggregate != NULL)
            write_item(out, written++, text_of(inboxes->items[i].aggregate));
    buffer_append_string(out, "],\"files\":[");
    files = script_files(script, &count);
    for (size_t i = 0; i < count; i++)
        write_item(out, i, text_of(files[i].file));
    buffer_append_string(out, "]}");
    return core_module_answer(L, STATUS_OK, out, NULL);
}

void core_declared_register(lua_State *L)
{
    lua_pushcfunction(L, method_declared);
    lua_setfield(L, -2, "declared");
}
