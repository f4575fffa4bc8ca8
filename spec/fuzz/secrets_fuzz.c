/*
 * Masking under libFuzzer. The input is two secrets and a text, separated by
 * NUL bytes. No secret survives, wherever a stream splits the text.
 */
#include "base/secrets.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void append_masked(char **secrets, struct text text, struct buffer *out)
{
    struct buffer copy = BUFFER_EMPTY;

    buffer_append_text(out, secrets_mask(secrets, text, &copy));
    buffer_free(&copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct text rest = {(const char *)data, size};
    struct buffer out = BUFFER_EMPTY;
    char **secrets = NULL;
    size_t cut;

    for (int i = 0; i < 2 && rest.len > 0; i++) {
        size_t len = strnlen(rest.data, rest.len - 1);

        secrets_add(&secrets, (struct text){rest.data, len},
                    SECRETS_MIN_DECLARED);
        rest = (struct text){rest.data + len + 1, rest.len - len - 1};
    }
    cut = secrets_safe_prefix(secrets, (struct text){rest.data, rest.len / 2});
    append_masked(secrets, (struct text){rest.data, cut}, &out);
    append_masked(secrets, (struct text){rest.data + cut, rest.len - cut},
                  &out);
    for (char **at = secrets; at != NULL && *at != NULL; at++)
        if (strchr(*at, '*') == NULL &&
            memmem(out.data, out.len, *at, strlen(*at)) != NULL)
            abort();
    buffer_free(&out);
    secrets_free(secrets);
    return 0;
}
