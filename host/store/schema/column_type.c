#include "store/schema/column_type.h"

#include "driver/db/catalog.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

/* --- the scripts' types -------------------------------------------------- */

/* The rest of `text` from the first occurrence of `part`, or TEXT_NONE. */
static struct text from(struct text text, const char *part)
{
    const char *at = text.data != NULL
                         ? memmem(text.data, text.len, part, strlen(part))
                         : NULL;

    return at != NULL ? (struct text){at, (size_t)(text_end(text) - at)}
                      : TEXT_NONE;
}

struct text column_type_definition(const char *dialect, enum table_id like)
{
    size_t count = 0;
    const struct catalog_script *scripts = catalog_scripts(dialect, &count);
    char head[TABLE_NAME_MAX + 32];

    (void)snprintf(head, sizeof(head), "TABLE IF NOT EXISTS ${%s}",
                   names_placeholder(like));
    for (size_t i = 0; i < count; i++) {
        struct text table = from(scripts[i].text, head);

        if (table.data != NULL)
            return (struct text){table.data,
                                 table.len - from(table, "\n)").len};
    }
    return TEXT_NONE;
}

/* The scripts have one column per line, indented by four spaces. */
struct text column_type_wanted(struct text definition, const char *column)
{
    char start[TABLE_NAME_MAX + 8];
    struct text line;
    size_t at, end;

    (void)snprintf(start, sizeof(start), "\n    %s ", column);
    line = from(definition, start);
    if (line.data == NULL)
        return TEXT_NONE;
    for (at = strlen(start); at < line.len && line.data[at] == ' ';)
        at++;
    for (end = at; end < line.len && strchr(" ,\n", line.data[end]) == NULL;)
        end++;
    return (struct text){line.data + at, end - at};
}

/* --- comparing ----------------------------------------------------------- */

enum family {
    FAMILY_UNKNOWN,
    FAMILY_INTEGER, /* size: bits */
    FAMILY_BOOLEAN,
    FAMILY_FLOAT,
    FAMILY_NUMERIC, /* SQLite's affinity, which turns text into numbers */
    FAMILY_TEXT,    /* size: characters */
    FAMILY_FIXED,   /* text that is padded to its size */
    FAMILY_FOLDED,  /* text that ignores case */
    FAMILY_BLOB,    /* bytes that can hold text; size: bytes */
    FAMILY_BYTES,
    FAMILY_UUID,
    FAMILY_TIME, /* size: fractional digits */
    FAMILY_DATE,
};

struct type {
    const char *name;
    enum family family;
    int64_t size; /* default if the type has no size in parentheses */
};

/* The size of MariaDB's TEXT. On databases where TEXT is unlimited, no schema
 * script needs a larger size. */
#define TEXT_SIZE 65535
#define UUID_SIZE 36

/* A type matches the first entry whose name is a prefix of it. JSONB is not
 * listed, because it rewrites documents. */
static const struct type TYPES[] = {
    {"tinyint", FAMILY_INTEGER, 8},
    {"bit", FAMILY_INTEGER, 8},
    {"smallint", FAMILY_INTEGER, 16},
    {"mediumint", FAMILY_INTEGER, 24},
    {"int", FAMILY_INTEGER, 32},
    {"integer", FAMILY_INTEGER, 32},
    {"bigint", FAMILY_INTEGER, 64},
    {"boolean", FAMILY_BOOLEAN, 0},
    {"real", FAMILY_FLOAT, 0},
    {"float", FAMILY_FLOAT, 0},
    {"double", FAMILY_FLOAT, 0},
    {"numeric affinity", FAMILY_NUMERIC, 0},
    {"character varying", FAMILY_TEXT, TEXT_SIZE},
    {"varchar", FAMILY_TEXT, TEXT_SIZE},
    {"tinytext", FAMILY_TEXT, 255},
    {"text", FAMILY_TEXT, TEXT_SIZE},
    {"json", FAMILY_TEXT, TEXT_SIZE},
    {"mediumtext", FAMILY_TEXT, 16777215},
    {"longtext", FAMILY_TEXT, INT64_MAX},
    {"character", FAMILY_FIXED, 1},
    {"char", FAMILY_FIXED, 1},
    {"citext", FAMILY_FOLDED, 0},
    {"binary", FAMILY_BLOB, 1},
    {"varbinary", FAMILY_BLOB, 1},
    {"tinyblob", FAMILY_BLOB, 255},
    {"blob", FAMILY_BLOB, TEXT_SIZE},
    {"mediumblob", FAMILY_BLOB, 16777215},
    {"longblob", FAMILY_BLOB, INT64_MAX},
    {"bytea", FAMILY_BYTES, 0},
    {"uuid", FAMILY_UUID, 0},
    {"timestamptz", FAMILY_TIME, 6},
    {"timestamp with time zone", FAMILY_TIME, 6},
    /* With a type that has no time zone, SQL clients in other zones would write
     * shifted times. */
    {"timestamp", FAMILY_TIME, 0},
    {"datetime", FAMILY_TIME, 0},
    {"date", FAMILY_DATE, 0},
};

static struct type type_of(struct text text)
{
    for (size_t i = 0; i < sizeof(TYPES) / sizeof(*TYPES); i++) {
        struct type type = TYPES[i];
        size_t at = strlen(type.name);

        if (at > text.len || strncasecmp(text.data, type.name, at) != 0 ||
            (at < text.len && text.data[at] != ' ' && text.data[at] != '('))
            continue;
        /* The number after an integer type is only a display width. */
        if (at == text.len || text.data[at] != '(' ||
            type.family == FAMILY_INTEGER)
            return type;
        type.size = 0;
        while (++at < text.len && isdigit((unsigned char)text.data[at]) &&
               type.size < INT32_MAX)
            type.size = type.size * 10 + (text.data[at] - '0');
        return type;
    }
    return (struct type){.family = FAMILY_UNKNOWN};
}

static enum column_fit holds(int64_t needed, struct type actual)
{
    return actual.size >= needed ? COLUMN_FITS : COLUMN_LOSSY;
}

static enum column_fit compare_text(struct type wanted, struct type actual)
{
    switch (actual.family) {
    case FAMILY_TEXT:
    case FAMILY_BLOB:
        return holds(wanted.size, actual);
    case FAMILY_FIXED:
    case FAMILY_NUMERIC:
        return COLUMN_LOSSY;
    default:
        return COLUMN_WRONG;
    }
}

enum column_fit column_type_compare(struct text wanted_text,
                                    struct text actual_text)
{
    const struct type wanted = type_of(wanted_text),
                      actual = type_of(actual_text);

    if (actual.family == FAMILY_UNKNOWN)
        return COLUMN_LOSSY;
    switch (wanted.family) {
    case FAMILY_TEXT:
    case FAMILY_BLOB:
        return compare_text(wanted, actual);
    case FAMILY_FIXED: /* the scripts use it only for UUIDs */
        return actual.family == FAMILY_UUID ||
                       ((actual.family == FAMILY_FIXED ||
                         actual.family == FAMILY_TEXT ||
                         actual.family == FAMILY_BLOB) &&
                        actual.size >= UUID_SIZE)
                   ? COLUMN_FITS
                   : COLUMN_WRONG;
    case FAMILY_INTEGER:
        if (actual.family == FAMILY_NUMERIC)
            return COLUMN_FITS;
        /* The scripts' 32-bit columns hold only partitions, revisions and small
         * counts, so 16 bits are enough. */
        return actual.family != FAMILY_INTEGER
                   ? COLUMN_WRONG
                   : holds(wanted.size == 32 ? 16 : wanted.size, actual);
    case FAMILY_BOOLEAN:
        return actual.family == FAMILY_BOOLEAN ||
                       (actual.family == FAMILY_INTEGER && actual.size == 8)
                   ? COLUMN_FITS
                   : COLUMN_WRONG;
    default:
        return actual.family == wanted.family ? holds(wanted.size, actual)
                                              : COLUMN_WRONG;
    }
}
