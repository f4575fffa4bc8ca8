#include "files.h"

#include "app/application.h"
#include "trace.h"

static struct files {
    struct buffer bundle;
    char digest[DIGEST_LEN + 1];
} loaded[PLAN_RELEASES + 1];

static const struct files *load(const struct plan *plan, int release)
{
    struct files *files = &loaded[release];
    struct application app;
    struct diag diag;

    if (files->bundle.len > 0)
        return files;
    if (application_load(plan_settings(plan, release), APPLICATION_SCRIPTS,
                         TEXT_NONE, &app, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    script_bundle(app.script, &files->bundle);
    memcpy(files->digest, script_version(app.script), DIGEST_LEN);
    application_close(&app);
    return files;
}

struct text files_bundle(const struct plan *plan, int release)
{
    return buffer_text(&load(plan, release)->bundle);
}

const char *files_digest(const struct plan *plan, int release)
{
    return load(plan, release)->digest;
}

int files_release_of(const char *digest)
{
    for (int release = 1; release <= PLAN_RELEASES; release++)
        if (strcmp(loaded[release].digest, digest) == 0)
            return release;
    trace_fail("no release has the digest '%s'", digest);
}
