#include "feature/erasure/models/erasure_history.h"

#include "base/digest.h"
#include "feature/erasure/models/erasure_states.h"

/* The records of a key that have the same state. */
struct erasure_twin {
    int64_t next;
    /* set for the first of them */
    size_t records;
    size_t steps;       /* of the original fold that have this state */
    struct text erased; /* the result of the first step */
    bool varies;        /* another step has a different result */
};

static struct text digest_of(struct text key, struct text state,
                             char out[DIGEST_LEN + 1])
{
    struct digest digest;

    digest_begin(&digest);
    digest_text(&digest, key);
    digest_text(&digest, state);
    digest_end(&digest, out);
    return (struct text){out, DIGEST_LEN};
}

void erasure_history_init(struct erasure_history *history,
                          struct erasure_fold *fold)
{
    const struct erasure_topic *records = &fold->records;
    struct arena *arena = &fold->work->arena;
    struct erasure_twin *twins = arena_alloc_zero(
        arena, records->count * sizeof(*twins) + 1);

    *history = (struct erasure_history){.fold = fold, .twins = twins};
    fold->others = arena_alloc_zero(arena, records->count + 1);
    for (size_t i = records->count; i-- > 0;) {
        const struct message *m = &records->changes[i].before;
        struct text name = digest_of(m->key, m->payload,
                                     arena_alloc(arena, DIGEST_LEN + 1));
        bool added;
        int64_t later = map_put(&history->states, name, (int64_t)i, &added);

        twins[i].next = added ? MAP_ABSENT : later;
        twins[i].records = added ? 1 : twins[later].records + 1;
        map_set(&history->states, name, (int64_t)i);
    }
}

/* Gives the result to the first unpaired record with the state. A later one may
 * be another person's. */
static bool pair(struct erasure_history *history, struct text key,
                 struct text state, struct text result,
                 const struct message *others)
{
    struct erasure_fold *fold = history->fold;
    struct erasure_change *records = fold->records.changes;
    char name[DIGEST_LEN + 1];
    int64_t at = map_get(&history->states, digest_of(key, state, name));
    struct erasure_twin *first;

    if (at == MAP_ABSENT)
        return false;
    first = &history->twins[at];
    if (first->steps++ == 0)
        first->erased = arena_copy(&fold->work->arena, result);
    first->varies |= !text_equal(first->erased, result);
    while (at != MAP_ABSENT && !records[at].guessed)
        at = history->twins[at].next;
    if (at == MAP_ABSENT)
        return false;
    records[at].after.payload = first->varies
                                    ? arena_copy(&fold->work->arena, result)
                                    : first->erased;
    records[at].guessed = false;
    /* A batch or a compaction may have dropped the record of the message. */
    fold->others[at] = others != NULL && text_equal(records[at].before.metadata,
                                                    others->metadata);
    return true;
}

void erasure_history_pair(struct erasure_history *history, struct text key,
                          struct text original, struct text erased,
                          const struct message *others)
{
    const struct text result = erased.len > 0 ? erased : TEXT_LITERAL("{}");

    if (!pair(history, key, original, result, others) &&
        !text_equal(original, erased))
        (void)pair(history, key, erased, result, others);
}

bool erasure_history_finish(struct erasure_history *history)
{
    const struct erasure_topic *records = &history->fold->records;
    bool certain = true;

    for (size_t i = 0; i < records->count; i++) {
        const struct erasure_twin *first = &history->twins[i];
        /* The order tells equal states apart only if none is missing. */
        const bool ordered = first->steps == first->records;

        for (int64_t at = (int64_t)i;
             first->steps > 0 && !ordered && at != MAP_ABSENT;
             at = history->twins[at].next) {
            struct erasure_change *record = &records->changes[at];

            record->guessed = first->varies;
            record->after.payload = first->varies ? record->before.payload
                                                  : first->erased;
        }
        certain &= !records->changes[i].guessed;
    }
    return certain;
}

void erasure_history_merge(struct erasure_history *history,
                           struct erasure_merge *merges)
{
    struct erasure_fold *fold = history->fold;
    bool *met = arena_alloc_zero(&fold->work->arena, fold->count);

    for (size_t i = fold->records.count; i-- > 0;) {
        struct erasure_change *record = &fold->records.changes[i];
        const int64_t at = map_get(&fold->keys, record->before.key);
        struct erasure_model *model = &fold->models[at];
        struct erasure_merged merged = {.state = record->after.payload};

        /* Readers retract the last record of a key, so it must match the row.
         */
        if (!met[at] && text_equal(record->before.payload, model->stored))
            merged.state = model->last;
        else if (record->guessed)
            merged = erasure_merge_state(&merges[at], merged.state, true);
        record->after.payload = merged.state.data != NULL ? merged.state
                                                          : model->last;
        if (merged.unsure && !model->foreign && !model->unsure_states)
            erasure_states_keep(fold->work, &record->before.id, false);
        model->unsure_states |= merged.unsure;
        met[at] = true;
    }
}

void erasure_history_free(struct erasure_history *history)
{
    map_free(&history->states);
}
