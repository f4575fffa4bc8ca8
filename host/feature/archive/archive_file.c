#include "feature/archive/archive_file.h"

#include "base/json.h"
#include "base/sizes.h"

#include <errno.h>
#include <inttypes.h>

#define MAGIC   "moontide-archive"
#define VERSION 1

#define LINE_SIZE 256
#define TEXTS     5 /* of an event */

/* The unread words of a line. */
struct line {
    char bytes[LINE_SIZE];
    struct text rest;
    bool bad;
};

void archive_file_free(struct archive_file *file)
{
    buffer_free(&file->record);
}

static void start(struct archive_file *file)
{
    crypto_hash_sha256_init(&file->hash);
    file->trailer = (struct archive_trailer){.events = 0};
    file->offset = 0;
}

static void count(struct archive_file *file, struct text bytes)
{
    crypto_hash_sha256_update(&file->hash, (const unsigned char *)bytes.data,
                              bytes.len);
    file->offset += (int64_t)bytes.len;
}

/* Returns the trailer's line in file->record. */
static struct text seal(struct archive_file *file)
{
    unsigned char digest[crypto_hash_sha256_BYTES];

    crypto_hash_sha256_final(&file->hash, digest);
    sodium_bin2hex(file->trailer.digest, sizeof(file->trailer.digest), digest,
                   sizeof(digest));
    buffer_clear(&file->record);
    buffer_printf(&file->record, "end %" PRId64 " %s\n", file->trailer.events,
                  file->trailer.digest);
    return buffer_text(&file->record);
}

static enum status failed(const struct archive_file *file, const char *verb,
                          struct diag *diag)
{
    return diag_set(diag, STATUS_FAILED, "cannot %s %s: %s", verb, file->path,
                    strerror(errno));
}

static enum status put(struct archive_file *file, struct text bytes,
                       struct diag *diag)
{
    return fwrite(bytes.data, 1, bytes.len, file->stream) == bytes.len
               ? STATUS_OK
               : failed(file, "write", diag);
}

static enum status put_record(struct archive_file *file, struct diag *diag)
{
    count(file, buffer_text(&file->record));
    return put(file, buffer_text(&file->record), diag);
}

enum status archive_file_write_header(struct archive_file *file,
                                      struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];

    start(file);
    uuid_format(&file->header.id, id);
    buffer_clear(&file->record);
    buffer_printf(&file->record, MAGIC " %d %s %" PRId64 "\n", VERSION, id,
                  file->header.store);
    return put_record(file, diag);
}

enum status archive_file_write(struct archive_file *file,
                               const struct message *e, bool stays,
                               struct diag *diag)
{
    const struct text texts[TEXTS] = {e->aggregate_type, e->aggregate_id,
                                      e->type, e->payload, e->metadata};
    struct buffer *out = &file->record;
    char id[UUID_TEXT_LEN + 1];

    uuid_format(&e->id, id);
    buffer_clear(out);
    buffer_printf(out, "%s %" PRId64 " %s %" PRId64 " %d %d %" PRId64,
                  stays ? "copy" : "event", e->position, id, e->sequence,
                  e->revision, e->partition, e->occurred_at);
    for (size_t i = 0; i < TEXTS; i++)
        buffer_printf(out, " %" PRId64,
                      texts[i].data != NULL ? (int64_t)texts[i].len : -1);
    buffer_append_char(out, '\n');
    for (size_t i = 0; i < TEXTS; i++) {
        buffer_append_text(out, texts[i]);
        buffer_append_char(out, '\n');
    }
    file->trailer.events++;
    return put_record(file, diag);
}

enum status archive_file_write_trailer(struct archive_file *file,
                                       struct diag *diag)
{
    enum status status = put(file, seal(file), diag);

    if (status == STATUS_OK && fflush(file->stream) != 0)
        return failed(file, "write", diag);
    return status;
}

/* --- reading -------------------------------------------------------------- */

static enum status damaged(const struct archive_file *file, const char *what,
                           struct diag *diag)
{
    if (ferror(file->stream))
        return failed(file, "read", diag);
    return diag_set(diag, STATUS_REFUSED,
                    "%s is damaged near byte %" PRId64 ": %s; use another "
                    "copy of the file",
                    file->path, file->offset,
                    feof(file->stream) ? "it ends too early" : what);
}

/* Returns the whole line, including its newline. */
static struct text read_line(struct archive_file *file, struct line *line)
{
    size_t len = 0;
    int c = 0;

    while (len < LINE_SIZE && c != '\n' &&
           (c = getc_unlocked(file->stream)) != EOF)
        line->bytes[len++] = (char)c;
    line->bad = c != '\n';
    line->rest = (struct text){line->bytes, line->bad ? len : len - 1};
    return (struct text){line->bytes, len};
}

static struct text take_word(struct line *line)
{
    const char *space = memchr(line->rest.data, ' ', line->rest.len);
    const struct text word = {line->rest.data,
                              space != NULL ? (size_t)(space - line->rest.data)
                                            : line->rest.len};
    const size_t used = word.len + (space != NULL);

    line->rest = (struct text){line->rest.data + used, line->rest.len - used};
    return word;
}

static int64_t take_number(struct line *line, int64_t min, int64_t max)
{
    const struct text word = take_word(line);
    int64_t value = 0;

    line->bad |= json_check(word, NULL, NULL) != STATUS_OK ||
                 !json_decode_int64(json_first(word), &value) || value < min ||
                 value > max;
    return line->bad ? 0 : value;
}

static struct uuid take_id(struct line *line)
{
    struct uuid id = {{0}};

    line->bad |= !uuid_parse(take_word(line), &id);
    return id;
}

enum status archive_file_read_header(struct archive_file *file,
                                     struct diag *diag)
{
    struct line line;
    struct text whole;
    int64_t version;

    if (fseek(file->stream, 0, SEEK_SET) != 0)
        return failed(file, "read", diag);
    start(file);
    whole = read_line(file, &line);
    if (whole.len > 0 && !text_equal(take_word(&line), TEXT_LITERAL(MAGIC)))
        return diag_set(diag, STATUS_REFUSED,
                        "%s is not a Moontide archive; if it is compressed, "
                        "decompress it first",
                        file->path);
    if (memchr(whole.data, '\r', whole.len) != NULL)
        return damaged(file, "its line endings were converted", diag);
    version = take_number(&line, 1, INT32_MAX);
    if (version > VERSION)
        return diag_set(diag, STATUS_REFUSED,
                        "%s has format version %" PRId64
                        "; read it with a newer release",
                        file->path, version);
    file->header.id = take_id(&line);
    file->header.store = take_number(&line, INT64_MIN, INT64_MAX);
    if (line.bad || line.rest.len > 0)
        return damaged(file, "the header is invalid", diag);
    count(file, whole);
    return STATUS_OK;
}

/* Reads in steps, so that a damaged length cannot allocate more memory than the
 * file has bytes. */
static bool read_record(struct archive_file *file, size_t len)
{
    struct buffer *record = &file->record;

    buffer_clear(record);
    while (record->len < len) {
        const size_t left = len - record->len;
        const size_t step = left < SIZE(ARCHIVE_READ_BYTES)
                                ? left
                                : SIZE(ARCHIVE_READ_BYTES);

        buffer_reserve(record, step);
        if (fread(record->data + record->len, 1, step, file->stream) != step)
            return false;
        record->len += step;
    }
    return true;
}

static enum status read_trailer(struct archive_file *file, struct text whole,
                                struct diag *diag)
{
    if (!text_equal(whole, seal(file)))
        return damaged(file, "its content does not match its digest", diag);
    if (getc_unlocked(file->stream) != EOF || ferror(file->stream))
        return damaged(file, "data follows its end", diag);
    return STATUS_OK;
}

static enum status read_texts(struct archive_file *file,
                              const int64_t lengths[TEXTS], struct message *e,
                              struct diag *diag)
{
    struct text *texts[TEXTS] = {&e->aggregate_type, &e->aggregate_id, &e->type,
                                 &e->payload, &e->metadata};
    size_t total = TEXTS, at = 0;

    for (size_t i = 0; i < TEXTS; i++)
        total += lengths[i] > 0 ? (size_t)lengths[i] : 0;
    if (!read_record(file, total))
        return damaged(file, "an event is incomplete", diag);
    for (size_t i = 0; i < TEXTS; i++) {
        if (lengths[i] >= 0)
            *texts[i] = (struct text){file->record.data + at,
                                      (size_t)lengths[i]};
        at += texts[i]->len;
        if (file->record.data[at++] != '\n')
            return damaged(file, "an event has a wrong length", diag);
    }
    e->key = e->aggregate_id;
    count(file, buffer_text(&file->record));
    file->trailer.events++;
    return STATUS_OK;
}

enum status archive_file_read(struct archive_file *file, struct message *e,
                              bool *stays, bool *more, struct diag *diag)
{
    struct line line;
    const struct text whole = read_line(file, &line);
    const struct text kind = take_word(&line);
    int64_t lengths[TEXTS];

    *more = !text_equal(kind, TEXT_LITERAL("end"));
    if (!*more)
        return read_trailer(file, whole, diag);
    *stays = text_equal(kind, TEXT_LITERAL("copy"));
    line.bad |= !*stays && !text_equal(kind, TEXT_LITERAL("event"));
    *e = (struct message){.position = take_number(&line, 1, INT64_MAX)};
    e->id = take_id(&line);
    e->sequence = take_number(&line, INT64_MIN, INT64_MAX);
    e->revision = (int)take_number(&line, INT32_MIN, INT32_MAX);
    e->partition = (int)take_number(&line, INT32_MIN, INT32_MAX);
    e->occurred_at = take_number(&line, INT64_MIN, INT64_MAX);
    for (size_t i = 0; i < TEXTS; i++) /* only the metadata may be absent */
        lengths[i] = take_number(&line, i + 1 < TEXTS ? 0 : -1, INT32_MAX);
    if (line.bad || line.rest.len > 0)
        return damaged(file, "the line of an event is invalid", diag);
    count(file, whole);
    return read_texts(file, lengths, e, diag);
}
