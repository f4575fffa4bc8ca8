#include "app/deploy/facts/removed_steps.h"

#include "app/deploy/facts/progress.h"

bool removed_steps_are_suspended(const struct release *release,
                                 const struct predecessor *former,
                                 const struct declaration *d)
{
    for (size_t i = 0; i < d->nsources; i++)
        if (!progress_can_search(d->sources[i]))
            return false;
    return former->known && release_goes_back(release, former->release);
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
