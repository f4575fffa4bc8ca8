#include "front/http/follow.h"

#include "app/release_load.h"
#include "app/tagging.h"
#include "base/backoff.h"

#include <string.h>

#define RETRY_US CLOCK_SECOND

static bool is_release(const struct script *script, const char *digest)
{
    return script != NULL && strcmp(script_version(script), digest) == 0;
}

void admin_follow_doubt(struct admin_follower *follower)
{
    follower->all->doubts++;
}

bool admin_follow_is_due(struct admin_follower *f,
                         const struct application *app)
{
    const unsigned doubts = f->all->doubts;

    if (f->generation != f->all->host->generation) {
        f->generation = admin_shared_read(f->all->host, &f->host);
        f->sure &= is_release(app->script, f->host.digest);
    }
    f->sure &= f->doubts == doubts &&
               (app->script != NULL || clock_monotonic() < f->retry_at);
    f->doubts = doubts;
    return !f->sure;
}

/* The host's own files need no signature, and no stored text. */
static bool load_files(struct application *app, const char *digest,
                       struct script **script)
{
    struct diag ignored; /* the error of the stored release is reported */

    if (release_load_files(app, script, &ignored) != STATUS_OK)
        return false;
    if (is_release(*script, digest))
        return true;
    script_close(*script);
    *script = NULL;
    return false;
}

/* Without a connection, *script stays NULL unless the text is kept. */
static enum status load(struct admin_follower *f, struct application *app,
                        const char *digest, struct script **script,
                        struct diag *diag)
{
    struct buffer bundle = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    *script = NULL;
    if (is_release(f->offered, digest)) {
        *script = f->offered;
        f->offered = NULL;
    } else if (admin_texts_get(&f->all->texts, digest, &bundle)) {
        status = application_script(app, buffer_text(&bundle), script, diag);
    } else if (app->db != NULL) {
        status = release_load(app, digest, f->host.had, script, diag);
        if (status != STATUS_OK && !backoff_helps(status) &&
            strstr(f->host.had, digest) != NULL &&
            load_files(app, digest, script))
            status = STATUS_OK;
        if (status == STATUS_OK)
            admin_texts_put(&f->all->texts, *script, f->host.digest);
    }
    buffer_free(&bundle);
    return status;
}

static void enter(struct admin_follower *f, struct application *app,
                  struct script *script)
{
    if (app->script != NULL) /* the offer has ended */
        admin_follow_free(f);
    script_close(app->script);
    app->script = script;
    if (script == NULL)
        return;
    f->unloaded = (struct diag){.status = STATUS_OK};
    script_watch(script, f->slot);
    if (app->store != NULL && tagging_is_used(script))
        event_tags_expect(app->store);
}

enum status admin_follow(struct admin_follower *f, struct application *app,
                         struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct release_head head;
    struct script *script = NULL;
    enum status status = release_read_head(&all, &head, diag);

    if (status != STATUS_OK)
        return status;
    if (!is_release(app->script, head.current.digest)) {
        status = head.current.number > 0
                     ? load(f, app, head.current.digest, &script, diag)
                     : diag_set(diag, STATUS_REFUSED,
                                "the database has no release");
        if (backoff_helps(status))
            return status;
        if (status != STATUS_OK)
            f->unloaded = *diag;
        f->retry_at = clock_monotonic() + RETRY_US;
        enter(f, app, script);
    }
    f->sure = true;
    return STATUS_OK;
}

bool admin_follow_host(struct admin_follower *f, struct application *app)
{
    struct script *script;
    struct diag ignored;

    if (is_release(app->script, f->host.digest))
        return true;
    if (load(f, app, f->host.digest, &script, &ignored) != STATUS_OK ||
        script == NULL)
        return false;
    enter(f, app, script);
    f->sure = false;
    return true;
}

void admin_follow_preload(struct admin_follower *f, struct application *app,
                          const char *digest)
{
    struct script *script;
    struct diag ignored; /* the workers object */

    (void)admin_follow_is_due(f, app); /* for `had` */
    if (is_release(app->script, digest) ||
        load(f, app, digest, &script, &ignored) != STATUS_OK)
        return;
    admin_follow_free(f);
    f->offered = script;
}

void admin_follow_free(struct admin_follower *follower)
{
    script_close(follower->offered);
    follower->offered = NULL;
}
