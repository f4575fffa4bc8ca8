#include "cli/check_source.h"

#include "base/json_member.h"
#include "cli/output.h"

void check_source_print(struct buffer *out,
                        const struct source_declarations *sources)
{
    for (size_t i = 0; i < sources->count; i++) {
        const char *const *text = sources->items[i].text;

        buffer_append_string(out, "  source ");
        output_safe(out, text_of(text[SOURCE_NAME]));
        buffer_printf(out, " (%s:%d)\n    reads %s", text[SOURCE_FILE],
                      sources->items[i].line, text[SOURCE_TABLES]);
        if (text[SOURCE_DATABASE] != NULL)
            buffer_append_string(out, " in databases.");
        output_safe(out, text_of(text[SOURCE_DATABASE]));
        if (text[SOURCE_LAYOUT] != NULL)
            buffer_printf(out, ", layout %s", text[SOURCE_LAYOUT]);
        buffer_append_char(out, '\n');
    }
}

void check_source_json(struct buffer *out,
                       const struct source_declarations *sources)
{
    for (size_t i = 0; i < sources->count; i++) {
        const char *const *text = sources->items[i].text;
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        json_member_string(out, &first, "name", text[SOURCE_NAME]);
        json_member_string(out, &first, "file", text[SOURCE_FILE]);
        json_member_int64(out, &first, "line", sources->items[i].line);
        json_member_string(out, &first, "database", text[SOURCE_DATABASE]);
        json_member_string(out, &first, "layout", text[SOURCE_LAYOUT]);
        json_member_string(out, &first, "table", text[SOURCE_TABLES]);
        buffer_append_char(out, '}');
    }
}
