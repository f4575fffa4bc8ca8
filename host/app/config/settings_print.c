#include "app/config/settings.h"
#include "app/config/settings_origins.h"

#include "base/json.h"

void settings_print(const struct settings *settings, struct buffer *out)
{
    bool first = true;

    buffer_append_char(out, '{');
    for (size_t i = 0; i < settings->origins->count; i++) {
        const struct settings_origin *origin = &settings->origins->items[i];

        json_write_key(out, &first, origin->name);
        buffer_printf(out, "{\"value\":%s,\"origin\":", origin->value);
        json_write_string(out, text_of(origin->where));
        buffer_append_char(out, '}');
    }
    buffer_append_char(out, '}');
}
