#include "front/cli/dev/dev_screen.h"

#include "base/path.h"
#include "front/cli/output.h"

#include <ctype.h>
#include <stdlib.h>

#define SOURCE_LIMIT ((size_t)16 << 20)

void dev_screen_open(struct dev_screen *screen, const struct cli *cli,
                     const char *folder)
{
    *screen = (struct dev_screen){.cli = cli, .folder = folder};
    trace_book_open(&screen->book, cli->quiet ? 0 : DEV_SCREEN_BLOCKS,
                    SIZE_MAX);
    pthread_mutex_init(&screen->lock, NULL);
}

void dev_screen_close(struct dev_screen *screen)
{
    dev_screen_flush(screen);
    map_free(&screen->seen);
    arena_free(&screen->seen_arena);
    buffer_free(&screen->advice);
    trace_book_close(&screen->book);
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

void dev_screen_add(struct dev_screen *screen, enum dev_tone tone,
                    const char *text)
{
    trace_book_add(&screen->book, (enum trace_tone)tone, text);
}

static void print_more(const struct dev_screen *screen, const char *indent,
                       int64_t count, const char *rest)
{
    struct buffer text = BUFFER_EMPTY;

    buffer_append_string(&text, "... and ");
    output_grouped(&text, count);
    buffer_append_string(&text, rest);
    if (count > 0)
        print(screen, DEV_FAINT, indent, text.data);
    buffer_free(&text);
}

static void print_book(void *screen, const struct trace_book *book)
{
    for (size_t i = 0; i < book->count; i++) {
        const struct trace_block *block = &book->blocks[i];

        if (block->title != NULL)
            print(screen, DEV_TITLE, "", block->title);
        for (size_t k = 0; k < block->count; k++)
            if (block->lines[k].tone != TRACE_UNCOMMITTED)
                print(screen, (enum dev_tone)block->lines[k].tone, "  ",
                      block->lines[k].text);
        print_more(screen, "  ", (int64_t)block->omitted, " more lines");
    }
}

void dev_screen_flush(struct dev_screen *screen)
{
    trace_book_read(&screen->book, print_book, screen, true);
    if (!screen->cli->quiet)
        print_more(screen, "", screen->omitted,
                   " more; `moontide events` shows all events");
    screen->omitted = 0;
}

void dev_screen_advise(struct dev_screen *screen, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    buffer_vprintf(&screen->advice, format, args);
    va_end(args);
    buffer_append_char(&screen->advice, '\0');
}

void dev_screen_flush_advice(struct dev_screen *screen)
{
    const struct text all = buffer_text(&screen->advice);

    for (size_t at = 0; at < all.len; at += strlen(all.data + at) + 1)
        print(screen, DEV_FAINT, "  ", all.data + at);
    buffer_clear(&screen->advice);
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
