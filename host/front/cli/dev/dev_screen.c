#include "front/cli/dev/dev_screen.h"

#include "base/path.h"
#include "front/cli/output.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#define VALUE_BYTES  100
#define SOURCE_LIMIT ((size_t)16 << 20)

struct dev_line {
    const char *key, *text;
    enum dev_tone tone;
};

struct dev_block {
    struct uuid id;
    const char *title; /* NULL: its line belongs to no message */
    struct dev_line *lines;
    size_t count;
};

void dev_screen_open(struct dev_screen *screen, const struct cli *cli,
                     const char *folder)
{
    *screen = (struct dev_screen){.cli = cli, .folder = folder};
    pthread_mutex_init(&screen->lock, NULL);
}

void dev_screen_close(struct dev_screen *screen)
{
    dev_screen_flush(screen);
    map_free(&screen->seen);
    arena_free(&screen->seen_arena);
    arena_free(&screen->arena);
    pthread_mutex_destroy(&screen->lock);
}

struct text dev_screen_location(const char *text)
{
    for (const char *dot = text; (dot = strchr(dot, '.')) != NULL; dot++) {
        const char *start = dot;

        if ((strncmp(dot, ".lua:", 5) != 0 && strncmp(dot, ".sql:", 5) != 0) ||
            !isdigit((unsigned char)dot[5]))
            continue;
        while (start > text && strchr(" \t\n('\"", start[-1]) == NULL)
            start--;
        return (struct text){start, (size_t)(dot - start) + 5 +
                                        strspn(dot + 5, "0123456789")};
    }
    return TEXT_NONE;
}

static void quote_source(const struct dev_screen *screen, struct text location,
                         struct buffer *out)
{
    const char *colon = memrchr(location.data, ':', location.len);
    const long number = strtol(colon + 1, NULL, 10);
    struct buffer name = BUFFER_EMPTY, path = BUFFER_EMPTY, file = BUFFER_EMPTY;
    const char *line = NULL;
    struct diag ignored;

    buffer_append(&name, location.data, (size_t)(colon - location.data));
    path_join(screen->folder, name.data, &path);
    if (buffer_read_file(&file, path.data, SOURCE_LIMIT, &ignored) == STATUS_OK)
        line = file.data;
    for (long n = 1; line != NULL && n < number; n++)
        if ((line = strchr(line, '\n')) != NULL)
            line++;
    if (line != NULL && *line != '\0') {
        line += strspn(line, " \t");
        buffer_printf(out, "    %ld | ", number);
        output_safe(out, (struct text){line, strcspn(line, "\r\n")});
        buffer_append_char(out, '\n');
    }
    buffer_free(&file);
    buffer_free(&path);
    buffer_free(&name);
}

static void print(const struct dev_screen *screen, enum dev_tone tone,
                  const char *indent, const char *text)
{
    static const char *const colors[] = {"0", "1", "2", "33", "31"};
    const struct text location = dev_screen_location(text);
    const bool colored = screen->cli->color_out && tone != DEV_PLAIN;
    struct buffer out = BUFFER_EMPTY;

    if (colored)
        buffer_printf(&out, "\033[%sm", colors[tone]);
    for (const char *line = text; *line != '\0'; line += strspn(line, "\n\t")) {
        const size_t len = strcspn(line, "\n");

        buffer_append_string(&out, line == text ? indent : "\n    ");
        output_safe(&out, (struct text){line, len});
        line += len;
    }
    buffer_append_string(&out, colored ? "\033[0m\n" : "\n");
    if (tone >= DEV_WARNING && location.data != NULL)
        quote_source(screen, location, &out);
    fwrite(out.data, 1, out.len, screen->cli->out);
    fflush(screen->cli->out);
    buffer_free(&out);
}

void dev_screen_say(struct dev_screen *screen, enum dev_tone tone,
                    const char *format, ...)
{
    struct buffer text = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    print(screen, tone, tone == DEV_TITLE ? "\n" : "  ",
          buffer_text(&text).data);
    buffer_free(&text);
}

static struct dev_block *find(const struct dev_screen *screen,
                              const struct uuid *id)
{
    for (size_t i = 0; i < screen->count; i++)
        if (screen->blocks[i].title != NULL &&
            uuid_equal(&screen->blocks[i].id, id))
            return &screen->blocks[i];
    return NULL;
}

static struct dev_block *add_block(struct dev_screen *screen)
{
    screen->blocks = arena_grow(&screen->arena, screen->blocks, screen->count,
                                sizeof(*screen->blocks));
    screen->blocks[screen->count] = (struct dev_block){.count = 0};
    return &screen->blocks[screen->count++];
}

static void put_line(struct arena *arena, struct dev_block *block,
                     struct dev_line line)
{
    size_t at = 0;

    while (at < block->count && strcmp(block->lines[at].key, line.key) != 0)
        at++;
    if (at == block->count)
        block->lines = arena_grow(arena, block->lines, block->count++,
                                  sizeof(line));
    block->lines[at] = (struct dev_line){
        arena_string(arena, text_of(line.key)),
        arena_string(arena, text_of(line.text)), line.tone};
}

bool dev_screen_begin(struct dev_screen *screen, const struct uuid *id,
                      const char *format, ...)
{
    struct buffer title = BUFFER_EMPTY, safe = BUFFER_EMPTY;
    struct dev_block *block;
    va_list args;

    pthread_mutex_lock(&screen->lock);
    block = find(screen, id);
    if (block == NULL && !screen->cli->quiet &&
        screen->nmessages < DEV_SCREEN_BLOCKS) {
        va_start(args, format);
        buffer_vprintf(&title, format, args);
        va_end(args);
        block = add_block(screen);
        block->id = *id;
        output_safe(&safe, buffer_text(&title)); /* a title is one line */
        block->title = arena_string(&screen->arena, buffer_text(&safe));
        screen->nmessages++;
    }
    pthread_mutex_unlock(&screen->lock);
    buffer_free(&safe);
    buffer_free(&title);
    return block != NULL;
}

void dev_screen_value(const struct dev_screen *screen, struct text value,
                      struct buffer *out)
{
    struct buffer masked = BUFFER_EMPTY;
    const struct text text = secrets_mask(screen->secrets, value, &masked);
    size_t len = text.len < VALUE_BYTES ? text.len : VALUE_BYTES;

    while (len > 0 && len < text.len && (text.data[len] & 0xC0) == 0x80)
        len--;
    output_safe(out, (struct text){text.data, len});
    buffer_append_string(out, len < text.len ? "..." : "");
    buffer_free(&masked);
}

bool dev_screen_begin_event(struct dev_screen *screen, const char *topic,
                            const struct message *message)
{
    struct buffer title = BUFFER_EMPTY;
    bool shown;

    if (message->position > 0 && topic != NULL &&
        strcmp(topic, TOPIC_EVENT_STORE) != 0)
        buffer_printf(&title, "%s ", topic);
    if (message->position > 0)
        buffer_printf(&title, "#%" PRId64 " ", message->position);
    buffer_append_text(&title, message->type);
    if (message->key.len > 0)
        buffer_printf(&title, " " TEXT_FORMAT, TEXT_ARGS(message->key));
    if (message->payload.len > strlen("{}")) {
        buffer_append_char(&title, ' ');
        dev_screen_value(screen, message->payload, &title);
    }
    shown = dev_screen_begin(screen, &message->id, "%s", title.data);
    buffer_free(&title);
    return shown;
}

void dev_screen_omit(struct dev_screen *screen, int64_t events)
{
    pthread_mutex_lock(&screen->lock);
    screen->omitted += events;
    pthread_mutex_unlock(&screen->lock);
}

bool dev_screen_note(struct dev_screen *screen, const struct uuid *id,
                     const char *key, enum dev_tone tone, const char *text)
{
    struct dev_block *block;

    pthread_mutex_lock(&screen->lock);
    block = find(screen, id);
    if (block != NULL)
        put_line(&screen->arena, block, (struct dev_line){key, text, tone});
    pthread_mutex_unlock(&screen->lock);
    return block != NULL;
}

void dev_screen_add(struct dev_screen *screen, enum dev_tone tone,
                    const char *text)
{
    pthread_mutex_lock(&screen->lock);
    put_line(&screen->arena, add_block(screen),
             (struct dev_line){"", text, tone});
    pthread_mutex_unlock(&screen->lock);
}

void dev_screen_flush(struct dev_screen *screen)
{
    struct buffer rest = BUFFER_EMPTY;

    pthread_mutex_lock(&screen->lock);
    for (size_t i = 0; i < screen->count; i++) {
        const struct dev_block *block = &screen->blocks[i];

        if (block->title != NULL)
            print(screen, DEV_TITLE, "", block->title);
        for (size_t k = 0; k < block->count; k++)
            print(screen, block->lines[k].tone, "  ", block->lines[k].text);
    }
    if (screen->omitted > 0 && !screen->cli->quiet) {
        output_grouped(&rest, screen->omitted);
        buffer_append_string(&rest,
                             " more; `moontide events` shows all events");
        print(screen, DEV_FAINT, "... and ", rest.data);
    }
    arena_reset(&screen->arena);
    screen->blocks = NULL;
    screen->count = screen->nmessages = 0;
    screen->omitted = 0;
    pthread_mutex_unlock(&screen->lock);
    buffer_free(&rest);
}

bool dev_screen_is_new(struct dev_screen *screen, struct text key)
{
    bool is_new;

    pthread_mutex_lock(&screen->lock);
    is_new = map_get(&screen->seen, key) == MAP_ABSENT;
    if (is_new)
        (void)map_put(&screen->seen, arena_copy(&screen->seen_arena, key), 0,
                      &is_new);
    pthread_mutex_unlock(&screen->lock);
    return is_new;
}

void dev_screen_forget(struct dev_screen *screen)
{
    pthread_mutex_lock(&screen->lock);
    map_clear(&screen->seen);
    arena_reset(&screen->seen_arena);
    pthread_mutex_unlock(&screen->lock);
}
