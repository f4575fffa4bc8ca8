/* The table of small state. */
/* Tags: #wide */
#include "db_support.h"

#include "store/schema/schema.h"
#include "store/schema/state_table.h"

struct rig {
    struct fixture *f;
    struct names names;
    struct catalog *catalog;
    struct state_table state;
    struct arena arena;
};

static void open_rig(struct rig *rig, struct fixture *f)
{
    const struct schema_options options = {
        .names = &rig->names, .partitions = 4, .create = true};

    *rig = (struct rig){.f = f};
    names_default(&rig->names);
    ok(f, schema_prepare(f->db, &options, &f->diag));
    ok(f, catalog_open(db_dialect(f->db), rig->names.fill, &rig->catalog,
                       &f->diag));
    db_use_catalog(f->db, rig->catalog);
    ok(f, db_begin(f->db, &f->diag));
    rig->state = state_table_of(f->db, &rig->names);
}

static void close_rig(struct rig *rig)
{
    ok(rig->f, db_commit(rig->f->db, NULL, &rig->f->diag));
    catalog_close(rig->catalog);
    arena_free(&rig->arena);
}

static const char *get(struct rig *rig, const char *name, const char *key)
{
    const char *value;

    ok(rig->f, state_table_get(&rig->state, "k", name, key, &rig->arena, &value,
                               &rig->f->diag));
    return value;
}

static size_t count(struct rig *rig, const char *name)
{
    struct state_row *rows;
    size_t nrows;

    ok(rig->f, state_table_list(&rig->state, "k", name, &rig->arena, &rows,
                                &nrows, &rig->f->diag));
    return nrows;
}

static void rows_are_put_replaced_listed_and_deleted(void **state)
{
    struct fixture *f = *state;
    struct rig rig;

    open_rig(&rig, f);
    ok(f, state_table_put(&rig.state, "k", "a", "", "old", &f->diag));
    ok(f, state_table_put(&rig.state, "k", "a", "", "new", &f->diag));
    ok(f, state_table_put(&rig.state, "k", "a", "x", "", &f->diag));
    ok(f, state_table_put(&rig.state, "k", "A", "x", "upper", &f->diag));
    ok(f, state_table_put(&rig.state, "other", "a", "", "other", &f->diag));
    assert_string_equal(get(&rig, "a", ""), "new");
    assert_string_equal(get(&rig, "a", "x"), "");
    assert_null(get(&rig, "a", "X"));
    assert_int_equal(count(&rig, NULL), 3);
    assert_int_equal(count(&rig, "a"), 2);

    ok(f, state_table_delete(&rig.state, "k", "a", "x", &f->diag));
    assert_int_equal(count(&rig, "a"), 1);
    ok(f, state_table_delete(&rig.state, "k", "a", NULL, &f->diag));
    assert_int_equal(count(&rig, NULL), 1);
    assert_string_equal(get(&rig, "A", "x"), "upper");
    close_rig(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        on_every_driver(rows_are_put_replaced_listed_and_deleted),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
