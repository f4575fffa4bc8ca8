#include "base/json.h"

#include "base/json_scan.h"
#include "base/utf8.h"

/* The tokens allowed at `at`. */
enum expect {
    EXPECT_VALUE,
    EXPECT_FIRST_VALUE, /* or the end of the array */
    EXPECT_KEY,
    EXPECT_FIRST_KEY, /* or the end of the object */
    EXPECT_NEXT,      /* a comma, or the end of the open container */
    EXPECT_NOTHING,   /* the value is complete */
    EXPECT_FAILED,    /* `why` is the reason and `at` the place */
};

struct checker {
    const char *at;
    const char *end;
    const char *why;
    unsigned depth, depth_max;
    /* One bit per nesting level: set for an object, clear for an array. */
    uint64_t objects[JSON_DEPTH_MAX / 64 + 1];
};

static inline enum expect fail(struct checker *c, const char *why)
{
    c->why = why;
    return EXPECT_FAILED;
}

static inline void skip_white(struct checker *c)
{
    while (c->at < c->end && (*c->at == ' ' || *c->at == '\n' ||
                              *c->at == '\r' || *c->at == '\t'))
        c->at++;
}

static inline enum expect open_level(struct checker *c, bool object)
{
    unsigned level = c->depth;

    if (level == c->depth_max)
        return fail(c, "nested deeper than 512 levels");
    if (object)
        c->objects[level / 64] |= UINT64_C(1) << level % 64;
    else
        c->objects[level / 64] &= ~(UINT64_C(1) << level % 64);
    c->depth++;
    c->at++;
    return object ? EXPECT_FIRST_KEY : EXPECT_FIRST_VALUE;
}

static inline bool in_object(const struct checker *c)
{
    unsigned level = c->depth - 1;

    return (c->objects[level / 64] >> level % 64 & 1) != 0;
}

static inline enum expect after_value(const struct checker *c)
{
    return c->depth > 0 ? EXPECT_NEXT : EXPECT_NOTHING;
}

static inline enum expect close_level(struct checker *c)
{
    c->at++;
    c->depth--;
    return after_value(c);
}

/* Reads four hex digits at `at`, or returns -1. */
static int32_t read_hex4(const char *at, const char *end)
{
    int32_t value = 0;

    if (end - at < 4)
        return -1;
    for (int i = 0; i < 4; i++) {
        int32_t digit = (unsigned char)at[i];

        if (digit >= '0' && digit <= '9')
            digit -= '0';
        else if (digit >= 'a' && digit <= 'f')
            digit -= 'a' - 10;
        else if (digit >= 'A' && digit <= 'F')
            digit -= 'A' - 10;
        else
            return -1;
        value = value * 16 + digit;
    }
    return value;
}

/* Checks the escape whose backslash is at c->at. Returns NULL, or the reason
 * why the escape is invalid. */
static const char *check_escape(struct checker *c)
{
    const char *end = c->end;
    const char *at = c->at;
    int32_t unit;

    if (end - at < 2) {
        c->at = end;
        return "the string is not closed";
    }
    if (at[1] != 'u') {
        if (at[1] == '\0' || strchr("\"\\/bfnrt", at[1]) == NULL)
            return "unknown escape";
        c->at += 2;
        return NULL;
    }
    unit = read_hex4(at + 2, end);
    if (unit < 0)
        return "four hex digits must follow \\u";
    if (unit >= 0xDC00 && unit <= 0xDFFF)
        return "a low surrogate without a high one before it";
    if (unit >= 0xD800 && unit <= 0xDBFF) {
        int32_t low = -1;

        if (end - at >= 12 && at[6] == '\\' && at[7] == 'u')
            low = read_hex4(at + 8, end);
        if (low < 0xDC00 || low > 0xDFFF)
            return "a high surrogate without a low one after it";
        c->at += 6;
    }
    c->at += 6;
    return NULL;
}

/* Checks the string whose opening quote is at c->at. On an error, sets c->why
 * and returns false. */
static inline bool check_string(struct checker *c)
{
    c->at++;
    for (;;) {
        size_t len;

        c->at = json_scan_special_or_high(c->at, c->end);
        if (c->at == c->end) {
            c->why = "the string is not closed";
            return false;
        }
        if (*c->at == '"') {
            c->at++;
            return true;
        }
        if (*c->at == '\\') {
            c->why = check_escape(c);
            if (c->why != NULL)
                return false;
            continue;
        }
        if ((unsigned char)*c->at < 0x20) {
            c->why = "a control character must be written as an escape";
            return false;
        }
        /* Non-ASCII characters usually follow one another, so check them in a
         * loop. */
        do {
            len = utf8_char(c->at, c->end);
            if (len == 0) {
                c->why = "invalid UTF-8";
                return false;
            }
            c->at += len;
        } while (c->at < c->end && (*c->at & 0x80) != 0);
    }
}

static inline bool skip_digits(struct checker *c)
{
    const char *first = c->at;

    while (c->at < c->end && *c->at >= '0' && *c->at <= '9')
        c->at++;
    return c->at > first;
}

static inline enum expect check_number(struct checker *c)
{
    if (*c->at == '-')
        c->at++;
    if (c->at < c->end && *c->at == '0') {
        c->at++;
        if (c->at < c->end && *c->at >= '0' && *c->at <= '9')
            return fail(c, "a number must not start with 0");
    } else if (!skip_digits(c)) {
        return fail(c, "expected a digit");
    }
    if (c->at < c->end && *c->at == '.') {
        c->at++;
        if (!skip_digits(c))
            return fail(c, "expected a digit");
    }
    if (c->at < c->end && (*c->at == 'e' || *c->at == 'E')) {
        c->at++;
        if (c->at < c->end && (*c->at == '+' || *c->at == '-'))
            c->at++;
        if (!skip_digits(c))
            return fail(c, "expected a digit");
    }
    return after_value(c);
}

static inline enum expect check_word(struct checker *c, struct text word)
{
    size_t left = (size_t)(c->end - c->at);

    if (left < word.len || memcmp(c->at, word.data, word.len) != 0)
        return fail(c, "expected a value");
    c->at += word.len;
    return after_value(c);
}

static inline enum expect check_value(struct checker *c)
{
    skip_white(c);
    if (c->at == c->end)
        return fail(c, "expected a value");
    switch (*c->at) {
    case '{':
        return open_level(c, true);
    case '[':
        return open_level(c, false);
    case '"':
        return check_string(c) ? after_value(c) : EXPECT_FAILED;
    case 't':
        return check_word(c, TEXT_LITERAL("true"));
    case 'f':
        return check_word(c, TEXT_LITERAL("false"));
    case 'n':
        return check_word(c, TEXT_LITERAL("null"));
    case '-':
    case '0':
    case '1':
    case '2':
    case '3':
    case '4':
    case '5':
    case '6':
    case '7':
    case '8':
    case '9':
        return check_number(c);
    default:
        return fail(c, "expected a value");
    }
}

/* Checks an object key and the colon after it. */
static inline enum expect check_key(struct checker *c, const char *expected)
{
    skip_white(c);
    if (c->at == c->end || *c->at != '"')
        return fail(c, expected);
    if (!check_string(c))
        return EXPECT_FAILED;
    skip_white(c);
    if (c->at == c->end || *c->at != ':')
        return fail(c, "expected ':'");
    c->at++;
    return EXPECT_VALUE;
}

static inline enum expect check_next(struct checker *c)
{
    bool object = in_object(c);

    skip_white(c);
    if (c->at < c->end && *c->at == ',') {
        c->at++;
        return object ? EXPECT_KEY : EXPECT_VALUE;
    }
    if (c->at < c->end && *c->at == (object ? '}' : ']'))
        return close_level(c);
    return fail(c, object ? "expected ',' or '}'" : "expected ',' or ']'");
}

/* True when the container that was just opened is empty. */
static inline bool at_close(struct checker *c, char close)
{
    skip_white(c);
    return c->at < c->end && *c->at == close;
}

__attribute__((always_inline)) static inline enum expect
check_step(struct checker *c, enum expect expect)
{
    switch (expect) {
    case EXPECT_FIRST_VALUE:
        return at_close(c, ']') ? close_level(c) : check_value(c);
    case EXPECT_VALUE:
        return check_value(c);
    case EXPECT_FIRST_KEY:
        return at_close(c, '}')
                   ? close_level(c)
                   : check_key(c, "expected a key in quotes or '}'");
    case EXPECT_KEY:
        return check_key(c, "expected a key in quotes");
    case EXPECT_NEXT:
        return check_next(c);
    default:
        return expect;
    }
}

static enum expect check_all(struct checker *c)
{
    enum expect expect = EXPECT_VALUE;

    while (expect < EXPECT_NOTHING)
        expect = check_step(c, expect);
    if (expect == EXPECT_FAILED)
        return expect;
    skip_white(c);
    return c->at < c->end ? fail(c, "unexpected text after the value") : expect;
}

static enum status check_text(struct text t, unsigned depth_max, size_t *offset,
                              struct diag *diag)
{
    const char *data = t.data != NULL ? t.data : "";
    struct checker checker = {
        .at = data, .end = data + t.len, .depth_max = depth_max};
    size_t at;

    if (check_all(&checker) == EXPECT_NOTHING)
        return STATUS_OK;
    at = (size_t)(checker.at - data);
    if (offset != NULL)
        *offset = at;
    return diag_set(diag, STATUS_INVALID, "%s at byte %zu", checker.why, at);
}

enum status json_check(struct text t, size_t *offset, struct diag *diag)
{
    return check_text(t, JSON_DEPTH_MAX, offset, diag);
}

enum status json_check_envelope(struct text t, size_t *offset,
                                struct diag *diag)
{
    return check_text(t, JSON_DEPTH_MAX + 1, offset, diag);
}

#define FIND_DEPTH_MAX 16
#define SAFE_DIGITS    18 /* this many digits always fit in 64 bits */

static bool may_overflow(struct text token)
{
    if (*token.data != '-' && (*token.data < '0' || *token.data > '9'))
        return false;
    for (size_t i = 0; i < token.len; i++)
        if (token.data[i] == 'e' || token.data[i] == 'E')
            return true;
    return token.len > SAFE_DIGITS;
}

/* `token` runs from the opening quote to the colon. */
static struct text name_of(struct text token)
{
    while (token.data[token.len - 1] != '"')
        token.len--;
    return (struct text){token.data + 1, token.len - 2};
}

bool json_find_scalar(struct text t, struct text name, struct text *raw)
{
    struct checker c = {.at = t.data, .depth_max = FIND_DEPTH_MAX};
    enum expect expect = EXPECT_VALUE;
    bool wanted = false, escapes;

    *raw = TEXT_NONE;
    if (t.len == 0)
        return false;
    c.end = t.data + t.len;
    escapes = memchr(t.data, '\\', t.len) != NULL;
    while (expect != EXPECT_NOTHING) {
        bool key = expect == EXPECT_KEY || expect == EXPECT_FIRST_KEY;
        struct text token;

        skip_white(&c);
        token.data = c.at;
        expect = check_step(&c, expect);
        token.len = (size_t)(c.at - token.data);
        if (expect == EXPECT_FAILED || may_overflow(token))
            return false;
        if (wanted) {
            *raw = c.depth == 1 ? token : TEXT_NONE;
            wanted = false;
        } else if (key && expect == EXPECT_VALUE && c.depth == 1) {
            if (escapes && memchr(token.data, '\\', token.len) != NULL)
                return false;
            wanted = text_equal(name_of(token), name);
        }
    }
    skip_white(&c);
    return c.at == c.end && raw->data != NULL;
}
