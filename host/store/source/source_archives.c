#include "store/source/source_archives.h"

#include <strings.h>

#define MARKS "HIGH_WATER_MARK_STORE"
#define MORE  "... (see its status)"

bool source_archives_are_possible(const struct source_declaration *declared)
{
    return declared->text[SOURCE_MARKS] != NULL &&
           text_equal(text_of(declared->text[SOURCE_MARKS_TOPIC]),
                      TEXT_LITERAL(TOPIC_EVENT_STORE));
}

/* Finds a table that has the schema and the prefix of the table of marks. */
static enum status find(struct source_table *table, const char *name,
                        const char **quoted, struct diag *diag)
{
    const char *marks = table->declared->text[SOURCE_MARKS];
    const char *dot = strchr(marks, '.');
    const size_t len = strlen(marks);
    size_t prefix = dot != NULL ? (size_t)(dot + 1 - marks) : 0;
    struct buffer whole = BUFFER_EMPTY;
    enum status status;

    if (*quoted != NULL)
        return STATUS_OK;
    if (len >= strlen(MARKS) &&
        strcasecmp(marks + len - strlen(MARKS), MARKS) == 0)
        prefix = len - strlen(MARKS);
    buffer_printf(&whole, "%.*s%s", (int)prefix, marks, name);
    status = source_table_find(table, whole.data, quoted, diag);
    if (status == STATUS_CONFIG)
        diag_set(diag, status,
                 "the store has archives, so its older events cannot be read "
                 "without %s; grant SELECT on it, or create a view with that "
                 "name if the table is renamed",
                 whole.data);
    buffer_free(&whole);
    return status;
}

static enum status take_file(void *arg, const struct text *cells,
                             struct diag *diag)
{
    struct buffer *files = arg;

    (void)diag;
    buffer_append_string(files, files->len > 0 ? ", " : "");
    buffer_append_text(files, cells[0]);
    return STATUS_OK;
}

enum status source_archives_list(struct source_table *table,
                                 char files[SOURCE_ARCHIVES_SIZE],
                                 struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;
    enum status status = find(table, "MOONTIDE_ARCHIVES", &table->archives,
                              diag);

    if (status == STATUS_OK) {
        buffer_clear(&table->sql);
        buffer_printf(&table->sql,
                      "SELECT a.file FROM %s a WHERE a.state NOT IN "
                      "('writing', 'restored') ORDER BY a.created_at",
                      table->archives);
        status = source_table_run(table, NULL, 0, take_file, &list, diag);
    }
    text_clean(buffer_text(&list), files, SOURCE_ARCHIVES_SIZE - strlen(MORE));
    if (strlen(files) < list.len)
        memcpy(files + strlen(files), MORE, sizeof(MORE));
    buffer_free(&list);
    return status == STATUS_CONFIG || status == STATUS_PERMANENT ? STATUS_OK
                                                                 : status;
}

struct skipping {
    struct source_entry *next, *last;
};

static enum status take_archived(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    struct skipping *s = arg;
    int64_t position = 0;
    enum status status = source_table_position(cells[0], &position, diag);

    while (s->next < s->last && s->next->message.position < position)
        s->next++;
    if (s->next->message.position == position) {
        s->next->is_event = false;
        s->next->row = NULL;
    }
    return status;
}

enum status source_archives_skip(struct source_table *table,
                                 struct source_chunk *chunk, struct diag *diag)
{
    enum status status;

    if (chunk->count == 0 || chunk->entries[0].message.position > chunk->start)
        return STATUS_OK;
    if (chunk->doubts.at[SOURCE_DOUBT_GAP] <= chunk->start)
        chunk->doubts.at[SOURCE_DOUBT_GAP] = 0;
    status = find(table, "MOONTIDE_ARCHIVES", &table->archives, diag);
    if (status == STATUS_OK)
        status = find(table, "MOONTIDE_CLOSED_STREAMS", &table->closed, diag);
    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        struct skipping s = {chunk->entries, chunk->entries + chunk->count - 1};
        const struct db_value params[] = {db_integer(s.next->message.position),
                                          db_integer(s.last->message.position)};

        buffer_clear(&table->sql);
        buffer_printf(&table->sql,
                      "SELECT t.global_position FROM %s t JOIN %s c ON "
                      "c.aggregate_type = t.aggregate_type AND c.aggregate_id "
                      "= t.aggregate_id JOIN %s a ON a.id = c.archive_id WHERE "
                      "a.state <> 'writing' AND t.global_position BETWEEN ?1 "
                      "AND ?2 ORDER BY t.global_position",
                      table->parts[i].name, table->closed, table->archives);
        status = source_table_run(table, params, 2, take_archived, &s, diag);
    }
    return status;
}
