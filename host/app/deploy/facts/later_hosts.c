#include "app/deploy/facts/later_hosts.h"

#include "app/deploy/facts/predecessor.h"

enum status later_hosts_read(struct application *app,
                             const struct state_table *state,
                             const struct manifest *manifest,
                             const struct release *release,
                             struct later_hosts *later, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct digest digest;
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status status;

    *later = (struct later_hosts){.heard_at = 0};
    digest_begin(&digest);
    status = release_last_follower(app, release, &later->heard_at, diag);
    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        const struct consumer_name name = {declaration_consumer_type(d),
                                           d->name};
        struct predecessor former;

        status = predecessor_read(state, manifest, &name, &arena, &former,
                                  diag);
        digest_text(&digest, text_of(former.owner.version));
        if (status == STATUS_OK && owner_allows(&former.owner, d->version))
            later->await_levelling |= manifest_is_uneven(manifest, d->name);
        else if (status == STATUS_OK && former.release > release->number)
            status = runners_add(app, &name, &later->runners, diag);
    }
    digest_end(&digest, later->owners);
    if (later->runners.heartbeat > later->heard_at)
        later->heard_at = later->runners.heartbeat;
    arena_free(&arena);
    return status;
}
