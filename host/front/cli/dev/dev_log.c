#include "front/cli/dev/dev_log.h"

#include "base/json.h"
#include "script/call/mistake.h"

struct entry {
    struct buffer level, message, consumer, id, fields;
    int64_t position;
};

static void parse(struct text line, struct entry *entry)
{
    struct json_members members = json_members_of(json_first(line));
    const struct {
        const char *key;
        struct buffer *into;
    } known[] = {{"level", &entry->level},
                 {"msg", &entry->message},
                 {"consumer", &entry->consumer},
                 {"message_id", &entry->id},
                 {"ts", NULL},
                 {"topic", NULL}};
    const size_t count = sizeof(known) / sizeof(*known);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;

    while (json_members_next(&members, &scratch, &key, &value)) {
        size_t i = 0;

        while (i < count && !text_equal(key, text_of(known[i].key)))
            i++;
        if (i < count && known[i].into == NULL)
            continue;
        if (i < count && value.kind == JSON_STRING && known[i].into->len == 0)
            json_decode_string(value, known[i].into);
        else if (!text_equal(key, TEXT_LITERAL("position")) ||
                 !json_decode_int64(value, &entry->position))
            buffer_printf(&entry->fields, " " TEXT_FORMAT "=" TEXT_FORMAT,
                          TEXT_ARGS(key), TEXT_ARGS(value.raw));
    }
    buffer_free(&scratch);
}

/* A mistake in one line can fail thousands of events, several times each. */
static bool is_new(struct dev_screen *screen, const struct entry *entry)
{
    struct text cause = dev_screen_location(entry->message.data);
    struct buffer key = BUFFER_EMPTY;
    bool added;

    if (entry->id.len == 0)
        cause = buffer_text(&entry->message);
    else if (cause.data == NULL)
        cause = (struct text){entry->message.data,
                              strcspn(entry->message.data, ":")};
    buffer_printf(&key, "%s %s " TEXT_FORMAT, buffer_text(&entry->level).data,
                  buffer_text(&entry->consumer).data, TEXT_ARGS(cause));
    added = dev_screen_is_new(screen, buffer_text(&key));
    buffer_free(&key);
    return added;
}

static void show(const struct dev_trace *trace, const struct entry *entry)
{
    const char *level = buffer_text(&entry->level).data;
    const enum dev_tone tone = strcmp(level, "error") == 0  ? DEV_ERROR
                               : strcmp(level, "warn") == 0 ? DEV_WARNING
                                                            : DEV_FAINT;
    struct uuid named;
    const struct uuid *id = uuid_parse(buffer_text(&entry->id), &named)
                                ? &named
                                : trace_current(&trace->handlers);
    /* Routine lines about omitted messages and about consumers are noise. */
    const bool stands_alone = tone == DEV_FAINT
                                  ? id == NULL && entry->consumer.len == 0
                                  : is_new(trace->screen, entry);
    struct buffer line = BUFFER_EMPTY;

    if (tone != DEV_FAINT)
        buffer_append_string(&line,
                             tone == DEV_ERROR ? "error: " : "warning: ");
    if (entry->consumer.len > 0)
        buffer_printf(&line, "%s: ", entry->consumer.data);
    buffer_printf(&line, "%s%s", entry->message.data,
                  buffer_text(&entry->fields).data);
    if ((id == NULL ||
         !trace_book_put(&trace->screen->book, id,
                         (struct trace_line){.tone = (enum trace_tone)tone,
                                             .text = line.data,
                                             .key = line.data})) &&
        stands_alone) {
        if (entry->position > 0)
            buffer_printf(&line, " (#%lld)", (long long)entry->position);
        dev_screen_add(trace->screen, tone, line.data);
    }
    buffer_free(&line);
}

/* Other text, such as a failed assertion, must not wait for the screen. */
static void take_line(const struct dev_log *log, struct text line)
{
    struct entry entry = {.position = 0};

    if (line.data[0] == '{' && json_check(line, NULL, NULL) == STATUS_OK)
        parse(line, &entry);
    else
        fprintf(log->replaced, "%s\n", line.data);
    if (entry.message.len > 0 &&
        !mistake_is_known(entry.message.data, log->trace->screen->warnings))
        show(log->trace, &entry);
    buffer_free(&entry.fields);
    buffer_free(&entry.id);
    buffer_free(&entry.consumer);
    buffer_free(&entry.message);
    buffer_free(&entry.level);
}

/* The C library holds the stream's lock. */
static ssize_t take_bytes(void *arg, const char *bytes, size_t count)
{
    struct dev_log *log = arg;

    for (size_t i = 0; i < count; i++) {
        if (bytes[i] != '\n') {
            buffer_append_char(&log->pending, bytes[i]);
            continue;
        }
        take_line(log, buffer_text(&log->pending));
        buffer_clear(&log->pending);
    }
    return (ssize_t)count;
}

void dev_log_open(struct dev_log *log)
{
    FILE *stream = fopencookie(log, "w",
                               (cookie_io_functions_t){.write = take_bytes});

    if (stream == NULL)
        return;
    (void)setvbuf(stream, NULL, _IOLBF, 0);
    log->replaced = stderr;
    stderr = stream;
}

void dev_log_close(struct dev_log *log)
{
    if (log->replaced != NULL) {
        fclose(stderr);
        stderr = log->replaced;
    }
    buffer_free(&log->pending);
}
