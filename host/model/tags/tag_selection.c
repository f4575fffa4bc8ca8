#include "model/tags/tag_selection.h"

#include "base/sizes.h"

#include <stdlib.h>

struct texts {
    struct text *items;
    size_t count;
};

static void add_text(struct texts *list, struct text text, struct arena *arena)
{
    list->items = arena_grow(arena, list->items, list->count, sizeof(text));
    list->items[list->count++] = text;
}

/* A row begins with its tag, so this orders rows too. */
static int by_text(const void *a, const void *b)
{
    return text_compare(*(const struct text *)a, *(const struct text *)b);
}

static int by_number(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;

    return (x > y) - (x < y);
}

/* Sorts the items, removes duplicates, and returns the new count. */
static size_t distinct(void *items, size_t count, size_t size,
                       int (*order)(const void *, const void *))
{
    char *bytes = items;
    size_t kept = 1;

    if (count < 2)
        return count;
    qsort(items, count, size, order);
    for (size_t i = 1; i < count; i++)
        if (order(bytes + (kept - 1) * size, bytes + i * size) != 0)
            memmove(bytes + kept++ * size, bytes + i * size, size);
    return kept;
}

static struct texts all_digests(struct tag_selection **selections, size_t count,
                                struct arena *arena)
{
    struct texts all = {NULL, 0};

    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < selections[i]->ndigests; k++)
            add_text(&all, selections[i]->digests[k], arena);
    all.count = distinct(all.items, all.count, sizeof(*all.items), by_text);
    return all;
}

struct opening {
    const struct tag_index *index;
    struct arena *arena;
    struct tag_selection **selections;
    size_t count;
    struct texts locked; /* sorted */
    struct tag *tags;    /* of all queries */
    size_t ntags;
    /* For each item of each query, the digests of its rarest tag. */
    struct texts *rarest;
    size_t nitems;
    struct tag_rows rows;   /* includes all rows of those digests */
    struct message *loaded; /* their events, or NULL */
    size_t nloaded;
    bool outdated; /* the digests must be chosen again */
};

static enum status add_digests(const struct opening *o, const struct tag *tag,
                               struct texts *list, struct diag *diag)
{
    struct tag_digests digests;
    enum status status = tag_rules_load_digests(o->index, tag, &digests, diag);

    for (size_t i = 0; status == STATUS_OK && i < digests.count; i++)
        add_text(list, arena_copy(o->arena, text_of(digests.items[i])),
                 o->arena);
    return status;
}

static enum status take_digests(struct opening *o, struct tag_selection *s,
                                struct diag *diag)
{
    struct texts digests = {NULL, 0};

    for (size_t i = 0; i < s->query.count; i++)
        for (size_t k = 0; k < s->query.items[i].ntags; k++) {
            const struct tag *tag = &s->query.items[i].tags[k];
            enum status status = add_digests(o, tag, &digests, diag);

            if (status != STATUS_OK)
                return status;
            o->tags = arena_grow(o->arena, o->tags, o->ntags, sizeof(*tag));
            o->tags[o->ntags++] = *tag;
        }
    s->digests = digests.items;
    s->ndigests = digests.count;
    return STATUS_OK;
}

/* Gives the queries the kinds that tag_index_look_up has left. */
static void take_kinds(struct opening *o)
{
    const struct tag *tag = o->tags;

    for (size_t n = 0; n < o->count; n++) {
        const struct tag_query *query = &o->selections[n]->query;

        for (size_t i = 0; i < query->count; i++)
            for (size_t k = 0; k < query->items[i].ntags; k++, tag++) {
                struct tag *asked = &query->items[i].tags[k];

                o->outdated |= tag_has_two_texts(asked) !=
                               tag_has_two_texts(tag);
                asked->kind = tag->kind;
            }
    }
}

static enum status take_rarest(struct opening *o, const struct tag_selection *s,
                               struct diag *diag)
{
    for (size_t i = 0; i < s->query.count; i++) {
        const struct tag_item *item = &s->query.items[i];
        struct texts digests = {NULL, 0};
        size_t rarest;
        enum status status = tag_index_rarest(o->index, item->tags, item->ntags,
                                              &rarest, diag);

        if (status == STATUS_OK)
            status = add_digests(o, &item->tags[rarest], &digests, diag);
        if (status != STATUS_OK)
            return status;
        o->rarest = arena_grow(o->arena, o->rarest, o->nitems, sizeof(digests));
        o->rarest[o->nitems++] = digests;
    }
    return STATUS_OK;
}

/* Adds the positions of one tag from rows that are sorted by tag. */
static void take_positions(struct tag_selection *s, struct text digest,
                           const struct tag_rows *rows)
{
    size_t low = 0, high = rows->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (text_compare(rows->items[middle].tag, digest) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    for (; low < rows->count && text_equal(rows->items[low].tag, digest);
         low++) {
        s->positions = arena_grow(rows->arena, s->positions, s->count,
                                  sizeof(*s->positions));
        s->positions[s->count++] = rows->items[low].position;
    }
}

static enum status load(const struct tag_index *index,
                        const struct tag_rows *rows, struct message **messages,
                        size_t *count, struct diag *diag)
{
    int64_t *positions = arena_alloc(rows->arena,
                                     rows->count * sizeof(*positions));
    size_t n;

    for (size_t i = 0; i < rows->count; i++)
        positions[i] = rows->items[i].position;
    n = distinct(positions, rows->count, sizeof(*positions), by_number);
    return event_tags_events(index->store, index->db, positions, n, rows->arena,
                             messages, count, diag);
}

static enum status read_rows(void *arg, struct diag *diag)
{
    struct opening *o = arg;
    struct texts wanted = {NULL, 0};
    enum status status = STATUS_OK;

    o->rarest = NULL;
    o->nitems = 0;
    o->rows = (struct tag_rows){.arena = o->arena};
    for (size_t i = 0; status == STATUS_OK && i < o->count; i++)
        status = take_rarest(o, o->selections[i], diag);
    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < o->nitems; i++)
        for (size_t k = 0; k < o->rarest[i].count; k++)
            add_text(&wanted, o->rarest[i].items[k], o->arena);
    wanted.count = distinct(wanted.items, wanted.count, sizeof(*wanted.items),
                            by_text);
    return event_tags_all(o->index->db, wanted.items, wanted.count, &o->rows,
                          &o->loaded, &o->nloaded, diag);
}

static void add_rows(void *arg, const struct tag_rows *added)
{
    struct opening *o = arg;

    for (size_t i = 0; i < added->count && !o->outdated; i++) {
        const struct tag_row *row = &added->items[i];

        if (bsearch(&row->tag, o->locked.items, o->locked.count,
                    sizeof(row->tag), by_text) == NULL)
            continue;
        tag_rows_add(&o->rows, row->tag, row->position);
        o->loaded = NULL;
        /* Another tag of an item may be the rarest now. */
        o->outdated = o->ntags > o->nitems;
    }
}

static enum status share_rows(struct opening *o, struct diag *diag)
{
    const struct texts *rarest = o->rarest;
    struct tag_rows *rows = &o->rows;
    enum status status = STATUS_OK;

    if (rows->count == 0)
        return STATUS_OK;
    if (o->loaded == NULL && o->count > 1 &&
        rows->count <= SIZE(DECISION_PAGE_EVENTS))
        status = load(o->index, rows, &o->loaded, &o->nloaded, diag);
    qsort(rows->items, rows->count, sizeof(*rows->items), by_text);
    for (size_t i = 0; i < o->count; i++) {
        struct tag_selection *s = o->selections[i];

        for (size_t k = 0; k < s->query.count; k++, rarest++)
            for (size_t n = 0; n < rarest->count; n++)
                take_positions(s, rarest->items[n], rows);
        s->count = distinct(s->positions, s->count, sizeof(*s->positions),
                            by_number);
        s->loaded = o->loaded;
        s->nloaded = o->nloaded;
    }
    return status;
}

enum status tag_selections_open(const struct tag_index *index,
                                struct tag_selection **selections, size_t count,
                                struct arena *arena, struct diag *diag)
{
    struct opening o = {.index = index,
                        .arena = arena,
                        .selections = selections,
                        .count = count};
    struct tag_lookup lookup = {
        .read = read_rows, .added = add_rows, .arg = &o};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = take_digests(&o, selections[i], diag);
    if (status != STATUS_OK || o.ntags == 0)
        return status;
    o.locked = all_digests(selections, count, arena);
    event_tags_expect(index->store);
    status = event_tags_lock(index->db, o.locked.items, o.locked.count,
                             index->alone, diag);
    if (status == STATUS_OK)
        status = tag_index_look_up(index, o.tags, o.ntags, &lookup, diag);
    take_kinds(&o);
    if (status == STATUS_OK && (lookup.stale || o.outdated))
        status = read_rows(&o, diag);
    return status == STATUS_OK ? share_rows(&o, diag) : status;
}

enum status tag_selection_read(const struct tag_index *index,
                               const struct tag_selection *selection,
                               size_t *next, struct arena *arena,
                               struct message **messages, size_t *count,
                               struct diag *diag)
{
    const int64_t *positions = selection->positions + *next;
    size_t n = selection->count - *next, at = 0;

    if (n > SIZE(DECISION_PAGE_EVENTS))
        n = SIZE(DECISION_PAGE_EVENTS);
    *next += n;
    if (selection->loaded == NULL)
        return event_tags_events(index->store, index->db, positions, n, arena,
                                 messages, count, diag);
    *messages = arena_alloc(arena, n * sizeof(**messages));
    *count = 0;
    for (size_t i = 0; i < selection->nloaded; i++) {
        const struct message *message = &selection->loaded[i];

        while (at < n && positions[at] < message->position)
            at++;
        if (at < n && positions[at] == message->position)
            (*messages)[(*count)++] = *message;
    }
    return STATUS_OK;
}

enum status tag_selections_decided(const struct tag_index *index,
                                   struct tag_selection **selections,
                                   size_t count, int64_t position,
                                   struct arena *arena, struct diag *diag)
{
    const struct texts digests = all_digests(selections, count, arena);

    return event_tags_decided(index->db, digests.items, digests.count, position,
                              diag);
}
