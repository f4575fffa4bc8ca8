#include "engine/core/sources.h"

void sources_set(struct consumer *c, const char *const *names, size_t count)
{
    c->sources.names = names;
    c->sources.count = count;
}

void sources_link(struct consumer *first, struct consumer *c,
                  const struct high_water_mark *mark)
{
    struct consumer *last = first;

    c->sources.first = c->sources.next = NULL;
    c->sources.mark = mark;
    c->leases.mirror = NULL;
    if (c == first)
        return;
    while (last->sources.next != NULL)
        last = last->sources.next;
    last->sources.next = c;
    last->leases.mirror = &c->leases;
    c->sources.first = first;
}

static void add_replay(struct sources_replay *sum,
                       const struct checkpoints *stored, int64_t through)
{
    int64_t lowest = through;

    for (int p = 0; p < stored->partitions; p++)
        if (stored->position[p] < lowest)
            lowest = stored->position[p];
    sum->done += lowest > 0 ? lowest : 0;
    sum->through = through + (sum->through > 0 ? sum->through : 0);
}

enum status sources_read_replay(const struct consumer *c,
                                struct sources_replay *replay,
                                struct diag *diag)
{
    struct checkpoints stored;
    enum status status = STATUS_OK;

    *replay = (struct sources_replay){.through = CHECKPOINT_NONE};
    checkpoints_init(&stored, c->checkpoints.stored.partitions);
    for (size_t i = 0; status == STATUS_OK && i < c->sources.count; i++) {
        struct checkpoint_lock lock = {.epoch = 0};

        status = checkpoint_read(c->env->db, c->row.id, c->sources.names[i],
                                 &stored, &lock, diag);
        replay->incomplete |= lock.incomplete;
        if (lock.replay_through != CHECKPOINT_NONE)
            add_replay(replay, &stored, lock.replay_through);
    }
    checkpoints_free(&stored);
    return status;
}
