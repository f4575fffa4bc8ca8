#include "app/deploy/facts/removed_steps.h"

#include "app/deploy/facts/formats.h"
#include "app/deploy/facts/progress.h"

static bool restores_step(const struct manifest *stored,
                          const struct declaration *d)
{
    struct arena arena = ARENA_EMPTY;
    size_t count;
    const struct text *pairs = manifest_list_read(
        manifest_get(stored, d->name, MANIFEST_REPLIES), &arena, &count);
    const struct formats steps = formats_read(stored, d->name, FORMATS_STEPS,
                                              &arena);
    bool restores = false;

    for (size_t i = 0; !restores && i < d->nsteps; i++) {
        const struct saga_step_rule *r = &d->steps[i];

        restores = r->forward.nsucceeds + r->back.nsucceeds > 0;
        for (size_t k = 0; k < count; k += 2)
            restores &= !text_equal(pairs[k], r->name);
        restores |= (r->forward.listener.data != NULL ||
                     r->back.listener.data != NULL) &&
                    formats_get(&steps, r->name) == NULL;
    }
    arena_free(&arena);
    return restores;
}

bool removed_steps_are_suspended(const struct release *release,
                                 const struct manifest *stored,
                                 const struct predecessor *former,
                                 const struct declaration *d)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (!progress_can_search(d->sources[i]))
            return false;
    return former->known && release_goes_back(release, former->release) &&
           !restores_step(stored, d);
}

struct saga_declared removed_steps_of(const struct application *app,
                                      const struct declaration *d,
                                      bool suspends)
{
    return (struct saga_declared){.db = app->db,
                                  .names = &app->settings->names,
                                  .declaration = d,
                                  .suspends = suspends};
}
