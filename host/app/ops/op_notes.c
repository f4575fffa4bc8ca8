#include "app/ops/ops.h"

#include "base/json.h"

void op_note(struct op_notes *notes, const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    notes->items = arena_grow(notes->arena, notes->items, notes->count,
                              sizeof(*notes->items));
    notes->items[notes->count++] = arena_copy(notes->arena, buffer_text(&text));
    buffer_free(&text);
}

void op_notes_write(const struct op_notes *notes, struct buffer *out)
{
    buffer_append_string(out, ",\"notes\":[");
    for (size_t i = 0; i < notes->count; i++) {
        buffer_append_string(out, i > 0 ? "," : "");
        json_write_string(out, notes->items[i]);
    }
    buffer_append_char(out, ']');
}
