#include "engine/rows/fingerprint.h"

#include "base/digest.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static struct fingerprint make(const char *sources, const char *key,
                               const char *shape, int64_t revision,
                               const char *code)
{
    struct fingerprint f = {.part = {""}};

    memcpy(f.part[FINGERPRINT_SOURCES], sources, strlen(sources) + 1);
    memcpy(f.part[FINGERPRINT_KEY], key, strlen(key) + 1);
    memcpy(f.part[FINGERPRINT_SHAPE], shape, strlen(shape) + 1);
    fingerprint_set_code(f.part[FINGERPRINT_CODE], revision, code);
    fingerprint_set_code(f.files, revision, code);
    return f;
}

static struct stored_fingerprint store(struct fingerprint f)
{
    struct stored_fingerprint stored = {.has_note = false};

    fingerprint_accept(&stored, &f);
    return stored;
}

static struct fingerprint_change compare(struct fingerprint before,
                                         const struct fingerprint *declared)
{
    const struct stored_fingerprint stored = store(before);

    return fingerprint_compare(&stored, declared);
}

static void nothing_stored_is_a_new_one(void **state)
{
    const struct fingerprint f = make("a", "b", "c", 1, "d");
    const struct stored_fingerprint none = {.has_note = false};

    (void)state;
    assert_int_equal(fingerprint_compare(&none, &f).verdict, FINGERPRINT_NEW);
    assert_int_equal(compare(f, &f).verdict, FINGERPRINT_EQUAL);
}

static void each_of_the_first_three_is_a_change(void **state)
{
    const struct fingerprint f = make("a", "b", "c", 1, "d");

    (void)state;
    for (int i = 0; i < FINGERPRINT_CODE; i++) {
        struct fingerprint before = f;
        struct fingerprint_change change;

        before.part[i][0] = 'x';
        change = compare(before, &f);
        assert_int_equal(change.verdict, FINGERPRINT_CHANGED);
        for (int p = 0; p < FINGERPRINT_PARTS; p++)
            assert_int_equal(change.part[p], p == i);
        assert_false(change.reverted);
    }
}

static void only_a_higher_revision_asks_for_a_rebuild(void **state)
{
    const struct fingerprint f = make("a", "b", "c", 40, "d");

    (void)state;
    assert_string_equal(f.part[FINGERPRINT_CODE], "14.d");
    assert_int_equal(compare(make("a", "b", "c", 40, "x"), &f).verdict,
                     FINGERPRINT_OLDER_CODE);
    assert_int_equal(compare(make("a", "b", "c", 41, "d"), &f).verdict,
                     FINGERPRINT_OLDER_CODE);
    assert_int_equal(compare(make("a", "b", "c", 39, "d"), &f).verdict,
                     FINGERPRINT_REBUILD_DUE);
}

static void a_rebuild_keeps_what_was_before_it(void **state)
{
    const struct fingerprint one = make("a", "b", "c", 1, "d");
    const struct fingerprint two = make("a", "k", "c", 1, "e");
    struct stored_fingerprint stored = {.has_note = false}, accepted;

    (void)state;
    fingerprint_rebuild(&stored, &one);
    assert_false(fingerprint_was_replaced(&stored));
    /* The second rebuild changes nothing. */
    for (int i = 0; i < 2; i++) {
        fingerprint_rebuild(&stored, &two);
        assert_string_equal(stored.part[FINGERPRINT_KEY], "k");
        assert_string_equal(stored.former[FINGERPRINT_KEY], "b");
    }
    assert_int_equal(fingerprint_compare(&stored, &one).verdict,
                     FINGERPRINT_CHANGED);
    assert_true(fingerprint_compare(&stored, &one).reverted);
    accepted = stored;
    fingerprint_accept(&accepted, &one);
    assert_string_equal(accepted.part[FINGERPRINT_KEY], "b");
    assert_string_equal(accepted.former[FINGERPRINT_KEY], "b");
    fingerprint_rebuild(&stored, &one);
    assert_string_equal(stored.former[FINGERPRINT_KEY], "k");
}

static void old_digests_match_only_until_they_are_renewed(void **state)
{
    struct fingerprint f = make("a", "b", "c", 1, "d");
    const struct fingerprint other = make("a", "k", "c", 1, "d");
    struct stored_fingerprint stored = store(make("a", "old", "raw", 1, "d"));

    (void)state;
    strcpy(f.earlier_keys[1], "old");
    strcpy(f.raw_shape, "raw");
    assert_int_equal(fingerprint_compare(&stored, &f).verdict,
                     FINGERPRINT_CHANGED);
    stored.old_digests = true;
    assert_int_equal(fingerprint_compare(&stored, &f).verdict,
                     FINGERPRINT_EQUAL);
    /* A deployment of changed scripts must not prevent their rollback. */
    fingerprint_renew(&stored, &other);
    assert_true(stored.old_digests);
    fingerprint_renew(&stored, &f);
    assert_false(stored.old_digests);
    assert_string_equal(stored.part[FINGERPRINT_KEY], "b");
    assert_string_equal(stored.part[FINGERPRINT_SHAPE], "c");
}

static void the_largest_revision_fits_beside_a_digest(void **state)
{
    static const char digest[] = "0123456789abcdefghijklmn";
    const struct fingerprint f = make(digest, digest, digest, INT32_MAX,
                                      digest);
    const struct fingerprint g = make(digest, digest, digest, 1, digest);

    (void)state;
    assert_int_equal(strlen(digest), DIGEST_LEN);
    assert_string_equal(f.part[FINGERPRINT_CODE],
                        "zik0zj.0123456789abcdefghijklmn");
    assert_int_equal(strlen(f.part[FINGERPRINT_CODE]), FINGERPRINT_PART_MAX);
    assert_int_equal(compare(f, &f).verdict, FINGERPRINT_EQUAL);
    assert_int_equal(compare(f, &g).verdict, FINGERPRINT_OLDER_CODE);
}

static void what_changed_is_said_in_words(void **state)
{
    struct fingerprint f = make("a", "b", "c", 1, "d");
    struct fingerprint_change change;
    struct buffer out = BUFFER_EMPTY;

    (void)state;
    change = compare(make("x", "y", "c", 1, "d"), &f);
    fingerprint_describe(&change, &out);
    assert_string_equal(out.data, "its source, aggregates or event types and "
                                  "its key or number of partitions");
    buffer_clear(&out);
    change = compare(make("a", "y", "z", 1, "z"), &f);
    fingerprint_describe(&change, &out);
    assert_string_equal(out.data,
                        "its key or number of partitions, its stored shape "
                        "(fields, tables) and its code");
    buffer_free(&out);
}

static void a_retracting_reader_cannot_accept_an_unknown_past(void **state)
{
    struct fingerprint plain = make("a", "b", "c", 1, "d");
    struct fingerprint retracting = make("a.r", "b", "c", 1, "d");
    const struct fingerprint unknown = make("?", "?", "?", 0, "?");

    (void)state;
    assert_null(compare(unknown, &plain).needs_rebuild);
    assert_non_null(compare(unknown, &retracting).needs_rebuild);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_stored_is_a_new_one),
        cmocka_unit_test(each_of_the_first_three_is_a_change),
        cmocka_unit_test(only_a_higher_revision_asks_for_a_rebuild),
        cmocka_unit_test(a_rebuild_keeps_what_was_before_it),
        cmocka_unit_test(old_digests_match_only_until_they_are_renewed),
        cmocka_unit_test(a_retracting_reader_cannot_accept_an_unknown_past),
        cmocka_unit_test(the_largest_revision_fits_beside_a_digest),
        cmocka_unit_test(what_changed_is_said_in_words),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
