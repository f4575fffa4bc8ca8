#include "script/value/native_hash.h"

#include "base/uuid.h"

#include <lauxlib.h>
#include <sodium.h>

enum format { FORMAT_HEX, FORMAT_BASE64, FORMAT_BASE64URL, FORMAT_RAW };

/* Reads a string argument. A number is refused, because its text form may have
 * lost digits. */
static struct text check_text(lua_State *L, int index)
{
    struct text text;

    luaL_checktype(L, index, LUA_TSTRING);
    text.data = lua_tolstring(L, index, &text.len);
    return text;
}

static const unsigned char *bytes_of(struct text text)
{
    return (const unsigned char *)text.data;
}

static int push_base64(lua_State *L, const unsigned char *bytes, size_t len,
                       bool url)
{
    int variant = url ? sodium_base64_VARIANT_URLSAFE_NO_PADDING
                      : sodium_base64_VARIANT_ORIGINAL;
    size_t size = sodium_base64_encoded_len(len, variant);

    lua_pushstring(L, sodium_bin2base64(lua_newuserdata(L, size), size, bytes,
                                        len, variant));
    return 1;
}

/* Pushes the hash in the format that argument `index` names. */
static int push_hash(lua_State *L, int index,
                     const unsigned char hash[crypto_hash_sha256_BYTES])
{
    static const char *const formats[] = {"hex", "base64", "base64url", "raw",
                                          NULL};
    const size_t len = crypto_hash_sha256_BYTES;
    int format = luaL_checkoption(L, index, "hex", formats);
    char hex[2 * crypto_hash_sha256_BYTES + 1];

    if (format == FORMAT_HEX)
        lua_pushstring(L, sodium_bin2hex(hex, sizeof(hex), hash, len));
    else if (format == FORMAT_RAW)
        lua_pushlstring(L, (const char *)hash, len);
    else
        push_base64(L, hash, len, format == FORMAT_BASE64URL);
    return 1;
}

/* sha256(text[, format]) -> hash */
static int native_sha256(lua_State *L)
{
    const struct text text = check_text(L, 1);
    unsigned char hash[crypto_hash_sha256_BYTES];

    crypto_hash_sha256(hash, bytes_of(text), text.len);
    return push_hash(L, 2, hash);
}

/* hmac(key, text[, format]) -> HMAC-SHA-256 */
static int native_hmac(lua_State *L)
{
    const struct text key = check_text(L, 1), text = check_text(L, 2);
    unsigned char hash[crypto_auth_hmacsha256_BYTES];
    crypto_auth_hmacsha256_state state;

    crypto_auth_hmacsha256_init(&state, bytes_of(key), key.len);
    crypto_auth_hmacsha256_update(&state, bytes_of(text), text.len);
    crypto_auth_hmacsha256_final(&state, hash);
    return push_hash(L, 3, hash);
}

/* base64_encode(bytes[, "url"]) -> text */
static int native_base64_encode(lua_State *L)
{
    static const char *const alphabets[] = {"standard", "url", NULL};
    const struct text text = check_text(L, 1);

    return push_base64(L, bytes_of(text), text.len,
                       luaL_checkoption(L, 2, "standard", alphabets) == 1);
}

/* base64_decode(text) -> bytes. Accepts both alphabets, with or without
 * padding, and line breaks. */
static int native_base64_decode(lua_State *L)
{
    static const int variants[] = {sodium_base64_VARIANT_ORIGINAL,
                                   sodium_base64_VARIANT_ORIGINAL_NO_PADDING,
                                   sodium_base64_VARIANT_URLSAFE,
                                   sodium_base64_VARIANT_URLSAFE_NO_PADDING};
    const struct text text = check_text(L, 1);
    unsigned char *bytes = lua_newuserdata(L, text.len + 1);
    bool ascii = true;
    size_t len;

    /* libsodium skips a NUL, and may read a byte above 127 as a digit. */
    for (size_t i = 0; i < text.len; i++)
        ascii &= bytes_of(text)[i] > 0 && bytes_of(text)[i] < 128;
    for (size_t i = 0; ascii && i < sizeof(variants) / sizeof(*variants); i++) {
        if (sodium_base642bin(bytes, text.len + 1, text.data, text.len, "\r\n",
                              &len, NULL, variants[i]) == 0) {
            lua_pushlstring(L, (const char *)bytes, len);
            return 1;
        }
    }
    return luaL_argerror(L, 1, "the text is not base64");
}

/* uuid(name[, namespace]) -> a UUID of version 5 */
static int native_uuid(lua_State *L)
{
    /* The namespaces of RFC 9562. */
    static const char *const named[][2] = {
        {"dns", "6ba7b810-9dad-11d1-80b4-00c04fd430c8"},
        {"url", "6ba7b811-9dad-11d1-80b4-00c04fd430c8"},
        {"oid", "6ba7b812-9dad-11d1-80b4-00c04fd430c8"},
        {"x500", "6ba7b814-9dad-11d1-80b4-00c04fd430c8"},
    };
    const struct text name = check_text(L, 1);
    /* The default is the namespace of text ids (store/input/event_record.c). */
    struct text given = lua_isnoneornil(L, 2)
                            ? text_of("6f1d3c52-8b0e-4a57-9d24-c7e5a1b94f38")
                            : check_text(L, 2);
    char out[UUID_TEXT_LEN + 1];
    struct uuid space, id;

    for (size_t i = 0; i < sizeof(named) / sizeof(*named); i++)
        if (text_equal(given, text_of(named[i][0])))
            given = text_of(named[i][1]);
    if (!uuid_parse(given, &space))
        return luaL_argerror(
            L, 2, "a namespace must be a UUID, or dns, url, oid or x500");
    id = uuid_v5(&space, name);
    uuid_format(&id, out);
    lua_pushstring(L, out);
    return 1;
}

void native_hash_open(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"sha256", native_sha256},
        {"hmac", native_hmac},
        {"base64_encode", native_base64_encode},
        {"base64_decode", native_base64_decode},
        {"uuid", native_uuid},
        {NULL, NULL},
    };

    luaL_register(L, NULL, functions);
}
