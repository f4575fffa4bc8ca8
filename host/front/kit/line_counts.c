#include "front/kit/line_counts.h"

#include <limits.h>
#include <stdlib.h>

static int number_of(struct line_counts *c, const char *path)
{
    char real[PATH_MAX];
    size_t count = c->files.count;
    int64_t number;
    bool added;

    if (realpath(path, real) == NULL)
        return LINE_NO_FILE;
    number = map_get(&c->files, text_of(real));
    if (number != MAP_ABSENT)
        return (int)number;
    c->paths = arena_grow(&c->arena, c->paths, count, sizeof(*c->paths));
    c->paths[count] = arena_string(&c->arena, text_of(real));
    return (int)map_put(&c->files, text_of(c->paths[count]), (int64_t)count,
                        &added);
}

int line_counts_file(struct line_counts *c, const char *folder,
                     const char *name)
{
    int64_t known;
    bool added;

    buffer_clear(&c->key);
    if (name[0] != '/') {
        buffer_append_string(&c->key, folder);
        buffer_append_char(&c->key, '/');
    }
    buffer_append_string(&c->key, name);
    known = map_get(&c->chunks, buffer_text(&c->key));
    if (known == MAP_ABSENT)
        known = map_put(&c->chunks, arena_copy(&c->arena, buffer_text(&c->key)),
                        number_of(c, c->key.data) + 1, &added);
    return (int)known - 1;
}

static struct text key_of(const struct line_place *place)
{
    return (struct text){(const char *)place, sizeof(*place)};
}

void line_counts_add(struct line_counts *c, struct line_place place)
{
    int64_t at = map_get(&c->places, key_of(&place));
    bool added;

    if (at == MAP_ABSENT) {
        c->counts = arena_grow(&c->arena, c->counts, c->places.count,
                               sizeof(*c->counts));
        at = map_put(&c->places, arena_copy(&c->arena, key_of(&place)),
                     (int64_t)c->places.count, &added);
        c->counts[at] = 0;
    }
    c->counts[at]++;
}

int64_t line_counts_get(const struct line_counts *c, struct line_place place)
{
    int64_t at = map_get(&c->places, key_of(&place));

    return at == MAP_ABSENT ? 0 : c->counts[at];
}

void line_counts_free(struct line_counts *c)
{
    map_free(&c->chunks);
    map_free(&c->files);
    map_free(&c->places);
    buffer_free(&c->key);
    arena_free(&c->arena);
}
