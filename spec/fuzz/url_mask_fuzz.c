/* Any bytes are safe to mask, and a password with any bytes stays hidden. */
#undef NDEBUG
#include "driver/db/url.h"

#include <assert.h>
#include <string.h>

#define SECRET "hunter2"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool reveals(const char *url)
{
    struct buffer masked = BUFFER_EMPTY;
    struct diag diag;
    bool found, whole;

    db_url_mask(url, &masked);
    found = strstr(masked.data, SECRET) != NULL;
    buffer_free(&masked);
    (void)diag_set(&diag, STATUS_CONFIG, "cannot use '%s'", url);
    /* A message cleans and truncates text, and white space ends its URLs. */
    whole = strpbrk(url, " \n") == NULL && strstr(diag.message, url) != NULL;
    db_url_mask_message(&diag);
    if (whole)
        found |= strstr(diag.message, SECRET) != NULL;
    db_url_conceal(url, "/@", &diag);
    return found;
}

static void assert_hidden(const char *before, const char *middle,
                          const char *after)
{
    struct buffer url = BUFFER_EMPTY;

    buffer_printf(&url, "%s" SECRET "%s" SECRET "%s", before, middle, after);
    assert(!reveals(url.data));
    buffer_free(&url);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buffer input = BUFFER_EMPTY;

    buffer_printf(&input, "%.*s", (int)size, (const char *)data);
    (void)reveals(input.data);
    /* After "@host?name=" or "&name=", the rest is a valid, ordinary option. */
    if (strchr(strchrnul(strchrnul(input.data, '@'), '?'), '=') == NULL)
        assert_hidden("postgresql://ann:", input.data, "@db:5432/shop?a=b");
    if (strchr(strchrnul(input.data, '&'), '=') == NULL)
        assert_hidden("mysql://db/shop?password=", input.data, "&user=ann");
    buffer_free(&input);
    return 0;
}
