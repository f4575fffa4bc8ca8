#include "app/release_load.h"

#include <string.h>

#include "app/config/config_change.h"
#include "app/feature.h"
#include "app/table_sources.h"

#define SIGNATURE_LEN (2 * crypto_auth_hmacsha256_BYTES)

enum trust { TRUST_FULL, TRUST_UNSIGNED, TRUST_NOT_HAD };

struct releases releases_of(const struct application *app)
{
    return (struct releases){app->db, app->settings->application};
}

static bool has_key(const struct settings *settings)
{
    return settings->deploy_key[0] != '\0';
}

static void sign(const struct settings *settings, const char *digest,
                 struct text bundle, char out[SIGNATURE_LEN + 1])
{
    const char *const names[] = {"release", settings->application, digest};
    unsigned char code[crypto_auth_hmacsha256_BYTES];
    crypto_auth_hmacsha256_state state;

    crypto_auth_hmacsha256_init(&state, (const void *)settings->deploy_key,
                                strlen(settings->deploy_key));
    for (size_t i = 0; i < sizeof(names) / sizeof(*names); i++)
        crypto_auth_hmacsha256_update(&state, (const void *)names[i],
                                      strlen(names[i]) + 1);
    crypto_auth_hmacsha256_update(&state, (const void *)bundle.data,
                                  bundle.len);
    crypto_auth_hmacsha256_final(&state, code);
    sodium_bin2hex(out, SIGNATURE_LEN + 1, code, sizeof(code));
}

static bool is_signed(const struct settings *settings, const char *digest,
                      const struct release_text *text)
{
    char expected[SIGNATURE_LEN + 1];

    sign(settings, digest, buffer_text(&text->bundle), expected);
    return text->signature.len == SIGNATURE_LEN &&
           sodium_memcmp(expected, text->signature.data, SIGNATURE_LEN) == 0;
}

enum status release_text_of(const struct application *app,
                            const struct script *script,
                            struct release_text *text, struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct release_text stored = {.bundle = BUFFER_EMPTY};
    char signature[SIGNATURE_LEN + 1];
    enum status status;

    script_bundle(script, &text->bundle);
    if (has_key(app->settings)) {
        sign(app->settings, script_version(script), buffer_text(&text->bundle),
             signature);
        buffer_append_string(&text->signature, signature);
        return STATUS_OK;
    }
    status = release_read_text(&all, script_version(script), &stored, diag);
    if (stored.signature.len > 0 &&
        text_equal(buffer_text(&stored.bundle), buffer_text(&text->bundle)))
        buffer_append_text(&text->signature, buffer_text(&stored.signature));
    release_text_free(&stored);
    return status;
}

enum status release_lacks_signature(const struct application *app,
                                    const char *digest, bool *lacks,
                                    struct diag *diag)
{
    const struct releases all = releases_of(app);
    struct release_text text = {.bundle = BUFFER_EMPTY};
    enum status status = STATUS_OK;

    *lacks = has_key(app->settings);
    if (*lacks)
        status = release_read_text(&all, digest, &text, diag);
    *lacks = *lacks && !is_signed(app->settings, digest, &text);
    release_text_free(&text);
    return status;
}

static bool has_any(char *const *list)
{
    return list != NULL && list[0] != NULL;
}

static enum status read_text(const struct application *app, const char *digest,
                             const char *had, struct release_text *text,
                             enum trust *trust, struct diag *diag)
{
    const struct settings *settings = app->settings;
    const struct releases all = releases_of(app);
    enum status status;

    *trust = TRUST_FULL;
    if (app->script != NULL &&
        strcmp(script_version(app->script), digest) == 0) {
        script_bundle(app->script, &text->bundle);
        return STATUS_OK;
    }
    status = release_read_text(&all, digest, text, diag);
    if (status == STATUS_OK && text->bundle.len == 0)
        return diag_set(diag, STATUS_REFUSED, "its text is no longer stored");
    /* Loading compares the text with the digest. */
    if (had != NULL && strstr(had, digest) != NULL)
        return status;
    if (has_key(settings))
        *trust = is_signed(settings, digest, text) ? TRUST_FULL
                                                   : TRUST_UNSIGNED;
    else if (has_any(settings->grants) || has_any(settings->inputs.modules))
        *trust = TRUST_NOT_HAD;
    return status;
}

static enum status refuse(enum trust trust, const struct release_text *text,
                          struct diag *diag)
{
    if (trust == TRUST_NOT_HAD)
        return diag_set(diag, STATUS_REFUSED,
                        "with `grants` or `modules`, a stored release runs "
                        "only if it is signed; set deploy.key everywhere, or "
                        "give each host the release's files");
    return diag_set(diag, STATUS_REFUSED,
                    "it is %s; run `moontide deploy` with its files and the "
                    "same deploy.key",
                    text->signature.len == 0
                        ? "not signed, although deploy.key is set"
                        : "signed with another deploy.key, or was altered");
}

static void confine(struct script_options *options, enum trust trust)
{
    options->inputs.stands_in = true;
    if (trust == TRUST_FULL)
        return;
    options->grants = NULL;
    options->inputs.modules = NULL;
    options->jit = false;
    /* An error message could carry a secret into the database. */
    if (trust == TRUST_UNSIGNED)
        options->inputs.config = options->inputs.spelled = NULL;
}

static enum status load(struct application *app, const char *digest,
                        const char *had, bool compares, struct script **script,
                        struct diag *diag)
{
    struct release_text text = {.bundle = BUFFER_EMPTY};
    enum trust trust;
    enum status status = read_text(app, digest, had, &text, &trust, diag);
    struct script_options options = application_script_options(
        app, buffer_text(&text.bundle));

    options.version = digest;
    if (compares)
        confine(&options, trust);
    else if (status == STATUS_OK && trust != TRUST_FULL)
        status = refuse(trust, &text, diag);
    if (status == STATUS_OK)
        status = application_script_open(app, &options, script, diag);
    release_text_free(&text);
    return status;
}

enum status release_load_scripts(struct application *app, const char *digest,
                                 const char *had, struct script **script,
                                 struct diag *diag)
{
    return load(app, digest, had, false, script, diag);
}

enum status release_load_previous(struct application *app, const char *digest,
                                  const char *had, struct script **script,
                                  struct diag *diag)
{
    return load(app, digest, had, true, script, diag);
}

/* Closes the script unless the host has its brokers, secrets and databases. */
static enum status check_host(struct application *app, struct script **script,
                              struct diag *diag)
{
    enum status status;

    if (app->settings->isolated) /* `dev` replaces them */
        return STATUS_OK;
    status = feature_run(FEATURE_CHECK_SETTINGS, app, *script, diag);
    if (status == STATUS_OK)
        status = table_sources_check_named(app, *script, diag);
    if (status != STATUS_OK) {
        script_close(*script);
        *script = NULL;
    }
    return status;
}

enum status release_load(struct application *app, const char *digest,
                         const char *had, struct script **script,
                         struct diag *diag)
{
    const enum status status = load(app, digest, had, false, script, diag);

    return status == STATUS_OK ? check_host(app, script, diag) : status;
}

enum status release_load_own(struct application *app, struct text bundle,
                             struct script **script, struct diag *diag)
{
    const enum status status = application_script(app, bundle, script, diag);

    return status == STATUS_OK ? check_host(app, script, diag) : status;
}

enum status release_load_files(struct application *app, struct script **script,
                               struct diag *diag)
{
    struct script_options options = application_script_options(app, TEXT_NONE);
    struct settings now;
    bool edited;
    enum status status = config_change_load(app->settings, &now, &edited, diag);

    if (status != STATUS_OK)
        return status;
    if (edited) {
        options.inputs.strict = now.inputs.strict;
        options.inputs.released = now.inputs.spelled;
        options.inputs.rereads = true;
    }
    status = application_script_open(app, &options, script, diag);
    if (edited)
        settings_free(&now);
    return status;
}
