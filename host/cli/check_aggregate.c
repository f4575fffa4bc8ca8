#include "cli/check_aggregate.h"

#include "base/json.h"
#include "cli/check_list.h"
#include "cli/output.h"

#include <inttypes.h>

static void write_aggregate(struct buffer *out,
                            const struct declaration *aggregate)
{
    bool first = true;

    buffer_append_char(out, '{');
    check_list_place(out, &first, aggregate->name, aggregate->file,
                     aggregate->line);
    if (aggregate->by_tags) {
        json_write_key(out, &first, "types");
        check_list_write(out, aggregate->types, aggregate->ntypes);
        buffer_append_char(out, '}');
        return;
    }
    json_write_key(out, &first, "commands");
    check_list_write(out, aggregate->commands, aggregate->ncommands);
    json_write_key(out, &first, "types");
    check_list_write(out, aggregate->types, aggregate->ntypes);
    json_write_key(out, &first, "snapshot");
    if (aggregate->snapshot_every > 0)
        buffer_printf(out, "{\"every\":%" PRId64 ",\"version\":%d}}",
                      aggregate->snapshot_every, aggregate->snapshot_version);
    else
        buffer_append_string(out, "null}");
}

void check_aggregate_print(struct buffer *out,
                           const struct declaration *aggregate)
{
    buffer_append_string(out,
                         aggregate->by_tags ? "  decision " : "  aggregate ");
    output_safe(out, text_of(aggregate->name));
    buffer_printf(out, " (%s:%d)\n", aggregate->file, aggregate->line);
    if (!aggregate->by_tags)
        check_list_print(out, "commands", aggregate->commands,
                         aggregate->ncommands);
    check_list_print(out, "types", aggregate->types, aggregate->ntypes);
    if (aggregate->snapshot_every > 0)
        buffer_printf(out, "    snapshot every %" PRId64 ", version %d\n",
                      aggregate->snapshot_every, aggregate->snapshot_version);
}

void check_aggregate_write(struct buffer *out, const struct script *script,
                           bool decisions)
{
    size_t count, written = 0;
    const struct declaration *list = script_aggregates(script, &count);

    for (size_t i = 0; i < count; i++) {
        if (list[i].by_tags != decisions)
            continue;
        buffer_append_string(out, written++ > 0 ? "," : "");
        write_aggregate(out, &list[i]);
    }
}
