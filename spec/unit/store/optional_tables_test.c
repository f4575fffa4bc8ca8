/* The rules for optional tables, applied to each one in TABLE_MAP. */
/* Tags: #wide */
#include "db_support.h"

#include "store/schema/schema.h"

static bool exists(struct fixture *f, const struct names *names, int id)
{
    bool found;

    ok(f, schema_has_table(f->db, names, (enum table_id)id, &found, &f->diag));
    return found;
}

static void ddl(struct fixture *f, const char *verb, const char *table,
                const char *rest)
{
    char text[160];

    snprintf(text, sizeof(text), "%s TABLE %s %s", verb, table, rest);
    ok(f, db_script(f->db, text_of(text), DB_HOST, &f->diag));
}

static void check_table(struct fixture *f, const struct names *names, int id)
{
    struct schema_options unused = {.names = names, .partitions = 4};
    struct schema_options used = unused;
    struct buffer report = BUFFER_EMPTY;

    used.optional = TABLE_BIT(id);
    ddl(f, "DROP", names->table[id], "");
    ok(f, schema_verify(f->db, &unused, &f->diag));
    ok(f, schema_prepare(f->db, &unused, &f->diag));
    assert_int_equal(schema_prepare(f->db, &used, &f->diag), STATUS_CONFIG);
    assert_non_null(strstr(f->diag.message, names->table[id]));

    unused.create = used.create = true;
    ok(f, schema_prepare(f->db, &unused, &f->diag));
    assert_false(exists(f, names, id));
    ok(f, schema_prepare(f->db, &used, &f->diag));
    assert_true(exists(f, names, id));

    ddl(f, "DROP", names->table[id], "");
    ddl(f, "CREATE", names->table[id], "(unrelated INTEGER)");
    ok(f, schema_prepare(f->db, &unused, &f->diag));
    assert_int_equal(schema_prepare(f->db, &used, &f->diag), STATUS_REFUSED);

    ddl(f, "DROP", names->table[id], "");
    ok(f, schema_upgrade(f->db, &unused, &report, &f->diag));
    assert_non_null(strstr(report.data, names->table[id]));
    assert_true(exists(f, names, id));
    buffer_free(&report);
}

static void an_optional_table_is_required_only_when_used(void **state)
{
    struct fixture *f = *state;
    struct names names;
    struct schema_options options = {
        .names = &names, .partitions = 4, .create = true};

    names_default(&names);
    ok(f, names_prefix(&names, "app_", &f->diag));
    assert_false(exists(f, &names, TABLE_COUNT - 1));
    ok(f, schema_prepare(f->db, &options, &f->diag));
    assert_true(exists(f, &names, TABLE_COUNT - 1));
    for (int id = TABLE_FIRST_OPTIONAL; id < TABLE_COUNT; id++)
        check_table(f, &names, id);
}

/* A plain name could collide with an application's table, and a longer name
 * could make a valid schema.prefix too long. */
static void new_tables_keep_version_1_configurations_valid(void **state)
{
    struct names names;

    (void)state;
    names_default(&names);
    assert_int_equal(TABLE_FIRST_OPTIONAL, 26);
    for (int id = TABLE_FIRST_OPTIONAL; id < TABLE_COUNT; id++) {
        assert_memory_equal(names.table[id], "MOONTIDE_", strlen("MOONTIDE_"));
        assert_true(strlen(names.table[id]) <=
                    strlen(names.table[TABLE_UNDELIVERED]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        on_sqlite(an_optional_table_is_required_only_when_used),
        on_postgres(an_optional_table_is_required_only_when_used),
        on_mariadb(an_optional_table_is_required_only_when_used),
        cmocka_unit_test(new_tables_keep_version_1_configurations_valid),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
