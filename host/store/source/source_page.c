/*
 * Builds pages from a source's chunks.
 */
#include "store/source/source_parts.h"

#include "base/sizes.h"

/* How long a host waits for the few reads that it cannot do in the background,
 * such as the second read of a dead letter. */
#define HOST_PATIENCE_US (2 * CLOCK_SECOND)

/* Gaps further than this from the source's end are not checked again. */
#define HOLE_WINDOW INT64_C(1000000)

/* A range longer than this is counted by the source's database, if possible.
 * That count includes archived rows, which does not matter for a large lag. */
#define COUNT_EXACT INT64_C(50000)

struct cutting {
    struct source *source;
    const struct event_filter *filter;
    const struct event_range *range;
    struct event_page *page;
    size_t bytes;
    bool full;
    bool any_order; /* see struct source_request */
};

static bool is_listed(const struct text *list, size_t count, struct text text)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(list[i], text))
            return true;
    return count == 0;
}

bool source_filter_matches(const struct event_filter *f,
                           const struct message *m)
{
    bool in_partition = f->npartitions == 0;

    if (f->key.data != NULL && !text_equal(f->key, m->key))
        return false;
    if (message_is_unplaced(m))
        return text_equal(m->type, MESSAGE_UNKNOWN_TYPE) ||
               is_listed(f->types, f->ntypes, m->type);
    for (size_t i = 0; !in_partition && i < f->npartitions; i++)
        in_partition = f->partitions[i] == m->partition;
    return in_partition && is_listed(f->types, f->ntypes, m->type) &&
           is_listed(f->aggregates, f->naggregates, m->aggregate_type);
}

/* Returns false if `map` drops the row. */
static bool map_row(struct source *source, const struct source_row *stored,
                    struct message *message)
{
    const struct source_env *env = source->env;
    struct source_row row = *stored;
    struct diag error;
    bool keep = true;

    arena_reset(&source->scratch);
    if (env->map(env->arg, source->declared.text[SOURCE_NAME], &row,
                 &source->scratch, &keep, &error) != STATUS_OK) {
        row = *stored;
        row.error = arena_string(&source->scratch, text_of(error.message));
        keep = true;
    }
    if (keep)
        source_row_message(&source->declared, &row, env->partitions,
                           &source->scratch, message);
    return keep;
}

/* Advances the page over positions that have no row. */
static void pass_gap(struct cutting *c, const struct source_chunk *chunk,
                     int64_t last)
{
    struct event_page *page = c->page;

    if (last > page->through && chunk->shows_gaps &&
        last > c->source->report.state.mark.end - HOLE_WINDOW) {
        page->holes = arena_grow(&page->arena, page->holes, page->nholes,
                                 sizeof(*page->holes));
        page->holes[page->nholes++] = (struct event_hole){
            (page->through > 0 ? page->through : 0) + 1, last};
    }
    if (last > page->through)
        page->through = last;
}

static void take_entry(struct cutting *c, const struct source_chunk *chunk,
                       const struct source_entry *entry)
{
    const struct message *m = &entry->message;
    struct event_page *page = c->page;
    struct message mapped;
    bool wanted = entry->is_event;

    if (entry->row != NULL) {
        wanted = map_row(c->source, entry->row, &mapped);
        m = &mapped;
    }
    wanted = wanted && source_filter_matches(c->filter, m);
    c->bytes += wanted ? m->payload.len : 0;
    c->full = wanted && page->count > 0 && c->bytes > c->range->byte_limit;
    if (c->full)
        return;
    if (entry->message.position > 1)
        pass_gap(c, chunk, entry->message.position - 1);
    page->through = entry->message.position;
    if (wanted)
        event_page_add(page, m);
    c->full = page->count == c->range->limit;
}

static size_t first_after(const struct source_chunk *chunk, int64_t position)
{
    size_t low = 0, high = chunk->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (chunk->entries[middle].message.position <= position)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* Extends the page with a chunk that starts where the page ends. */
static void take_chunk(struct cutting *c, const struct source_chunk *chunk)
{
    const int64_t upto = chunk->through < c->range->upto ? chunk->through
                                                         : c->range->upto;

    for (size_t i = first_after(chunk, c->page->through);
         !c->full && i < chunk->count &&
         chunk->entries[i].message.position <= upto;
         i++)
        take_entry(c, chunk, &chunk->entries[i]);
    if (!c->full)
        pass_gap(c, chunk, upto);
    if (chunk->start > c->page->start)
        c->page->start = chunk->start;
}

static int64_t patience(const struct source *source)
{
    return source->wake != NULL ? HOST_PATIENCE_US : source_patience(source);
}

static enum status await(struct source *source, const struct source_job *job,
                         int64_t wait_us, struct diag *diag)
{
    struct diag error;

    if (job != NULL && source_feed_wait(source->feed, job, wait_us))
        return job->status == STATUS_OK
                   ? STATUS_OK
                   : source_fail(source, &job->error, diag);
    (void)diag_set(&error, STATUS_UNAVAILABLE, "its database does not answer");
    return source_fail(source, &error, diag);
}

/* Reads a chunk for this page only. */
static enum status read_alone(struct cutting *c, bool counting, int64_t wait_us,
                              struct diag *diag)
{
    const struct source_request request = {
        .range = {c->page->through, c->range->upto,
                  counting ? SIZE(SOURCE_COUNT_ROWS) : c->range->limit,
                  c->range->byte_limit},
        .types = c->filter->types,
        .ntypes = c->filter->ntypes,
        .key = c->filter->key,
        .counting = counting,
        .any_order = c->any_order,
    };
    struct source_job *job = source_cache_job(&request);
    enum status status;

    source_feed_submit(c->source->feed, job);
    status = await(c->source, job, wait_us, diag);
    if (status == STATUS_OK)
        take_chunk(c, &job->chunk);
    source_feed_drop(c->source->feed, job);
    return status;
}

/* Starts a background read after the finished chunks that follow the page, if
 * those chunks hold less than two pages. */
static void read_ahead(struct cutting *c)
{
    struct source *s = c->source;
    struct event_range next = {.after = c->page->through,
                               .upto = s->report.state.mark.mark};
    size_t rows = 0;

    for (int chunks = 0; chunks < 4 && next.after < next.upto &&
                         (chunks < 2 || rows < 2 * c->range->limit);
         chunks++) {
        const struct source_cached *entry = source_cache_fetch(&s->cache,
                                                               s->feed, &next);

        if (entry == NULL || !entry->done || entry->job->status != STATUS_OK)
            return;
        rows += entry->job->chunk.count -
                first_after(&entry->job->chunk, next.after);
        next.after = entry->job->chunk.through;
    }
}

static enum status read_cached(struct cutting *c, struct diag *diag)
{
    struct source *s = c->source;
    struct source_cached *entry;
    enum status status;

    source_cache_widen(&s->cache, s->feed, c->filter);
    entry = source_cache_fetch(&s->cache, s->feed, c->range);
    status = await(s, entry != NULL ? entry->job : NULL, patience(s), diag);
    entry = source_cache_find(&s->cache, s->feed, c->range->after);
    if (status != STATUS_OK && entry != NULL && entry->done)
        source_cache_remove(&s->cache, s->feed, entry);
    if (status != STATUS_OK)
        return status;
    while (entry != NULL && entry->done && entry->job->status == STATUS_OK) {
        entry->used_at = clock_monotonic();
        take_chunk(c, &entry->job->chunk);
        if (c->full || c->page->through >= c->range->upto)
            break;
        entry = source_cache_find(&s->cache, s->feed, c->page->through);
    }
    if (!s->borrows)
        read_ahead(c);
    return STATUS_OK;
}

static void page_reset(struct event_page *page, int64_t after)
{
    arena_reset(&page->arena);
    page->count = page->nholes = 0;
    page->holes = NULL;
    page->through = after;
    page->start = 0;
}

enum status source_page_read(void *self, const struct event_filter *filter,
                             const struct event_range *range,
                             struct event_page *page, struct diag *diag)
{
    struct cutting c = {self, filter, range, page, 0, false, false};
    enum status status;

    page_reset(page, range->after);
    if (range->upto <= range->after)
        return STATUS_OK;
    status = source_open(c.source, diag);
    if (status != STATUS_OK)
        return status;
    if (c.source->wake != NULL && filter->key.data == NULL)
        return read_cached(&c, diag);
    return read_alone(&c, false, patience(c.source), diag);
}

/* Sets *through to the end of the range if the database could count it. */
static enum status count_there(struct source *source,
                               const struct event_filter *filter,
                               const struct event_range *range, int64_t *count,
                               int64_t *through, struct diag *diag)
{
    struct source_job *job = source_cache_job(&(struct source_request){
        .range = *range,
        .types = filter->types,
        .ntypes = filter->ntypes,
        .counting = true,
        .totals = true,
    });
    enum status status;

    source_feed_submit(source->feed, job);
    status = await(source, job, source_patience(source), diag);
    if (status == STATUS_OK && job->chunk.through == range->upto) {
        *through = range->upto;
        *count = (size_t)job->chunk.total < range->limit
                     ? job->chunk.total
                     : (int64_t)range->limit;
    }
    source_feed_drop(source->feed, job);
    return status;
}

enum status source_page_count(void *self, const struct event_filter *filter,
                              const struct event_range *range, int64_t *count,
                              struct diag *diag)
{
    struct source *source = self;
    struct event_page page = {.through = range->after};
    struct event_range rest = {.upto = range->upto,
                               .byte_limit = SIZE(SOURCE_COUNT_BYTES)};
    enum status status = source_open(self, diag);

    *count = 0;
    if (status == STATUS_OK && range->upto - range->after > COUNT_EXACT &&
        range->limit > 1 && !source->declared.maps &&
        filter->npartitions + filter->naggregates == 0)
        status = count_there(source, filter, range, count, &page.through, diag);
    while (status == STATUS_OK && page.through < range->upto &&
           (size_t)*count < range->limit) {
        struct cutting c = {self, filter, &rest, &page, 0, false, false};

        rest.limit = range->limit - (size_t)*count;
        page_reset(&page, page.through);
        status = read_alone(&c, true, source_patience(c.source), diag);
        *count += (int64_t)page.count;
    }
    event_page_free(&page);
    return status;
}

enum status source_read_one(struct source *source,
                            const struct event_filter *filter, int64_t position,
                            struct arena *arena, struct message *message,
                            bool *found, struct diag *diag)
{
    const struct event_range range = {position - 1, position, 1, 1};
    struct event_page page = {.through = range.after};
    struct cutting c = {source, filter, &range, &page, 0, false, true};
    enum status status = source_open(source, diag);

    if (status == STATUS_OK)
        status = read_alone(&c, false, patience(source), diag);
    *found = page.count > 0;
    if (*found) {
        *message = page.messages[0];
        message_keep(arena, message);
    }
    event_page_free(&page);
    return status;
}

enum status source_find_doubt(struct source *source, enum source_doubt doubt,
                              int64_t *position, struct diag *diag)
{
    const int64_t noted = source->notes.doubts.at[doubt];
    struct source_job *job;
    enum status status;

    *position = 0;
    if (noted == 0 || source->feed == NULL)
        return STATUS_OK;
    job = source_cache_job(&(struct source_request){
        .range = {noted - 1, noted, 1, 1}, .rechecks = true});
    source_feed_submit(source->feed, job);
    status = await(source, job, HOST_PATIENCE_US, diag);
    if (status == STATUS_OK)
        *position = job->chunk.doubts.at[doubt];
    source_feed_drop(source->feed, job);
    return status;
}

bool source_is_ready(struct topic *topic, const struct event_filter *filter,
                     const struct event_range *range)
{
    struct source *s = source_of(topic);
    const struct source_cached *entry;

    if (s == NULL || s->wake == NULL || s->feed == NULL || s->borrows)
        return true;
    source_cache_widen(&s->cache, s->feed, filter);
    entry = source_cache_fetch(&s->cache, s->feed, range);
    s->awaited |= entry == NULL || !entry->done;
    return entry != NULL && entry->done;
}

void source_forget_rows(struct topic *topic)
{
    struct source *s = source_of(topic);

    if (s != NULL)
        source_cache_drop_chunks(&s->cache, s->feed);
}
