#include "cli/check_list.h"

#include "base/json.h"
#include "base/json_member.h"
#include "cli/output.h"

void check_list_write(struct buffer *out, const struct text *texts,
                      size_t count)
{
    buffer_append_char(out, '[');
    for (size_t i = 0; i < count; i++) {
        if (i > 0)
            buffer_append_char(out, ',');
        json_write_string(out, texts[i]);
    }
    buffer_append_char(out, ']');
}

void check_list_place(struct buffer *out, bool *first, const char *name,
                      const char *file, int line)
{
    json_member_string(out, first, "name", name);
    json_member_string(out, first, "file", file);
    json_member_int64(out, first, "line", line);
}

void check_list_print(struct buffer *out, const char *label,
                      const struct text *texts, size_t count)
{
    if (count == 0)
        return;
    buffer_printf(out, "    %s", label);
    for (size_t i = 0; i < count; i++) {
        buffer_append_string(out, i > 0 ? ", " : " ");
        output_safe(out, texts[i]);
    }
    buffer_append_char(out, '\n');
}
