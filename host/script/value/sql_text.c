#include "script/value/sql_text.h"

#include "base/buffer.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "driver/db/placeholder.h"

/* Allocates one block for the statement, its original text and its rewritten
 * text. */
static struct sql_text *make(struct text written, struct text rewritten,
                             size_t parameters)
{
    struct sql_text *item = mem_alloc(sizeof(*item) + written.len +
                                      rewritten.len + 1);
    char *bytes = (char *)(item + 1);

    memcpy(bytes, written.data, written.len);
    memcpy(bytes + written.len, rewritten.data, rewritten.len);
    item->sql = db_sql_make((struct text){bytes + written.len, rewritten.len},
                            DB_SCRIPT);
    item->parameters = parameters;
    item->reads = &item->own_reads;
    return item;
}

static const struct sql_text *use(struct sql_texts *texts,
                                  struct sql_text *item)
{
    if (item->call != texts->call)
        texts->used += item->sql.text.len;
    item->call = texts->call;
    return item;
}

enum status sql_text_find(struct sql_texts *texts, struct text text,
                          const char *dialect, const struct sql_text **found,
                          struct diag *diag)
{
    struct buffer rewritten = BUFFER_EMPTY;
    struct sql_text *item;
    size_t parameters;
    bool added;
    enum status status;
    int64_t at = map_get(&texts->index, text);

    if (at != MAP_ABSENT) {
        *found = use(texts, texts->items[at]);
        return STATUS_OK;
    }
    status = placeholder_rewrite(text, dialect, &rewritten, &parameters, diag);
    if (status != STATUS_OK) {
        buffer_free(&rewritten);
        return status;
    }
    item = make(text, buffer_text(&rewritten), parameters);
    buffer_free(&rewritten);
    if (texts->count == texts->capacity) {
        texts->capacity = texts->capacity == 0 ? 16 : 2 * texts->capacity;
        texts->items = mem_grow(texts->items, texts->capacity,
                                sizeof(struct sql_text *));
    }
    map_put(&texts->index, (struct text){(char *)(item + 1), text.len},
            (int64_t)texts->count, &added);
    texts->items[texts->count++] = item;
    *found = use(texts, item);
    return STATUS_OK;
}

static void forget(struct sql_texts *texts)
{
    for (size_t i = 0; i < texts->count; i++) {
        mem_free(texts->items[i]->reads->indexes);
        mem_free(texts->items[i]);
    }
    texts->count = 0;
    map_clear(&texts->index);
}

void sql_text_trim(struct sql_texts *texts)
{
    if (texts->count > SIZE(HANDLER_STATEMENTS))
        forget(texts);
}

void sql_text_free(struct sql_texts *texts)
{
    forget(texts);
    map_free(&texts->index);
    mem_free(texts->items);
    *texts = (struct sql_texts){.index = MAP_EMPTY};
}
