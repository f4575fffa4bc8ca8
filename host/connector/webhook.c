#include "connector/webhook.h"

#include "base/clock.h"

#include <sodium.h>
#include <stdlib.h>

#define PREFIX      "whsec_"
#define KEY_MIN     16
#define KEY_MAX     256
#define TOLERANCE_S 300
#define BASE64      sodium_base64_VARIANT_ORIGINAL

/* Removes the next space-separated word from `rest`; empty at the end. */
static struct text next_word(struct text *rest)
{
    struct text word;

    for (; rest->len > 0 && rest->data[0] == ' '; rest->len--)
        rest->data++;
    word = (struct text){rest->data, 0};
    for (; rest->len > 0 && rest->data[0] != ' '; rest->len--, word.len++)
        rest->data++;
    return word;
}

static bool begin_hmac(struct text secret, crypto_auth_hmacsha256_state *state)
{
    size_t len = 0, skip = strlen(PREFIX);
    unsigned char key[KEY_MAX];
    bool good;

    if (secret.len < skip || memcmp(secret.data, PREFIX, skip) != 0)
        skip = 0;
    good = sodium_base642bin(key, sizeof(key), secret.data + skip,
                             secret.len - skip, "=", &len, NULL,
                             sodium_base64_VARIANT_ORIGINAL_NO_PADDING) == 0 &&
           len >= KEY_MIN;
    if (good)
        crypto_auth_hmacsha256_init(state, key, len);
    sodium_memzero(key, sizeof(key));
    return good;
}

enum status webhook_check_secret(const char *secret, struct diag *diag)
{
    struct text rest = text_of(secret), word = next_word(&rest);
    crypto_auth_hmacsha256_state state;

    do {
        if (!begin_hmac(word, &state))
            return diag_set(diag, STATUS_CONFIG,
                            "a webhook secret is \"" PREFIX "\" followed by %d "
                            "to %d bytes in base64; create them with "
                            "`openssl rand -base64 32`",
                            KEY_MIN, KEY_MAX);
    } while ((word = next_word(&rest)).len > 0);
    return STATUS_OK;
}

void webhook_sign(const char *secret, struct text id, struct text timestamp,
                  struct text body, struct buffer *out)
{
    const struct text parts[] = {id, {".", 1}, timestamp, {".", 1}, body};
    struct text rest = text_of(secret);
    crypto_auth_hmacsha256_state state;

    for (const char *space = ""; begin_hmac(next_word(&rest), &state);
         space = " ") {
        unsigned char mac[crypto_auth_hmacsha256_BYTES];
        char text[2 * sizeof(mac)];

        for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
            if (parts[i].len > 0)
                crypto_auth_hmacsha256_update(
                    &state, (const unsigned char *)parts[i].data, parts[i].len);
        crypto_auth_hmacsha256_final(&state, mac);
        sodium_bin2base64(text, sizeof(text), mac, sizeof(mac), BASE64);
        buffer_printf(out, "%sv1,%s", space, text);
    }
}

static bool is_recent(struct text timestamp, int64_t now_us)
{
    int64_t seconds = 0;

    for (size_t i = 0; i < timestamp.len; i++) {
        if (i > 12 || timestamp.data[i] < '0' || timestamp.data[i] > '9')
            return false;
        seconds = 10 * seconds + (timestamp.data[i] - '0');
    }
    return llabs(seconds - now_us / CLOCK_SECOND) <= TOLERANCE_S;
}

static bool lists(struct text signatures, struct text expected)
{
    for (struct text word; (word = next_word(&signatures)).len > 0;)
        if (word.len == expected.len &&
            sodium_memcmp(word.data, expected.data, word.len) == 0)
            return true;
    return false;
}

enum status webhook_verify(const char *secret,
                           const struct wire_message *request, int64_t now_us,
                           struct diag *diag)
{
    struct text id = wire_header(request, "webhook-id");
    struct text timestamp = wire_header(request, "webhook-timestamp");
    struct text signatures = wire_header(request, "webhook-signature");
    struct buffer expected = BUFFER_EMPTY;
    struct text rest, word;
    bool good = false;

    if (id.len == 0 || timestamp.len == 0 || signatures.len == 0)
        return diag_set(diag, STATUS_REFUSED,
                        "the headers webhook-id, webhook-timestamp and "
                        "webhook-signature are required");
    if (!is_recent(timestamp, now_us))
        return diag_set(diag, STATUS_REFUSED,
                        "webhook-timestamp must be within %d seconds of the "
                        "current Unix time",
                        TOLERANCE_S);
    webhook_sign(secret, id, timestamp, request->body, &expected);
    rest = buffer_text(&expected);
    while (!good && (word = next_word(&rest)).len > 0)
        good = lists(signatures, word);
    buffer_free(&expected);
    if (!good)
        return diag_set(diag, STATUS_REFUSED,
                        "webhook-signature does not match; check the secret");
    return STATUS_OK;
}
