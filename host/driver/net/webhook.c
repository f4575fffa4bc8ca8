#include "driver/net/webhook.h"

#include "base/clock.h"

#include <sodium.h>
#include <stdio.h>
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

enum webhook_scheme webhook_scheme(const char *name)
{
    static const char *const names[] = {"standard", "svix", "github", "stripe",
                                        "shopify"};
    enum webhook_scheme scheme = WEBHOOK_SHOPIFY;

    while (scheme != WEBHOOK_STANDARD &&
           (name == NULL || strcmp(name, names[scheme]) != 0))
        scheme--;
    return scheme;
}

enum status webhook_check_secret(enum webhook_scheme scheme, const char *secret,
                                 struct diag *diag)
{
    struct text rest = text_of(secret), word = next_word(&rest);
    crypto_auth_hmacsha256_state state;

    if (scheme != WEBHOOK_STANDARD && scheme != WEBHOOK_SVIX)
        return word.len > 0
                   ? STATUS_OK
                   : diag_set(diag, STATUS_CONFIG, "the secret is empty");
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

static void finish_hmac(crypto_auth_hmacsha256_state *state,
                        const struct text *parts, size_t count,
                        unsigned char mac[crypto_auth_hmacsha256_BYTES])
{
    for (size_t i = 0; i < count; i++)
        if (parts[i].len > 0)
            crypto_auth_hmacsha256_update(
                state, (const unsigned char *)parts[i].data, parts[i].len);
    crypto_auth_hmacsha256_final(state, mac);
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

        finish_hmac(&state, parts, sizeof(parts) / sizeof(parts[0]), mac);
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

static enum status too_old(const char *header, struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "%s must be within %d seconds of the current Unix time",
                    header, TOLERANCE_S);
}

static enum status mismatch(const char *header, struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED, "%s does not match; check the secret",
                    header);
}

/* Svix can also be set to use the standard's names. */
static const char *const *header_names(enum webhook_scheme scheme,
                                       const struct wire_message *request)
{
    static const char *const names[2][3] = {
        {"webhook-id", "webhook-timestamp", "webhook-signature"},
        {"svix-id", "svix-timestamp", "svix-signature"}};

    return names[scheme == WEBHOOK_SVIX &&
                 (wire_header(request, names[1][0]).data != NULL ||
                  wire_header(request, names[0][0]).data == NULL)];
}

struct text webhook_id(enum webhook_scheme scheme,
                       const struct wire_message *request)
{
    return wire_header(request, header_names(scheme, request)[0]);
}

static enum status verify_standard(const char *const *names, const char *secret,
                                   const struct wire_message *request,
                                   int64_t now_us, struct diag *diag)
{
    struct text id = wire_header(request, names[0]);
    struct text timestamp = wire_header(request, names[1]);
    struct text signatures = wire_header(request, names[2]);
    struct buffer expected = BUFFER_EMPTY;
    struct text rest, word;
    bool good = false;

    if (id.len == 0 || timestamp.len == 0 || signatures.len == 0)
        return diag_set(diag, STATUS_REFUSED,
                        "the headers %s, %s and %s are required", names[0],
                        names[1], names[2]);
    if (!is_recent(timestamp, now_us))
        return too_old(names[1], diag);
    webhook_sign(secret, id, timestamp, request->body, &expected);
    rest = buffer_text(&expected);
    while (!good && (word = next_word(&rest)).len > 0)
        good = lists(signatures, word);
    buffer_free(&expected);
    return good ? STATUS_OK : mismatch(names[2], diag);
}

/* Checks a third-party service's signature. The key is the text of the secret,
 * and the signed data is the timestamp, if any, followed by the body. */
static bool is_signed(enum webhook_scheme scheme, struct text key,
                      struct text timestamp, struct text body,
                      struct text signatures)
{
    const struct text parts[] = {timestamp, {".", timestamp.len > 0}, body};
    unsigned char mac[crypto_auth_hmacsha256_BYTES];
    char hex[2 * sizeof(mac) + 1], text[sizeof("sha256=") + sizeof(hex)];
    crypto_auth_hmacsha256_state state;

    crypto_auth_hmacsha256_init(&state, (const unsigned char *)key.data,
                                key.len);
    finish_hmac(&state, parts, sizeof(parts) / sizeof(parts[0]), mac);
    if (scheme == WEBHOOK_SHOPIFY)
        sodium_bin2base64(text, sizeof(text), mac, sizeof(mac), BASE64);
    else
        (void)snprintf(text, sizeof(text), "%s=%s",
                       scheme == WEBHOOK_GITHUB ? "sha256" : "v1",
                       sodium_bin2hex(hex, sizeof(hex), mac, sizeof(mac)));
    return lists(signatures, text_of(text));
}

/* Stripe-Signature is "t=TIME,v1=HEX[,v1=HEX...]". Returns the time, and writes
 * the items as words. */
static struct text split_stripe(struct text header, struct buffer *words)
{
    struct text rest, word;

    for (size_t i = 0; i < header.len; i++)
        buffer_append(words, header.data[i] == ',' ? " " : header.data + i, 1);
    for (rest = buffer_text(words); (word = next_word(&rest)).len > 0;)
        if (word.len > 2 && memcmp(word.data, "t=", 2) == 0)
            return (struct text){word.data + 2, word.len - 2};
    return TEXT_NONE;
}

static enum status verify_service(enum webhook_scheme scheme,
                                  const char *secret,
                                  const struct wire_message *request,
                                  int64_t now_us, struct diag *diag)
{
    static const char *const names[] = {
        [WEBHOOK_GITHUB] = "X-Hub-Signature-256",
        [WEBHOOK_STRIPE] = "Stripe-Signature",
        [WEBHOOK_SHOPIFY] = "X-Shopify-Hmac-Sha256"};
    struct text signatures = wire_header(request, names[scheme]);
    struct text rest = text_of(secret), timestamp = TEXT_NONE, key;
    struct buffer words = BUFFER_EMPTY;
    bool good = false, recent = true;

    if (signatures.len == 0)
        return diag_set(diag, STATUS_REFUSED, "the header %s is required",
                        names[scheme]);
    /* A GitHub secret is chosen by the user and may contain spaces, so it is
     * not split into several keys. */
    if (scheme == WEBHOOK_GITHUB)
        return is_signed(scheme, rest, TEXT_NONE, request->body, signatures)
                   ? STATUS_OK
                   : mismatch(names[scheme], diag);
    if (scheme == WEBHOOK_STRIPE) {
        timestamp = split_stripe(signatures, &words);
        signatures = buffer_text(&words);
        recent = timestamp.len > 0 && is_recent(timestamp, now_us);
    }
    while (!good && (key = next_word(&rest)).len > 0)
        good = is_signed(scheme, key, timestamp, request->body, signatures);
    buffer_free(&words);
    if (!recent)
        return too_old("the time in Stripe-Signature", diag);
    return good ? STATUS_OK : mismatch(names[scheme], diag);
}

enum status webhook_verify(enum webhook_scheme scheme, const char *secret,
                           const struct wire_message *request, int64_t now_us,
                           struct diag *diag)
{
    if (scheme == WEBHOOK_STANDARD || scheme == WEBHOOK_SVIX)
        return verify_standard(header_names(scheme, request), secret, request,
                               now_us, diag);
    return verify_service(scheme, secret, request, now_us, diag);
}
