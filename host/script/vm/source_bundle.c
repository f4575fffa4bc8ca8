#include "script/vm/source_bundle.h"

#include "script/vm/source_set_parts.h"

/*
 * The database stores this format, so a change needs a new MAGIC, and the
 * reader must keep the earlier ones. Numbers and lengths take 4 bytes,
 * little-endian.
 *
 *   bundle    MAGIC, count, files, count, modules, settings
 *   file      flags, name, content, count, the names that it requires
 *   module    name, the name of its file
 *   settings  strict, app, keys, needs
 *
 * Every list is sorted by name, so equal sets have equal bytes.
 */
#define MAGIC TEXT_LITERAL("MTB2")

enum file_flag {
    FILE_DECLARES = 1 << 0,
    FILE_OTHER = 1 << 1,
};

/* --- writing
 * --------------------------------------------------------------------------
 */

static void put_number(struct buffer *out, size_t number)
{
    for (int i = 0; i < 4; i++)
        buffer_append_char(out, (char)(number >> 8 * i & 0xff));
}

static void put_text(struct buffer *out, struct text text)
{
    put_number(out, text.len);
    buffer_append_text(out, text);
}

static void put_file(struct buffer *out, const struct source_file *file)
{
    put_number(out, (file->declares ? FILE_DECLARES : 0u) |
                        (file->other ? FILE_OTHER : 0u));
    put_text(out, text_of(file->chunk));
    put_text(out, file->text);
    put_number(out, file->wanted.count);
    for (size_t i = 0; i < file->wanted.count; i++)
        put_text(out, text_of(((struct module *)file->wanted.items[i])->name));
}

static void put_modules(struct buffer *out, const struct named_list *modules)
{
    size_t count = 0;

    for (size_t i = 0; i < modules->count; i++)
        count += ((struct module *)modules->items[i])->file != NULL;
    put_number(out, count);
    for (size_t i = 0; i < modules->count; i++) {
        const struct module *module = modules->items[i];

        if (module->file == NULL)
            continue;
        put_text(out, text_of(module->name));
        put_text(out, text_of(module->file->chunk));
    }
}

void source_bundle_write(const struct source_set *set, struct buffer *out)
{
    buffer_append_text(out, MAGIC);
    put_number(out, set->files.count);
    for (size_t i = 0; i < set->files.count; i++)
        put_file(out, set->files.items[i]);
    put_modules(out, &set->modules);
    put_number(out, set->settings.strict);
    put_text(out, set->settings.app);
    put_text(out, set->settings.keys);
    put_text(out, set->settings.needs);
}

/* --- reading
 * --------------------------------------------------------------------------
 */

/* The unread bytes. Reading past the end sets `bad` and returns nothing. */
struct cursor {
    struct text left;
    bool bad;
};

static size_t take_number(struct cursor *cursor)
{
    size_t number = 0;

    if (cursor->left.len < 4) {
        cursor->bad = true;
        return 0;
    }
    for (int i = 0; i < 4; i++)
        number |= (size_t)(unsigned char)cursor->left.data[i] << 8 * i;
    cursor->left.data += 4;
    cursor->left.len -= 4;
    return number;
}

static struct text take_text(struct cursor *cursor)
{
    size_t len = take_number(cursor);
    struct text text = {cursor->left.data, len};

    if (cursor->bad || len > cursor->left.len) {
        cursor->bad = true;
        return TEXT_LITERAL("");
    }
    cursor->left.data += len;
    cursor->left.len -= len;
    return text;
}

static const char *take_name(struct cursor *cursor, struct source_set *set)
{
    const struct text name = take_text(cursor);

    if (name.len == 0 || memchr(name.data, '\0', name.len) != NULL)
        cursor->bad = true;
    return arena_string(&set->arena, name);
}

static void read_file(struct cursor *cursor, struct source_set *set)
{
    const size_t flags = take_number(cursor);
    const char *chunk = take_name(cursor, set);
    const struct text content = take_text(cursor);
    const size_t count = take_number(cursor);

    cursor->bad |= flags > (FILE_DECLARES | FILE_OTHER) ||
                   source_set_find(&set->files, chunk) != NULL;
    if (cursor->bad)
        return;
    (void)source_set_add_file(set, chunk, content, (flags & FILE_OTHER) != 0);
    if ((flags & FILE_DECLARES) != 0)
        source_set_add(set, chunk, NULL, content);
    for (size_t i = 0; i < count && !cursor->bad; i++)
        source_set_require(set, chunk, take_name(cursor, set));
}

static void read_module(struct cursor *cursor, struct source_set *set)
{
    const char *name = take_name(cursor, set);
    const char *chunk = take_name(cursor, set);

    cursor->bad |= source_set_find(&set->files, chunk) == NULL;
    if (!cursor->bad)
        source_set_add(set, chunk, name, TEXT_NONE);
}

static void read_settings(struct cursor *cursor, struct source_set *set)
{
    struct source_settings settings = {.strict = take_number(cursor) != 0};

    settings.app = take_text(cursor);
    settings.keys = take_text(cursor);
    settings.needs = take_text(cursor);
    source_set_configure(set, &settings);
}

enum status source_bundle_read(struct text bytes, struct source_set **set_out,
                               struct diag *diag)
{
    struct cursor cursor = {bytes, false};
    struct source_set *set;

    if (bytes.len < MAGIC.len || memcmp(bytes.data, MAGIC.data, MAGIC.len) != 0)
        return diag_set(diag, STATUS_INVALID,
                        "the script data is damaged, or needs a later version "
                        "of Moontide");
    (void)take_number(&cursor);
    set = source_set_new();
    for (size_t n = take_number(&cursor); n > 0 && !cursor.bad; n--)
        read_file(&cursor, set);
    for (size_t n = take_number(&cursor); n > 0 && !cursor.bad; n--)
        read_module(&cursor, set);
    read_settings(&cursor, set);
    if (cursor.bad || cursor.left.len > 0) {
        source_set_free(set);
        return diag_set(diag, STATUS_INVALID, "the script data is damaged");
    }
    set->sealed = true;
    *set_out = set;
    return STATUS_OK;
}
