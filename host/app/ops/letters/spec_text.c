#include "app/ops/letters/spec_text.h"

#include "base/clock.h"
#include "base/json.h"
#include "script/value/json_number.h"

#include <ctype.h>
#include <inttypes.h>

/* A secret shorter than this is masked only where it appears under a secret
 * name, because elsewhere it could be ordinary text. */
#define SECRET_MIN 8
#define EXACT_MAX  (INT64_C(1) << 53)

/* Records a secret and returns its number. The numbers give different secrets
 * different masks in the spec. */
static size_t add_secret(struct spec_text *s, struct text secret)
{
    for (size_t i = 0; i < s->nsecrets; i++)
        if (text_equal(s->secrets[i], secret))
            return i + 1;
    s->secrets = arena_grow(s->arena, s->secrets, s->nsecrets, sizeof(secret));
    s->secrets[s->nsecrets++] = arena_copy(s->arena, secret);
    return s->nsecrets;
}

static bool is_secret_name(struct text name)
{
    static const char *const words[] = {"secret", "token",         "password",
                                        "passwd", "authorization", "cookie",
                                        "apikey", "privatekey"};
    char letters[256] = "";
    size_t len = 0;

    for (size_t i = 0; i < name.len && len + 1 < sizeof(letters); i++)
        if (isalpha((unsigned char)name.data[i]))
            letters[len++] = (char)tolower((unsigned char)name.data[i]);
    for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++)
        if (strstr(letters, words[i]) != NULL)
            return true;
    return false;
}

static void add_setting(struct spec_text *s, const char *secret)
{
    struct buffer json = BUFFER_EMPTY;

    if (secret == NULL || *secret == '\0')
        return;
    add_secret(s, text_of(secret));
    json_write_string(&json, text_of(secret));
    add_secret(s, (struct text){json.data + 1, json.len - 2});
    buffer_free(&json);
}

void spec_text_add_secrets(struct spec_text *s, const struct settings *settings)
{
    for (char **at = settings->inputs.secrets; at != NULL && *at != NULL; at++)
        add_setting(s, *at);
}

bool spec_text_next_scalar(struct text *rest, struct text *scalar,
                           bool *is_name)
{
    const char *at = rest->data, *end = text_end(*rest), *start;

    while (at != end && *at != '"' && *at != '-' &&
           !isdigit((unsigned char)*at))
        at++;
    if (at == end)
        return false;
    start = at++;
    while (at < end &&
           (*start == '"' ? *at != '"' : isdigit((unsigned char)*at)))
        at += *at == '\\' && at + 1 < end ? 2 : 1;
    at += *start == '"' && at < end;
    *scalar = (struct text){start, (size_t)(at - start)};
    *rest = (struct text){at, (size_t)(end - at)};
    while (at < end && isspace((unsigned char)*at))
        at++;
    *is_name = at < end && *at == ':';
    return true;
}

/* A UUID is replaced by a UUID, so that it still fits its column. */
static void write_mask(struct spec_text *s, struct buffer *out,
                       struct text secret)
{
    size_t number = add_secret(s, secret);
    struct uuid id;

    if (uuid_parse(secret, &id))
        buffer_printf(out, "00000000-0000-0000-0000-%012zu", number);
    else
        buffer_printf(out, "***%zu", number);
    s->masked = true;
}

/* Times and amounts are not masked, because a mask would be invalid in a field
 * such as token_expires or token_price. */
static bool is_time_or_amount(struct text value)
{
    char form[32] = ""; /* each run of digits becomes one 9 */
    size_t len = 0;
    struct diag ignored;
    int64_t time;

    for (size_t i = 0; i < value.len && len + 1 < sizeof(form); i++)
        if (!isdigit((unsigned char)value.data[i]))
            form[len++] = value.data[i];
        else if (len == 0 || form[len - 1] != '9')
            form[len++] = '9';
    return strcmp(form, "9.9") == 0 || strcmp(form, "-9.9") == 0 ||
           (strcmp(form, "9-9-9") == 0 && value.len == 10 &&
            value.data[4] == '-' && value.data[7] == '-') ||
           clock_parse(value, &time, &ignored) == STATUS_OK;
}

struct nesting {
    bool secret;  /* within the value of a member with a secret name */
    size_t depth; /* nesting depth within the secret value */
};

static void skip_punctuation(struct nesting *n, const char *at, const char *end)
{
    for (; n->secret && at < end; at++) {
        bool closes = *at == '}' || *at == ']';

        if (n->depth == 0 && (closes || *at == ','))
            n->secret = false;
        else if (closes)
            n->depth--;
        else if (*at == '{' || *at == '[')
            n->depth++;
    }
}

static void mask_members(struct spec_text *s, struct text json, bool inner,
                         struct buffer *out);

/* An error may quote a secret without its escapes, and another string may hold
 * JSON text with secrets of its own. */
static void learn_escaped(struct spec_text *s, struct text string, bool secret)
{
    struct buffer decoded = BUFFER_EMPTY, unused = BUFFER_EMPTY;
    struct diag ignored;

    if (memchr(string.data, '\\', string.len) == NULL ||
        json_check(string, NULL, &ignored) != STATUS_OK)
        return;
    json_decode_string(json_first(string), &decoded);
    if (secret)
        add_secret(s, buffer_text(&decoded));
    else
        mask_members(s, buffer_text(&decoded), true, &unused);
    buffer_free(&decoded);
    buffer_free(&unused);
}

static void mask_members(struct spec_text *s, struct text json, bool inner,
                         struct buffer *out)
{
    struct text rest = json, scalar;
    const char *done = json.data;
    struct nesting n = {.secret = false};
    bool is_name;

    for (const char *at = rest.data;
         spec_text_next_scalar(&rest, &scalar, &is_name); at = rest.data) {
        struct text value;

        skip_punctuation(&n, at, scalar.data);
        n.secret |= is_name && is_secret_name(scalar);
        if (is_name || scalar.data[0] != '"' || scalar.len <= 2)
            continue;
        value = (struct text){scalar.data + 1, scalar.len - 2};
        if (n.secret && !is_time_or_amount(value)) {
            buffer_append(out, done, (size_t)(value.data - done));
            write_mask(s, out, value);
            done = text_end(value);
        }
        if (!inner)
            learn_escaped(s, scalar, n.secret);
    }
    buffer_append(out, done, (size_t)(text_end(json) - done));
}

/* The longest known secret that `text` starts with; empty if there is none. */
static struct text secret_at(const struct spec_text *s, struct text text)
{
    struct text found = TEXT_NONE;

    for (size_t i = 0; i < s->nsecrets; i++) {
        struct text secret = s->secrets[i];

        if (secret.len >= SECRET_MIN && secret.len > found.len &&
            secret.len <= text.len &&
            memcmp(secret.data, text.data, secret.len) == 0)
            found = secret;
    }
    return found;
}

static void write_string(struct spec_text *s, struct buffer *out,
                         struct text text)
{
    bool utf8 = text_utf8_valid(text);
    int quote = memchr(text.data, '"', text.len) != NULL ? '\'' : '"';
    size_t hidden = 0; /* the end of the last secret; secrets may overlap */

    buffer_append_char(out, (char)quote);
    for (size_t i = 0; i < text.len; i++) {
        struct text secret = secret_at(
            s, (struct text){text.data + i, text.len - i});
        unsigned char c = (unsigned char)text.data[i];

        if (secret.len > 0 && i + secret.len > hidden) {
            write_mask(s, out, secret);
            hidden = i + secret.len;
        } else if (i < hidden) {
            continue;
        } else if (c == quote || c == '\\') {
            buffer_printf(out, "\\%c", c);
        } else if (c < ' ' || c == 127 || (c > 127 && !utf8)) {
            buffer_printf(out, "\\%03d", c);
        } else if (c == 0xC2 && (unsigned char)text.data[i + 1] < 0xA0) {
            /* Escape C1 control characters, which would otherwise reach the
             * terminal. */
            buffer_printf(out, "\\194\\%03d", (unsigned char)text.data[++i]);
        } else {
            buffer_append_char(out, (char)c);
        }
    }
    buffer_append_char(out, (char)quote);
}

static void write_name(struct buffer *out, const char *name)
{
    static const char keywords[] =
        " and break do else elseif end false for function goto if in local nil "
        "not or repeat return then true until while ";
    char word[16];

    snprintf(word, sizeof(word), " %.12s ", name);
    if (*name != '\0' &&
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz_")] == '\0' &&
        strstr(keywords, word) == NULL) {
        buffer_append_string(out, name);
        return;
    }
    buffer_append_char(out, '[');
    write_string(&(struct spec_text){.nsecrets = 0}, out, text_of(name));
    buffer_append_char(out, ']');
}

void spec_text_member(struct spec_text *s, struct buffer *out,
                      const char *before, const char *name, struct db_value v,
                      const char *after)
{
    struct buffer text = BUFFER_EMPTY;

    if (v.type == DB_NULL)
        return;
    buffer_append_string(out, before);
    write_name(out, name);
    buffer_append_string(out, " = ");
    if (v.type == DB_BOOL) {
        buffer_append_string(out, v.as.boolean ? "true" : "false");
    } else if (v.type == DB_INT64) {
        buffer_printf(out, "%" PRId64 "%s", v.as.integer,
                      v.as.integer >= EXACT_MAX || v.as.integer <= -EXACT_MAX
                          ? "LL"
                          : "");
    } else if (v.type == DB_DOUBLE) {
        if (!json_number_write(out, v.as.number))
            buffer_printf(out, "\"%g\"", v.as.number);
    } else {
        if (v.as.text.len > 0 && is_secret_name(text_of(name)) &&
            !is_time_or_amount(v.as.text))
            write_mask(s, &text, v.as.text);
        else if (v.as.text.len > 0)
            mask_members(s, v.as.text, false, &text);
        if (v.type == DB_BYTES)
            buffer_append_string(out, "require(\"moontide\").bytes ");
        write_string(s, out, buffer_text(&text));
    }
    buffer_printf(out, ",%s", after);
    buffer_free(&text);
}
