#include "app/key_progress.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "engine/step/narrow.h"
#include "model/handler_unit.h"

struct walk {
    const int64_t *positions;
    bool *pending; /* by partition: it has a message to apply */
    int partitions;
    int64_t position; /* of the current message */
};

static void take_key(void *arg, struct text key)
{
    const struct walk *walk = arg;
    const int p = hash_partition(key, walk->partitions);

    walk->pending[p] |= walk->positions[p] < walk->position;
}

static void pass(const struct walk *walk, int64_t *positions, int64_t through)
{
    for (int p = 0; p < walk->partitions; p++)
        if (!walk->pending[p] && positions[p] < through)
            positions[p] = through;
}

static void walk_page(struct application *app, const struct declaration *d,
                      struct event_page *page, int64_t *positions)
{
    const struct handler handler = script_handler(app->script);
    struct walk walk = {.positions = positions,
                        .partitions = app->settings->partitions};
    struct failure failure;

    walk.pending = arena_alloc_zero(&page->arena,
                                    (size_t)walk.partitions * sizeof(bool));
    for (size_t i = 0; i < page->count; i++) {
        walk.position = page->messages[i].position;
        pass(&walk, positions, walk.position - 1);
        if (handler_unit_keys(&handler, d, &page->messages[i], 1, take_key,
                              &walk, &failure) != STATUS_OK)
            return;
    }
    pass(&walk, positions, page->through);
}

enum status key_progress_raise(struct application *app,
                               const struct declaration *d, int64_t *positions,
                               struct diag *diag)
{
    const struct event_filter filter = declaration_filter(d);
    struct event_range range = {.after = INT64_MAX,
                                .limit = SIZE(NARROW_KEYED_POSITIONS),
                                .byte_limit = SIZE(KEY_PROGRESS_PAGE_BYTES)};
    struct event_page page = {.fits = range.limit};
    enum status status;

    for (int p = 0; p < app->settings->partitions; p++) {
        if (positions[p] < range.after)
            range.after = positions[p];
        if (positions[p] > range.upto)
            range.upto = positions[p];
    }
    if (!d->stable_key || d->nassociations > 0 || range.after <= 0 ||
        range.after == range.upto ||
        range.upto - range.after > SIZE(NARROW_KEYED_POSITIONS))
        return STATUS_OK;
    status = event_page_read(topics_find(&app->topics, d->source), app->db,
                             &filter, &range, &page, diag);
    if (status == STATUS_OK && page.start <= range.after)
        walk_page(app, d, &page, positions);
    event_page_free(&page);
    return status;
}
