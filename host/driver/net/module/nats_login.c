#include "driver/net/module/nats_link.h"

#include "base/json_member.h"

#include <sodium.h>

#define CREDENTIALS_MAX ((size_t)1 << 20)
#define SEED_PREFIX     2 /* bytes before the key; a checksum follows it */
#define SEED_BYTES      (SEED_PREFIX + crypto_sign_SEEDBYTES + 2)
#define BASE64          sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* The line after the next BEGIN line of a credentials file. */
static struct text next_block(const char **rest)
{
    const char *at = strstr(*rest, "---BEGIN");
    struct text block;

    if (at == NULL)
        return TEXT_NONE;
    at += strcspn(at, "\n");
    at += strspn(at, " \t\r\n");
    block = (struct text){at, strcspn(at, " \t\r\n")};
    *rest = at + block.len;
    return block;
}

static bool decode_seed(struct text text, unsigned char seed[SEED_BYTES])
{
    static const char base32[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    unsigned bits = 0, held = 0;
    size_t len = 0;

    if (text.len != (SEED_BYTES * 8 + 4) / 5 || text.data[0] != 'S')
        return false;
    for (size_t i = 0; i < text.len; i++) {
        const char *digit = strchr(base32, text.data[i]);

        if (digit == NULL)
            return false;
        bits = (bits << 5 | (unsigned)(digit - base32)) & 0xfff;
        held += 5;
        if (held >= 8) {
            held -= 8;
            seed[len++] = (unsigned char)(bits >> held);
        }
    }
    return true;
}

static bool write_signature(struct text seed_text, struct text nonce,
                            struct buffer *out)
{
    unsigned char seed[SEED_BYTES], secret[crypto_sign_SECRETKEYBYTES];
    unsigned char public[crypto_sign_PUBLICKEYBYTES], mac[crypto_sign_BYTES];
    char text[2 * sizeof(mac)];
    bool good = decode_seed(seed_text, seed);

    if (good) {
        crypto_sign_seed_keypair(public, secret, seed + SEED_PREFIX);
        crypto_sign_detached(mac, NULL, (const unsigned char *)nonce.data,
                             nonce.len, secret);
        buffer_printf(
            out, ",\"sig\":\"%s\"",
            sodium_bin2base64(text, sizeof(text), mac, sizeof(mac), BASE64));
    }
    sodium_memzero(seed, sizeof(seed));
    sodium_memzero(secret, sizeof(secret));
    return good;
}

static enum status write_credentials(const char *path, struct json_value nonce,
                                     struct buffer *out, struct diag *diag)
{
    struct buffer file = BUFFER_EMPTY, challenge = BUFFER_EMPTY;
    enum status status = buffer_read_file(&file, path, CREDENTIALS_MAX, diag);
    const char *rest = buffer_text(&file).data;
    struct text jwt = next_block(&rest), seed = next_block(&rest);
    bool first = false;

    if (nonce.kind == JSON_STRING)
        json_decode_string(nonce, &challenge);
    if (status == STATUS_OK && text_utf8_valid(jwt) &&
        write_signature(seed, buffer_text(&challenge), out))
        json_member_text(out, &first, "jwt", jwt);
    else if (status == STATUS_OK)
        status = diag_set(diag, STATUS_CONFIG,
                          "%s must hold a user's JWT and NKey seed", path);
    if (file.data != NULL)
        sodium_memzero(file.data, file.len);
    buffer_free(&file);
    buffer_free(&challenge);
    return status;
}

enum status nats_login_write(const struct endpoint *e, struct json_value info,
                             struct buffer *out, struct diag *diag)
{
    const char *credentials = transport_option(e, "credentials");
    const char *token = transport_option(e, "token");
    bool first = false;

    if (credentials != NULL)
        return write_credentials(credentials, nats_link_member(info, "nonce"),
                                 out, diag);
    if (e->username != NULL && e->password != NULL) {
        json_member_string(out, &first, "user", e->username);
        json_member_string(out, &first, "pass", e->password);
    } else if (token != NULL || e->username != NULL) {
        json_member_string(out, &first, "auth_token",
                           token != NULL ? token : e->username);
    }
    return STATUS_OK;
}
