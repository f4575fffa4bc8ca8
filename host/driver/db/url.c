#include "driver/db/url.h"

#include "base/path.h"
#include "base/system.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define FILE_PREFIX   "sqlite:"
#define FILE_MEMORY   ":memory:"
#define PASSWORD_MASK "***"

static const struct {
    const char *prefix;
    const char *dialect;
    const char *kind;
    bool single_process;
} forms[] = {
    {FILE_PREFIX, "sqlite", "SQLite", true},
    {"postgresql://", "postgres", "PostgreSQL", false},
    {"postgres://", "postgres", "PostgreSQL", false},
    {"mysql://", "mysql", "MariaDB or MySQL", false},
    {"mariadb://", "mysql", "MariaDB or MySQL", false},
    {"jdbc:h2:", "h2", "H2", true},
    {"jdbc:hsqldb:", "hsqldb", "HSQLDB", true},
};

static int form_of(const char *url)
{
    for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
        if (strncmp(url, forms[i].prefix, strlen(forms[i].prefix)) == 0)
            return (int)i;
    }
    return -1;
}

const char *db_url_dialect(const char *url)
{
    int form = form_of(url);

    return form >= 0 ? forms[form].dialect : NULL;
}

const char *db_url_kind(const char *url)
{
    int form = form_of(url);

    return form >= 0 ? forms[form].kind : NULL;
}

bool db_url_is_ambiguous(const char *url)
{
    const char *dialect = db_url_dialect(url);

    return dialect != NULL && strcmp(dialect, "mysql") == 0;
}

bool db_url_single_process(const char *url)
{
    int form = form_of(url);

    return form >= 0 && forms[form].single_process;
}

bool db_url_is_embedded(const char *url)
{
    return strncmp(url, FILE_PREFIX, strlen(FILE_PREFIX)) == 0;
}

void db_url_share_bridge(void)
{
    char id[16];

    (void)snprintf(id, sizeof(id), "%d", system_process_id());
    (void)setenv(DB_URL_BRIDGE_OWNER, id, 0);
}

bool db_url_is_memory(const char *url)
{
    return strcmp(url, FILE_PREFIX FILE_MEMORY) == 0;
}

const char *db_url_file(const char *url)
{
    if (strncmp(url, FILE_PREFIX, strlen(FILE_PREFIX)) != 0)
        return NULL;
    url += strlen(FILE_PREFIX);
    return url[0] == '\0' || strcmp(url, FILE_MEMORY) == 0 ||
                   strncmp(url, "file:", 5) == 0
               ? NULL
               : url;
}

void db_url_pin(const char *url, struct buffer *out)
{
    const char *path = db_url_file(url);
    struct buffer real = BUFFER_EMPTY;

    if (path != NULL && path_resolve(path, &real, NULL, NULL))
        buffer_printf(out, FILE_PREFIX "%s", real.data);
    else
        buffer_append_string(out, url);
    buffer_free(&real);
}

bool db_url_file_exists(const char *url)
{
    const char *path = db_url_file(url);

    return path != NULL && access(path, F_OK) == 0;
}

void db_url_resolve(const char *url, const char *folder, struct buffer *out)
{
    const char *path = db_url_file(url);

    if (path == NULL || path[0] == '/' || strcmp(folder, ".") == 0 ||
        folder[0] == '\0') {
        buffer_append_string(out, url);
        return;
    }
    buffer_printf(out, FILE_PREFIX "%s/%s", folder, path);
}

/* --- passwords -----------------------------------------------------------
 * Passwords are often pasted without percent-encoding, so these functions
 * prefer hiding too much to following the URL grammar. */

#define NAME_CHARS                                                             \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-%"

/* Whether the authority has its own @, or is a host with a numeric port. */
static bool is_whole_authority(const char *start)
{
    size_t len = strcspn(start, "/?");
    const char *colon = start[0] == '[' ? memrchr(start, ':', len)
                                        : memchr(start, ':', len);

    if (colon == NULL || memchr(start, '@', len) != NULL ||
        (start[0] == '[' && start[len - 1] == ']'))
        return true;
    return colon + 1 < start + len &&
           colon + 1 + strspn(colon + 1, "0123456789") == start + len;
}

/* Returns the password: the text from the first colon to the last @ that is not
 * in an option's value. */
static struct text user_password(const char *url)
{
    const char *slashes = strstr(url, "://");
    const char *start = slashes != NULL ? slashes + 3 : url;
    const char *end = is_whole_authority(start)
                          ? strchrnul(strchrnul(start, '?'), '=')
                          : start + strlen(start);
    const char *at = memrchr(start, '@', (size_t)(end - start));
    const char *colon = strchr(start, ':');

    if (at == NULL || colon == NULL || colon > at)
        return TEXT_NONE;
    return (struct text){colon + 1, (size_t)(at - colon - 1)};
}

static bool is_secret_name(struct text name)
{
    static const char *const endings[] = {"password", "passwd", "pass", "pwd",
                                          "secret"};

    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        size_t len = strlen(endings[i]);

        if (name.len >= len &&
            strncasecmp(text_end(name) - len, endings[i], len) == 0)
            return true;
    }
    /* A percent-encoded name may be that of a secret option, so treat it as
     * secret. */
    return memchr(name.data, '%', name.len) != NULL;
}

/* The value of the next secret option. It ends at the next `&name=`. */
static struct text option_password(const char *from)
{
    while (*from != '\0') {
        struct text name = {from, strspn(from, NAME_CHARS)};
        const char *sign = text_end(name) + strspn(text_end(name), " ");

        if (*sign == '=' && is_secret_name(name)) {
            const char *end = strchrnul(sign, '&');

            while (*end != '\0' && end[1 + strspn(end + 1, NAME_CHARS)] != '=')
                end = strchrnul(end + 1, '&');
            return (struct text){sign + 1, (size_t)(end - sign - 1)};
        }
        from = sign > from ? sign : from + 1;
    }
    return TEXT_NONE;
}

static bool covers(struct text part, const char *at)
{
    return part.data != NULL && at >= part.data && at < text_end(part);
}

void db_url_mask(const char *url, struct buffer *out)
{
    struct text user = user_password(url);
    struct text option = option_password(url);
    bool was_secret = false;

    if (*url == '\0' || strncmp(url, FILE_PREFIX, strlen(FILE_PREFIX)) == 0) {
        buffer_append_string(out, url);
        return;
    }
    /* These passwords may contain any separator, so hide all that follows. */
    if ((strncmp(url, "odbc:", 5) == 0 || strncmp(url, "jdbc:", 5) == 0) &&
        option.data != NULL)
        option.len = strlen(option.data);
    for (const char *at = url; *at != '\0'; at++) {
        bool secret;

        if (option.data != NULL && at >= text_end(option))
            option = option_password(at);
        secret = covers(user, at) || covers(option, at);
        if (!secret)
            buffer_append_char(out, *at);
        else if (!was_secret)
            buffer_append_string(out, PASSWORD_MASK);
        was_secret = secret;
    }
}

/* Masks one word of a message. A word that is already masked keeps its trailing
 * punctuation, as in "password=***',". */
static void mask_word(const char *word, struct buffer *out)
{
    size_t start = out->len, len;

    db_url_mask(word, out);
    len = out->len - start;
    if (len > 0 && strncmp(word, out->data + start, len) == 0 &&
        word[len + strspn(word + len, "\"').,:;")] == '\0')
        buffer_append_string(out, word + len);
}

void db_url_mask_message(struct diag *diag)
{
    struct buffer out = BUFFER_EMPTY;
    struct buffer word = BUFFER_EMPTY;

    if (diag == NULL || strstr(diag->message, "://") == NULL)
        return;
    for (const char *at = diag->message; *at != '\0'; at += word.len) {
        size_t len = strcspn(at, " \n");

        buffer_clear(&word);
        buffer_append(&word, at, len > 0 ? len : 1);
        if (strstr(word.data, "://") != NULL)
            mask_word(word.data, &out);
        else
            buffer_append_string(&out, word.data);
    }
    (void)diag_set(diag, diag->status, "%s", out.data);
    buffer_free(&word);
    buffer_free(&out);
}

static bool has_any(struct text text, const char *chars)
{
    return text.data != NULL && strcspn(text.data, chars) < text.len;
}

void db_url_conceal(const char *url, const char *delimiters, struct diag *diag)
{
    const char *slashes = strstr(url, "://");
    const char *path = strchrnul(slashes != NULL ? slashes + 3 : url, '/');
    struct text user = user_password(url);
    bool misread = has_any(user, delimiters);

    for (struct text option = option_password(url); option.data != NULL;
         option = option_password(text_end(option))) {
        const char *name = option.data - 1;

        while (name > url && strchr(NAME_CHARS, name[-1]) != NULL)
            name--;
        if (covers(user, name))
            continue;
        misread |= name <= strchrnul(url, '?') ||
                   strchr("?&", name[-1]) == NULL ||
                   has_any(option, name < path ? "&@" : "&");
    }
    if (misread && diag != NULL)
        (void)diag_set(
            diag, diag->status,
            "cannot connect with this database URL (the reason is not shown "
            "because it may quote the password); " DB_URL_ENCODING);
}

/* Returns the masked URL without the part before its host. */
static const char *place_of(const char *url, struct buffer *masked)
{
    const char *at;

    db_url_mask(url, masked);
    at = memrchr(masked->data, '@', strcspn(masked->data, "?"));
    return at != NULL ? at : masked->data;
}

bool db_url_same_place(const char *a, const char *b)
{
    struct buffer first = BUFFER_EMPTY, second = BUFFER_EMPTY;
    const bool same = db_url_dialect(a) == db_url_dialect(b) &&
                      !db_url_is_embedded(a) &&
                      strcmp(place_of(a, &first), place_of(b, &second)) == 0;

    buffer_free(&first);
    buffer_free(&second);
    return same;
}

/* The part of a URL that names the default schema; empty if there is none. */
static struct text schema_of(const char *url)
{
    const char *query = strchrnul(url, '?'),
               *at = strstr(query, "search_path%3");

    if (text_equal(text_of(db_url_dialect(url)), TEXT_LITERAL("mysql")))
        at = strchr(strstr(url, "://") + 3, '/');
    else if (at != NULL)
        at += strlen("search_path%");
    return at != NULL ? (struct text){at, strcspn(at, "?&%@")}
                      : (struct text){query, 0};
}

bool db_url_same_but_schema(const char *a, const char *b)
{
    const struct text first = schema_of(a), second = schema_of(b);

    return first.data - a == second.data - b &&
           strncmp(a, b, (size_t)(first.data - a)) == 0 &&
           strcmp(text_end(first), text_end(second)) == 0;
}
