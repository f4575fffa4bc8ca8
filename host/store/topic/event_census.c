#include "store/topic/event_census.h"

#include "base/memory.h"
#include "store/topic/topic_parts.h"

#include <assert.h>
#include <stdlib.h>

/* Announced positions this close together share a query that lists messages. */
#define NEAR 2000

/* A stretch of up to this many positions is never sampled. */
#define SHORT 20000

/* A sample is a run of SAMPLE_WIDTH positions. All stretches together get about
 * SAMPLES samples. */
#define SAMPLE_WIDTH 1000
#define SAMPLES      64
#define SAMPLES_MIN  4

struct kind {
    struct text type, aggregate_type;
};

/* Messages of one kind and partition with no announced position among them. */
struct group {
    size_t kind;
    int partition;
    int64_t count, first;
};

/* The positions (after, upto]. A stretch is read when a count first needs it.
 */
struct stretch {
    int64_t after, upto;
    bool listed; /* contains announced positions; one group per message */
    bool read, sampled;
    double weight; /* the messages that one counted message stands for */
    int64_t messages;
    struct group *groups;
    size_t ngroups;
};

struct event_census {
    struct topic *topic;
    struct db *db;
    struct arena arena;
    int64_t *bounds; /* the announced positions */
    size_t nbounds;
    struct stretch *stretches;
    size_t nstretches;
    struct kind *kinds;
    size_t nkinds;
    struct map kind_by_name;
    struct buffer name;
    struct stretch *filling;
    int64_t spare; /* remaining budget of messages for count_if_thin */
};

int64_t event_front_at(const struct event_front *front, int partition)
{
    return (size_t)partition < front->count ? front->positions[partition]
                                            : front->rest;
}

struct event_census *event_census_new(struct topic *topic, struct db *db)
{
    struct event_census *census = mem_alloc(sizeof(*census));

    census->topic = topic;
    census->db = db;
    census->spare = EVENT_CENSUS_EXACT;
    return census;
}

void event_census_free(struct event_census *census)
{
    if (census == NULL)
        return;
    buffer_free(&census->name);
    map_free(&census->kind_by_name);
    arena_free(&census->arena);
    mem_free(census);
}

/* --- stretches ------------------------------------------------------------ */

void event_census_expect(struct event_census *c,
                         const struct event_front *front)
{
    assert(c->nstretches == 0);
    for (size_t p = 0; p <= front->count; p++) {
        c->bounds = arena_grow(&c->arena, c->bounds, c->nbounds,
                               sizeof(*c->bounds));
        c->bounds[c->nbounds++] = event_front_at(front, (int)p);
    }
}

static int by_position(const void *a, const void *b)
{
    int64_t one = *(const int64_t *)a, other = *(const int64_t *)b;

    return (one > other) - (one < other);
}

static void cut_stretches(struct event_census *c)
{
    struct stretch *last = NULL;

    qsort(c->bounds, c->nbounds, sizeof(*c->bounds), by_position);
    for (size_t i = 1; i < c->nbounds; i++) {
        int64_t after = c->bounds[i - 1], upto = c->bounds[i];
        bool near = upto - after <= NEAR;

        if (upto == after)
            continue;
        if (!near || last == NULL || !last->listed) {
            c->stretches = arena_grow(&c->arena, c->stretches, c->nstretches,
                                      sizeof(*c->stretches));
            last = &c->stretches[c->nstretches++];
            *last = (struct stretch){
                .after = after, .listed = near, .weight = 1};
        }
        last->upto = upto;
    }
}

/* --- reading -------------------------------------------------------------- */

static size_t kind_of(struct event_census *c, struct db_rows *row)
{
    struct text type = db_get_text(row, 0), name;
    int64_t known;
    bool added;

    buffer_clear(&c->name);
    buffer_append_text(&c->name, type);
    buffer_append_char(&c->name, '\0');
    buffer_append_text(&c->name, db_get_text(row, 1));
    known = map_get(&c->kind_by_name, buffer_text(&c->name));
    if (known != MAP_ABSENT)
        return (size_t)known;
    name = arena_copy(&c->arena, buffer_text(&c->name));
    (void)map_put(&c->kind_by_name, name, (int64_t)c->nkinds, &added);
    c->kinds = arena_grow(&c->arena, c->kinds, c->nkinds, sizeof(*c->kinds));
    c->kinds[c->nkinds] = (struct kind){
        .type = {name.data, type.len},
        .aggregate_type = {name.data + type.len + 1, name.len - type.len - 1},
    };
    return c->nkinds++;
}

static enum status take_group(void *arg, struct db_rows *row, struct diag *diag)
{
    struct event_census *c = arg;
    struct stretch *s = c->filling;

    (void)diag;
    s->groups = arena_grow(&c->arena, s->groups, s->ngroups,
                           sizeof(*s->groups));
    s->groups[s->ngroups] = (struct group){
        .kind = kind_of(c, row),
        .partition = (int)db_get_int64(row, 2),
        .count = db_get_int64(row, 3),
        .first = db_get_int64(row, 4),
    };
    s->messages += s->groups[s->ngroups++].count;
    return STATUS_OK;
}

/* Adds up to `limit` messages of each table in (after, upto] to the stretch. */
static enum status read_range(struct event_census *c, struct stretch *s,
                              int64_t after, int64_t upto, int64_t limit,
                              struct diag *diag)
{
    const struct topic *topic = c->topic;
    const struct db_value params[] = {db_integer(after), db_integer(upto),
                                      db_integer(limit),
                                      db_string(topic->label)};
    enum status status = STATUS_OK;

    c->filling = s;
    for (size_t t = 0; status == STATUS_OK && t < topic->ntables; t++)
        status = db_rows_each(c->db,
                              DB_BIND_N(s->listed
                                            ? &topic->tables[t].census_rows
                                            : &topic->tables[t].census,
                                        params, topic->kind->shared ? 4 : 3),
                              take_group, c, diag);
    return status;
}

static enum status sample(struct event_census *c, struct stretch *s,
                          struct diag *diag)
{
    int64_t span = c->bounds[c->nbounds - 1] - c->bounds[0];
    int64_t length = s->upto - s->after;
    int64_t runs = SAMPLES_MIN + length / (span / SAMPLES);
    int64_t stride = length / runs;
    enum status status = STATUS_OK;

    s->sampled = true;
    s->weight = (double)length / (double)(runs * SAMPLE_WIDTH);
    for (int64_t i = 0; status == STATUS_OK && i < runs; i++) {
        int64_t after = s->after + i * stride + (stride - SAMPLE_WIDTH) / 2;

        status = read_range(c, s, after, after + SAMPLE_WIDTH, SAMPLE_WIDTH,
                            diag);
    }
    return status;
}

/* Samples say little about a stretch whose positions are mostly unused, for
 * example after compaction. Such a stretch is counted if it is small enough. */
static enum status count_if_thin(struct event_census *c, struct stretch *s,
                                 struct diag *diag)
{
    struct stretch exact = {.after = s->after, .upto = s->upto, .weight = 1};
    double estimate = (double)s->messages * s->weight;
    enum status status;

    if (estimate >= (double)c->spare ||
        estimate > (double)(s->upto - s->after) / 2)
        return STATUS_OK;
    status = read_range(c, &exact, s->after, s->upto, c->spare, diag);
    c->spare -= exact.messages;
    if (c->spare > 0)
        *s = exact;
    return status;
}

static enum status read_stretch(struct event_census *c, struct stretch *s,
                                struct diag *diag)
{
    int64_t length = s->upto - s->after;
    enum status status;

    if (s->listed || length <= SHORT ||
        c->bounds[c->nbounds - 1] - s->after <= EVENT_CENSUS_EXACT) {
        status = read_range(c, s, s->after, s->upto, length, diag);
    } else {
        status = sample(c, s, diag);
        if (status == STATUS_OK)
            status = count_if_thin(c, s, diag);
    }
    c->filling = NULL;
    s->read = status == STATUS_OK;
    return status;
}

/* --- counting ------------------------------------------------------------- */

static bool holds(const struct text *list, size_t count, struct text item)
{
    bool found = count == 0;

    for (size_t i = 0; i < count && !found; i++)
        found = text_equal(list[i], item);
    return found;
}

static bool overlaps(const struct stretch *s, const struct event_front *from,
                     const struct event_front *to)
{
    size_t count = from->count > to->count ? from->count : to->count;

    for (int p = 0; p == 0 || (size_t)p < count; p++)
        if (event_front_at(from, p) < s->upto &&
            event_front_at(to, p) > s->after &&
            event_front_at(from, p) < event_front_at(to, p))
            return true;
    return false;
}

static void add_stretch(const struct event_census *c, const struct stretch *s,
                        const struct event_filter *filter,
                        const struct event_front *from,
                        const struct event_front *to, struct event_tally *tally)
{
    bool *wanted = mem_alloc((c->nkinds + 1) * sizeof(*wanted));
    int64_t count = 0;

    for (size_t k = 0; k < c->nkinds; k++)
        wanted[k] = holds(filter->types, filter->ntypes, c->kinds[k].type) &&
                    holds(filter->aggregates, filter->naggregates,
                          c->kinds[k].aggregate_type);
    for (size_t i = 0; i < s->ngroups; i++) {
        const struct group *g = &s->groups[i];

        if (!wanted[g->kind] ||
            g->first <= event_front_at(from, g->partition) ||
            g->first > event_front_at(to, g->partition))
            continue;
        count += g->count;
        if (tally->first == 0 || g->first < tally->first)
            tally->first = g->first;
    }
    mem_free(wanted);
    tally->count += (int64_t)((double)count * s->weight);
    tally->estimated = tally->estimated || s->sampled;
    tally->sampled += s->sampled ? count : 0;
}

/* Counts a range of an external topic, and finds its first message. */
static enum status add_range(struct event_census *c,
                             const struct event_filter *filter, int64_t after,
                             int64_t upto, struct event_tally *tally,
                             struct diag *diag)
{
    const struct event_range range = {after, upto, 1, 1};
    struct event_page page = {.count = 0};
    int64_t count = 0;
    enum status status = STATUS_OK;

    if (after < upto && tally->count < EVENT_CENSUS_EXACT)
        status = event_page_count(c->topic, c->db, filter, after, upto,
                                  EVENT_CENSUS_EXACT - tally->count, &count,
                                  diag);
    tally->count += count;
    if (status == STATUS_OK && count > 0)
        status = event_page_read(c->topic, c->db, filter, &range, &page, diag);
    if (status == STATUS_OK && page.count > 0 &&
        (tally->first == 0 || page.messages[0].position < tally->first))
        tally->first = page.messages[0].position;
    event_page_free(&page);
    return status;
}

static bool same_range(const struct event_front *from,
                       const struct event_front *to, int one, int other)
{
    return event_front_at(from, one) == event_front_at(from, other) &&
           event_front_at(to, one) == event_front_at(to, other);
}

/* An external topic has no census statement, so each group of partitions with
 * equal positions is counted separately. */
static enum status count_external(struct event_census *c,
                                  struct event_filter filter,
                                  const struct event_front *from,
                                  const struct event_front *to,
                                  struct event_tally *tally, struct diag *diag)
{
    const int count = from->count > 0 ? (int)from->count : 1;
    int64_t *group = arena_alloc(&c->arena, (size_t)count * sizeof(*group));
    enum status status = STATUS_OK;

    filter.partitions = group;
    for (int p = 0; status == STATUS_OK && p < count; p++) {
        filter.npartitions = 0;
        for (int q = 0; q < count; q++)
            if (same_range(from, to, p, q))
                group[filter.npartitions++] = q;
        if (filter.npartitions == (size_t)count)
            filter.npartitions = 0;
        if (group[0] == p)
            status = add_range(c, &filter, event_front_at(from, p),
                               event_front_at(to, p), tally, diag);
    }
    return status;
}

enum status event_census_count(struct event_census *c,
                               const struct event_filter *filter,
                               const struct event_front *from,
                               const struct event_front *to,
                               struct event_tally *tally, struct diag *diag)
{
    assert(c->nbounds > 0);
    *tally = (struct event_tally){.count = 0};
    if (c->topic->external != NULL)
        return count_external(c, *filter, from, to, tally, diag);
    if (c->nstretches == 0)
        cut_stretches(c);
    for (size_t i = 0; i < c->nstretches; i++) {
        struct stretch *s = &c->stretches[i];
        enum status status;

        if (!overlaps(s, from, to))
            continue;
        status = s->read ? STATUS_OK : read_stretch(c, s, diag);
        if (status != STATUS_OK)
            return status;
        add_stretch(c, s, filter, from, to, tally);
    }
    return STATUS_OK;
}
