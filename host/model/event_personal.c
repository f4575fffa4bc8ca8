#include "model/event_personal.h"

#include "base/buffer.h"

struct text event_personal_replacement(const struct personal_member *member,
                                       const char *token, struct arena *arena)
{
    const struct text prefix = TEXT_LITERAL(PERSONAL_TOKEN);
    const char *at = member->replacement.data, *found;
    const char *end = text_end(member->replacement);
    struct buffer out = BUFFER_EMPTY;
    struct text filled;

    while ((found = memmem(at, (size_t)(end - at), prefix.data, prefix.len))) {
        buffer_append(&out, at, (size_t)(found - at));
        buffer_append(&out, token, PERSONAL_TOKEN_LEN);
        at = found + prefix.len;
    }
    buffer_append(&out, at, (size_t)(end - at));
    filled = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return filled;
}
