#include "front/kit/trace_book.h"

#include "base/memory.h"

#include <string.h>

#define BLOCK_LINES 50
#define ERROR_LINES 10 /* in addition to BLOCK_LINES */
#define BURST_BYTES ((size_t)1 << 20)

static char *copy(const char *text)
{
    return text != NULL ? mem_copy_text(text, strlen(text)) : NULL;
}

static bool same(const char *a, const char *b)
{
    return a != NULL && b != NULL && strcmp(a, b) == 0;
}

static void free_line(struct trace_line *line)
{
    const char *const strings[] = {line->text, line->owner, line->subject,
                                   line->key};

    for (size_t i = 0; i < sizeof(strings) / sizeof(*strings); i++)
        mem_free((void *)(uintptr_t)strings[i]);
}

static void remove_line(struct trace_block *block, size_t at)
{
    free_line(&block->lines[at]);
    memmove(block->lines + at, block->lines + at + 1,
            (--block->count - at) * sizeof(*block->lines));
}

static void free_block(struct trace_block *block)
{
    for (size_t i = 0; i < block->count; i++)
        free_line(&block->lines[i]);
    mem_free(block->lines);
    mem_free(block->title);
}

static void end_burst(struct trace_book *book)
{
    book->burst++;
    book->nmessages = book->bytes = 0;
    book->overflowed = false;
}

void trace_book_open(struct trace_book *book, size_t burst_max,
                     size_t blocks_max)
{
    *book = (struct trace_book){.burst_max = burst_max,
                                .blocks_max = blocks_max};
    pthread_mutex_init(&book->lock, NULL);
}

void trace_book_close(struct trace_book *book)
{
    trace_book_read(book, NULL, NULL, true);
    pthread_mutex_destroy(&book->lock);
}

static struct trace_block *find(const struct trace_book *book,
                                const struct uuid *id)
{
    for (size_t i = book->count; i-- > book->section;)
        if (book->blocks[i].title != NULL &&
            uuid_equal(&book->blocks[i].id, id))
            return &book->blocks[i];
    return NULL;
}

static struct trace_block *add_block(struct trace_book *book)
{
    if (book->count == book->blocks_max) {
        free_block(book->blocks);
        memmove(book->blocks, book->blocks + 1,
                --book->count * sizeof(*book->blocks));
        book->section -= book->section > 0;
        book->dropped++;
    }
    book->blocks = mem_grow(book->blocks, book->count + 1,
                            sizeof(*book->blocks));
    book->blocks[book->count] = (struct trace_block){.burst = book->burst};
    return &book->blocks[book->count++];
}

static bool has_room(struct trace_book *book)
{
    book->overflowed |= book->nmessages >= book->burst_max;
    return book->nmessages < book->burst_max;
}

bool trace_book_admits(struct trace_book *book, const struct uuid *id)
{
    bool admits;

    pthread_mutex_lock(&book->lock);
    admits = find(book, id) != NULL || has_room(book);
    pthread_mutex_unlock(&book->lock);
    return admits;
}

bool trace_book_begin(struct trace_book *book, const struct uuid *id,
                      const char *title, bool always)
{
    struct trace_block *block;

    pthread_mutex_lock(&book->lock);
    block = find(book, id);
    if (block == NULL && (always || has_room(book))) {
        block = add_block(book);
        block->id = *id;
        block->title = copy(title);
        book->nmessages++;
    }
    pthread_mutex_unlock(&book->lock);
    return block != NULL;
}

static bool replaces(const struct trace_line *line,
                     const struct trace_line *old)
{
    if (old->tone == TRACE_AWAITED)
        return same(line->owner, old->owner);
    return old->tone == TRACE_UNCOMMITTED ? same(line->subject, old->subject)
                                          : same(line->key, old->key);
}

/* The line takes the place of the first line that it replaces. */
static void put_line(struct trace_block *block, const struct trace_line *line)
{
    size_t at = SIZE_MAX;

    for (size_t i = 0; line->tone == TRACE_AWAITED && i < block->count; i++)
        if (same(line->owner, block->lines[i].owner))
            return;
    for (size_t i = block->count; i-- > 0;) {
        if (!replaces(line, &block->lines[i]))
            continue;
        if (at != SIZE_MAX)
            remove_line(block, at);
        at = i;
    }
    if (at != SIZE_MAX) {
        free_line(&block->lines[at]);
    } else if (block->count <
               BLOCK_LINES + (line->tone == TRACE_ERROR ? ERROR_LINES : 0U)) {
        at = block->count++;
        block->lines = mem_grow(block->lines, block->count, sizeof(*line));
    } else {
        block->omitted += line->tone < TRACE_UNCOMMITTED;
        return;
    }
    block->lines[at] = (struct trace_line){
        line->tone, copy(line->text), copy(line->owner), copy(line->subject),
        copy(line->key)};
}

bool trace_book_put(struct trace_book *book, const struct uuid *id,
                    struct trace_line line)
{
    struct trace_block *block;

    pthread_mutex_lock(&book->lock);
    block = find(book, id);
    if (block != NULL)
        put_line(block, &line);
    pthread_mutex_unlock(&book->lock);
    return block != NULL;
}

void trace_book_retract(struct trace_book *book, const struct uuid *id,
                        const char *subject)
{
    struct trace_block *block;

    pthread_mutex_lock(&book->lock);
    block = find(book, id);
    for (size_t i = block != NULL ? block->count : 0; i-- > 0;)
        if (block->lines[i].tone == TRACE_PLAIN &&
            same(subject, block->lines[i].subject))
            remove_line(block, i);
    pthread_mutex_unlock(&book->lock);
}

void trace_book_add(struct trace_book *book, enum trace_tone tone,
                    const char *text)
{
    pthread_mutex_lock(&book->lock);
    put_line(add_block(book), &(struct trace_line){.tone = tone, .text = text});
    pthread_mutex_unlock(&book->lock);
}

bool trace_book_spend(struct trace_book *book, size_t bytes)
{
    bool within;

    pthread_mutex_lock(&book->lock);
    book->bytes += bytes;
    within = book->bytes <= BURST_BYTES;
    pthread_mutex_unlock(&book->lock);
    return within;
}

bool trace_book_end_burst(struct trace_book *book)
{
    bool overflowed;

    pthread_mutex_lock(&book->lock);
    overflowed = book->overflowed;
    end_burst(book);
    pthread_mutex_unlock(&book->lock);
    return overflowed;
}

void trace_book_divide(struct trace_book *book, const char *text)
{
    pthread_mutex_lock(&book->lock);
    if (book->count > book->section)
        put_line(add_block(book),
                 &(struct trace_line){.tone = TRACE_FAINT, .text = text});
    book->section = book->count;
    pthread_mutex_unlock(&book->lock);
}

void trace_book_read(struct trace_book *book,
                     void (*fn)(void *arg, const struct trace_book *book),
                     void *arg, bool clears)
{
    pthread_mutex_lock(&book->lock);
    if (fn != NULL)
        fn(arg, book);
    if (clears) {
        for (size_t i = 0; i < book->count; i++)
            free_block(&book->blocks[i]);
        mem_free(book->blocks);
        book->blocks = NULL;
        book->count = book->dropped = book->section = 0;
        end_burst(book);
    }
    pthread_mutex_unlock(&book->lock);
}
