#include "awkward.h"

#include "base/arena.h"
#include "base/buffer.h"
#include "base/hash.h"
#include "base/map.h"
#include "chance.h"
#include "trace.h"

#include <limits.h>

#define SEPARATOR    '\xff' /* UTF-8 never has this byte */
#define LONGEST_ODDS 40
#define KEY_TRIES    30

static struct {
    struct arena arena;
    struct buffer file;
    struct text *texts;
    size_t count;
    int partitions;
    struct map names, taken; /* the values are indexes of `keys` */
    const char **keys;
} pool;

void awkward_open(const struct plan *plan)
{
    char path[PATH_MAX];
    struct diag diag;

    (void)snprintf(path, sizeof(path), "%s/awkward_text", plan->folder);
    if (buffer_read_file(&pool.file, path, SIZE_MAX, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    for (char *at = pool.file.data, *from = at;
         at < pool.file.data + pool.file.len; at++) {
        if (*at != SEPARATOR)
            continue;
        *at = '\0';
        pool.texts = arena_grow(&pool.arena, pool.texts, pool.count,
                                sizeof(*pool.texts));
        pool.texts[pool.count++] = (struct text){from, (size_t)(at - from)};
        from = at + 1;
    }
    pool.partitions = plan->partitions;
}

static struct text from_pool(unsigned bans)
{
    for (;;) {
        struct text text = pool.texts[chance_text_below((int64_t)pool.count)];

        if (!(bans & AWKWARD_NO_EMPTY && text.len == 0) &&
            !(bans & AWKWARD_NO_NUL && strlen(text.data) < text.len))
            return text;
    }
}

/* Some of these texts also have the most bytes. */
static struct text longest(size_t chars, unsigned bans)
{
    const bool wide = chance_text_below(3) == 0;
    struct buffer joined = BUFFER_EMPTY;
    struct text text;

    for (size_t have = 0; have < chars; have += text_utf8_length(text)) {
        text = wide ? TEXT_LITERAL("\xf0\x9f\x98\x80") : from_pool(bans);
        buffer_append_text(&joined, text);
    }
    text = buffer_text(&joined);
    text.len = text_utf8_prefix_chars(text, chars);
    text = arena_copy(&pool.arena, text);
    buffer_free(&joined);
    return text;
}

struct text awkward_text(size_t chars, unsigned bans)
{
    return chance_text_below(LONGEST_ODDS) == 0 ? longest(chars, bans)
                                                : from_pool(bans);
}

static const char *key_for(const char *name, const char *prefix, size_t chars)
{
    const int64_t known = map_get(&pool.names, text_of(name));
    const int partition = hash_partition(text_of(name), pool.partitions);
    const size_t index = pool.names.count;
    struct buffer key = BUFFER_EMPTY;
    bool added = false;

    if (known != MAP_ABSENT)
        return pool.keys[known];
    pool.keys = arena_grow(&pool.arena, pool.keys, index, sizeof(*pool.keys));
    for (int tries = 0; !added; tries++) {
        buffer_clear(&key);
        /* A long run has more keys than the pool has texts. */
        buffer_append_string(&key, tries < KEY_TRIES ? prefix : name);
        buffer_append_text(
            &key,
            awkward_text(chars - key.len, AWKWARD_NO_EMPTY | AWKWARD_NO_NUL));
        if (hash_partition(buffer_text(&key), pool.partitions) != partition)
            continue;
        pool.keys[index] = arena_string(&pool.arena, buffer_text(&key));
        map_put(&pool.taken, text_of(pool.keys[index]), (int64_t)index, &added);
    }
    map_put(&pool.names, arena_copy(&pool.arena, text_of(name)), (int64_t)index,
            &added);
    buffer_free(&key);
    return pool.keys[index];
}

const char *awkward_key(const char *name, size_t chars)
{
    return key_for(name, "", chars);
}

const char *awkward_key_after(const char *name, size_t chars)
{
    return key_for(name, name, chars);
}
