#include "front/kit/test_trace.h"

#include "front/kit/test_host.h"
#include "model/typed/typed_layout.h"

#define BURST_MESSAGES 40
#define BLOCKS         50

void test_trace_open(struct test_trace *trace)
{
    trace_book_open(&trace->book, BURST_MESSAGES, BLOCKS);
    trace_init(&trace->trace, &trace->book, true);
}

void test_trace_close(struct test_trace *trace)
{
    trace_book_close(&trace->book);
}

static void write_block(const struct trace_book *book,
                        const struct trace_block *block, struct buffer *out)
{
    if (block->title != NULL)
        buffer_printf(out, "%s\n", block->title);
    for (size_t i = 0; i < block->count; i++) {
        const struct trace_line *line = &block->lines[i];

        buffer_printf(out, "%s%s%s\n", block->title != NULL ? "  " : "",
                      line->text,
                      line->tone == TRACE_AWAITED && block->burst == book->burst
                          ? "; call host:run()"
                          : "");
    }
    if (block->omitted > 0)
        buffer_printf(out, "  (%zu more lines are omitted)\n", block->omitted);
}

static void write_book(void *out, const struct trace_book *book)
{
    /* A last block that only divides two sections is omitted. */
    const size_t count = book->count -
                         (book->count > 0 && book->section == book->count);

    if (book->dropped > 0)
        buffer_printf(out, "(%zu earlier entries are omitted)\n",
                      book->dropped);
    for (size_t i = 0; i < count; i++)
        write_block(book, &book->blocks[i], out);
    if (book->overflowed)
        buffer_append_string(out, "(further messages are omitted)\n");
}

void test_trace_read(struct test_trace *trace, struct buffer *out, bool clears)
{
    trace_book_read(&trace->book, out != NULL ? write_book : NULL, out, clears);
}

static struct trace *trace_of(const struct test_host *host)
{
    return (struct trace *)(uintptr_t)host->settings.inputs.wrapper;
}

static bool reads_topic(const struct declaration *d, const char *topic)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (strcmp(d->sources[i], topic) == 0)
            return true;
    return false;
}

static bool reads_aggregate(const struct declaration *d, struct text aggregate)
{
    for (size_t i = 0; i < d->naggregates; i++)
        if (text_equal(d->aggregates[i], aggregate))
            return true;
    return d->naggregates == 0 || aggregate.data == NULL;
}

static void put(const struct test_host *host, const struct message *message,
                struct trace_line line)
{
    struct buffer clean = BUFFER_EMPTY;

    trace_clean(host->settings.inputs.secrets, text_of(line.text), &clean);
    line.text = clean.data;
    (void)trace_book_put(trace_of(host)->book, &message->id, line);
    buffer_free(&clean);
}

/* `topic` is NULL for a typed event. */
static void add_reader(const struct test_host *host,
                       const struct declaration *d, const char *topic,
                       const struct message *message)
{
    struct buffer text = BUFFER_EMPTY;
    enum trace_tone tone = TRACE_FAINT;

    buffer_printf(&text, "%s %s: ", declaration_consumer_type(d), d->name);
    if (topic != NULL && !reads_topic(d, topic)) {
        buffer_printf(&text, "ignored, because it does not read %s", topic);
    } else if (!reads_aggregate(d, message->aggregate_type)) {
        buffer_printf(
            &text, "ignored, because its `aggregates` lack \"" TEXT_FORMAT "\"",
            TEXT_ARGS(message->aggregate_type));
    } else {
        buffer_append_string(&text, "has not handled it");
        tone = TRACE_AWAITED;
    }
    put(host, message,
        (struct trace_line){.tone = tone, .text = text.data, .owner = d->name});
    buffer_free(&text);
}

static void add_no_reader(const struct test_host *host,
                          const struct message *message)
{
    size_t count, ntypes = 0;
    const struct declaration *list = script_declarations(host->app.script,
                                                         &count);
    struct buffer text = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;
    const char **types = NULL, *nearest;

    for (const struct declaration *d = list; d < list + count; d++)
        for (size_t i = 0; i < d->ntypes; i++) {
            types = arena_grow(&arena, types, ntypes, sizeof(*types));
            types[ntypes++] = arena_string(&arena, d->types[i]);
        }
    types = arena_grow(&arena, types, ntypes, sizeof(*types));
    types[ntypes] = NULL;
    nearest = text_nearest_within(arena_string(&arena, message->type), types,
                                  2);
    buffer_append_string(&text, "ignored, because no consumer has a handler "
                                "for this type");
    if (nearest != NULL)
        buffer_printf(&text, "; did you mean %s?", nearest);
    put(host, message,
        (struct trace_line){.tone = TRACE_FAINT, .text = text.data});
    arena_free(&arena);
    buffer_free(&text);
}

void test_trace_event(const struct test_host *host, const char *topic,
                      const struct message *message)
{
    const struct event_types *types = script_event_types(host->app.script);
    size_t count = types->nlisteners;
    const struct declaration *list = types->listeners;
    bool read = false;

    if (typed_find(types, message->type) != NULL)
        topic = NULL;
    else
        list = script_declarations(host->app.script, &count);
    if (trace_of(host) == NULL ||
        !trace_event(trace_of(host), host->settings.inputs.secrets, topic,
                     message))
        return;
    for (size_t i = 0; i < count; i++) {
        /* A handler for "*" of another topic was not meant for this event. */
        if (!declaration_reads(&list[i], message->type) ||
            (topic != NULL && !reads_topic(&list[i], topic) &&
             declaration_reads(&list[i], DECLARATION_ANY_TYPE)))
            continue;
        add_reader(host, &list[i], topic, message);
        read = true;
    }
    if (!read)
        add_no_reader(host, message);
}

void test_trace_clock(const struct test_host *host)
{
    struct buffer text = BUFFER_EMPTY;
    char now[CLOCK_TEXT_SIZE];

    if (trace_of(host) == NULL)
        return;
    clock_format(clock_now(&host->app.clock), now);
    buffer_printf(&text, "the clock advances to %s", now);
    trace_book_add(trace_of(host)->book, TRACE_FAINT, text.data);
    buffer_free(&text);
}

void test_trace_ran(const struct test_host *host)
{
    if (trace_of(host) != NULL && trace_book_end_burst(trace_of(host)->book))
        trace_book_add(trace_of(host)->book, TRACE_FAINT,
                       "(further messages of this run are omitted)");
}
