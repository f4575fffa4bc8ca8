#include "store/source/source_piece.h"

/* In UTF-16 units or bytes. The server sends a byte as four characters. */
#define PIECE_LENGTH ((size_t)16000)

/* Appends 1 if a boundary at `index` would split a surrogate pair, else 0. */
static void add_shift(struct buffer *sql, const char *content, size_t index)
{
    if (index == 1)
        buffer_append_char(sql, '0');
    else
        buffer_printf(sql,
                      "CASE WHEN ASCII(CAST(SUBSTRING(%s FROM %zu FOR 1) AS "
                      "VARCHAR(2))) BETWEEN 56320 AND 57343 THEN 1 ELSE 0 END",
                      content, index);
}

static void add_piece(struct buffer *sql, const char *content, size_t from)
{
    buffer_printf(sql, "SUBSTRING(%s FROM %zu + ", content, from);
    add_shift(sql, content, from);
    buffer_printf(sql, " FOR %zu + ", PIECE_LENGTH);
    add_shift(sql, content, from + PIECE_LENGTH);
    buffer_append_string(sql, " - ");
    add_shift(sql, content, from);
    buffer_append_char(sql, ')');
}

void source_piece_select(struct source_table *table,
                         const struct source_part *part, enum source_role role)
{
    if (part->unbounded[role])
        add_piece(&table->sql, part->content[role], 1);
    else
        buffer_append_string(&table->sql, part->content[role]);
}

struct pieces {
    struct buffer whole;
    size_t last; /* bytes in the last piece */
    bool found;
};

/* A shifted start makes a full piece one unit shorter. */
static bool may_continue(size_t bytes)
{
    return bytes >= PIECE_LENGTH - 1;
}

static enum status take_piece(void *arg, const struct text *cells,
                              struct diag *diag)
{
    struct pieces *pieces = arg;

    (void)diag;
    buffer_append_text(&pieces->whole, cells[0]);
    pieces->last = cells[0].len;
    pieces->found = true;
    return STATUS_OK;
}

static enum status complete_cell(struct source_table *table,
                                 const struct source_part *part,
                                 struct source_row *row, enum source_role role,
                                 struct arena *arena, struct diag *diag)
{
    const struct db_value position = db_integer(row->position);
    struct pieces pieces = {.last = row->cells[role].len};
    enum status status = STATUS_OK;

    buffer_append_text(&pieces.whole, row->cells[role]);
    for (size_t from = 1 + PIECE_LENGTH;
         status == STATUS_OK && may_continue(pieces.last);
         from += PIECE_LENGTH) {
        buffer_clear(&table->sql);
        buffer_append_string(&table->sql, "SELECT ");
        add_piece(&table->sql, part->content[role], from);
        buffer_printf(&table->sql, " FROM %s t WHERE %s = ?1", part->name,
                      part->content[SOURCE_POSITION]);
        pieces.found = false;
        status = source_table_run(table, &position, 1, take_piece, &pieces,
                                  diag);
        if (status == STATUS_OK && !pieces.found)
            status = diag_set(diag, STATUS_CONFLICT,
                              "row %lld was deleted while it was being read",
                              (long long)row->position);
    }
    row->cells[role] = arena_copy(arena, buffer_text(&pieces.whole));
    buffer_free(&pieces.whole);
    return status;
}

enum status source_piece_complete(struct source_table *table,
                                  const struct source_part *part,
                                  struct source_row *row, struct arena *arena,
                                  size_t *bytes, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (enum source_role role = 0; status == STATUS_OK && role < SOURCE_ROLES;
         role++) {
        if (part->unbounded[role] && may_continue(row->cells[role].len))
            status = complete_cell(table, part, row, role, arena, diag);
        *bytes += row->cells[role].len;
    }
    return status;
}
