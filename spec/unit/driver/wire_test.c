#include "base/clock.h"
#include "driver/net/cloudevent.h"
#include "driver/net/webhook.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define SECRET    "whsec_b2xkb2xkb2xkb2xkb2xkb2xkb2xkb2xk"
#define OTHER     "whsec_bmV3bmV3bmV3bmV3bmV3bmV3bmV3bmV3"
#define SIGNED_AT (1700000000 * CLOCK_SECOND)
/* From `openssl dgst -sha256 -hmac KEY` over "m1.1700000000.{}". */
#define SIGNATURE "v1,6h0fb8AvemEdRP4RBGqYZPjhRx5xgswQeanwj8T1kKY="

static enum status decode(const char *name, const char *value, const char *body,
                          struct arena *arena, struct cloudevent *event)
{
    const struct wire_header header = {text_of(name), text_of(value)};
    const struct wire_message message = {
        .headers = &header, .header_count = 1, .body = text_of(body)};
    struct diag diag;

    return cloudevent_decode(&message, arena, event, &diag);
}

static void reads_each_spelling(void **state)
{
    static const char *const cases[][5] = {
        /* header, value, body, id, payload */
        {"CE-Id", "a%20%e2%82%AC", "1", "a \xe2\x82\xac", "1"},
        {"ce-id", "5%x 9%", "1", "5%x 9%", "1"},
        {"ce-id", "\"a \\\"b\"", "1", "a \"b", "1"},
        {"ce_id", "a%20", "1", "a%20", "1"},
        {"cloudEvents:id", "a", "", "a", ""},
        {"cloudEvents_id", "a", "1", "a", "1"},
        {"Event-Id", "a", "{\"id\":2}", "a", "{\"id\":2}"},
        {"id", "a", "x", "a", "x"},
        {"x", "", "{\"specversion\":\"1.0\",\"id\":7,\"data\":[1.0]}", "7",
         "[1.0]"},
        {"Content-Type", "application/cloudevents+json; charset=utf-8",
         "{\"id\":\"\\u0061\",\"time\":null,\"data_base64\":\"WzFd\"}", "a",
         "[1]"},
    };
    struct arena arena = ARENA_EMPTY;
    struct cloudevent event;

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(
            decode(cases[i][0], cases[i][1], cases[i][2], &arena, &event),
            STATUS_OK);
        assert_string_equal(arena_string(&arena, event.id), cases[i][3]);
        assert_string_equal(arena_string(&arena, event.payload), cases[i][4]);
    }
    assert_int_equal(decode("ce_hlc", "9007199254740993", "1", &arena, &event),
                     STATUS_OK);
    assert_int_equal(event.hlc, INT64_C(9007199254740993));
    arena_free(&arena);
}

static void refuses_malformed_attributes(void **state)
{
    static const char *const cases[][3] = {
        {"ce-id", "%00", "1"},
        {"ce-type", "%C0%A0", "1"},
        {"ce_time", "yesterday", "1"},
        {"ce_resend", "-1", "1"},
        {"ce_hlc", "9223372036854775808", "1"},
        {"content-type", "application/cloudevents+json", "{"},
        {"content-type", "application/cloudevents+json", "[]"},
        {"x", "", "{\"specversion\":\"1.0\",\"data_base64\":\"!\"}"},
    };
    struct arena arena = ARENA_EMPTY;
    struct cloudevent event;

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
        assert_int_equal(
            decode(cases[i][0], cases[i][1], cases[i][2], &arena, &event),
            STATUS_INVALID);
    arena_free(&arena);
}

static bool verifies(const char *secret, const char *id, const char *body,
                     const char *signature, int64_t age_s)
{
    const struct wire_header headers[] = {
        {text_of("Webhook-Id"), text_of(id)},
        {text_of("webhook-timestamp"), text_of("1700000000")},
        {text_of("webhook-signature"), text_of(signature)},
    };
    const struct wire_message request = {
        .headers = headers, .header_count = 3, .body = text_of(body)};

    return webhook_verify(WEBHOOK_STANDARD, secret, &request,
                          SIGNED_AT + age_s * CLOCK_SECOND, NULL) == STATUS_OK;
}

static void accepts_only_recent_matching_signatures(void **state)
{
    (void)state;
    assert_true(verifies(SECRET, "m1", "{}", SIGNATURE, 300));
    assert_true(
        verifies(OTHER " " SECRET, "m1", "{}", "v1a,x " SIGNATURE, -300));
    assert_false(verifies(SECRET, "m1", "{}", SIGNATURE, 301));
    assert_false(verifies(SECRET, "m1", "{}", SIGNATURE, -301));
    assert_false(verifies(OTHER, "m1", "{}", SIGNATURE, 0));
    assert_false(verifies(SECRET, "m2", "{}", SIGNATURE, 0));
    assert_false(verifies(SECRET, "m1", "{} ", SIGNATURE, 0));
    assert_false(verifies(SECRET, "m1", "{}", "v1,", 0));
    assert_false(verifies(SECRET, "m1", "{}", NULL, 0));
    assert_false(verifies("", "m1", "{}", " ", 0));
}

#define BODY "{\"id\":\"evt_1\",\"type\":\"paid\",\"n\":\"é\"}"

/* The signatures are from @octokit/webhooks-methods 6.0.0, @shopify/shopify-api
 * 13.1.0, and the Python packages stripe 17.2.0 and svix 2.9.1. */
static void accepts_what_the_services_sign(void **state)
{
    static const struct {
        const char *scheme, *secret, *wrong, *header, *value;
        bool expires;
    } cases[] = {
        {"github", "two words", "two", "x-hub-signature-256",
         "sha256="
         "e1e0f631bdbfc295f44e7a092cb430a2e0221ff466e0e248df4f7603e60a0ed0",
         false},
        {"shopify", "old shpss_0123", "old", "x-shopify-hmac-sha256",
         "PsLrnyrX/Dag7abUHvFklvU/935eZRTLzNRvZvkT8lk=", false},
        {"stripe", "old whsec_0123", "old", "stripe-signature",
         "t=1700000000,v1=00,v1="
         "bd4d88269eabde7a3837b63db8a608f9328370c5d6a227c6d3431c4fdfb27b19,v0="
         "00",
         true},
        {"svix", "whsec_YWJjYWJjYWJjYWJjYWJjYWJjYWJjYWJj", OTHER,
         "svix-signature",
         "v1,arr+eP85xBsTULAkPUv+EWMAcyapDjtOtGKN1iPrPM8=", true},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        const struct wire_header headers[] = {
            {text_of("svix-id"), text_of("msg_1")},
            {text_of("svix-timestamp"), text_of("1700000000")},
            {text_of(cases[i].header), text_of(cases[i].value)}};
        struct wire_message m = {
            .headers = headers, .header_count = 3, .body = text_of(BODY)};
        enum webhook_scheme scheme = webhook_scheme(cases[i].scheme);
        const char *secret = cases[i].secret;

        assert_int_equal(STATUS_OK,
                         webhook_verify(scheme, secret, &m, SIGNED_AT, NULL));
        assert_int_equal(cases[i].expires ? STATUS_REFUSED : STATUS_OK,
                         webhook_verify(scheme, secret, &m,
                                        SIGNED_AT + 301 * CLOCK_SECOND, NULL));
        assert_int_equal(STATUS_REFUSED, webhook_verify(scheme, cases[i].wrong,
                                                        &m, SIGNED_AT, NULL));
        m.body.len--;
        assert_int_equal(STATUS_REFUSED,
                         webhook_verify(scheme, secret, &m, SIGNED_AT, NULL));
    }
}

static void reads_a_dotted_stamp_and_ignores_a_malformed_one(void **state)
{
    static const struct {
        const char *text;
        int64_t stamp;
    } cases[] = {{"000000000000002.00007", 2 * 65536 + 7},
                 {"140737488355327.65535", INT64_MAX},
                 {"140737488355328.0", 0},
                 {"1.65536", 0},
                 {"-1.1", 0},
                 {"1.1.1", 0},
                 {"1.", 0},
                 {".1", 0},
                 {"12", 0}};
    struct arena arena = ARENA_EMPTY;
    struct cloudevent event;

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(
            decode("forze_hlc", cases[i].text, "1", &arena, &event), STATUS_OK);
        assert_int_equal(event.hlc, cases[i].stamp);
    }
    arena_free(&arena);
}

static void carries_bytes_in_each_binding(void **state)
{
    const struct cloudevent event = {
        .id = TEXT_LITERAL("m"),
        .payload = {"\0\xff\n", 3},
        .content_type = TEXT_LITERAL("application/avro")};
    struct arena arena = ARENA_EMPTY;
    struct wire_message wire;
    struct cloudevent back;

    (void)state;
    for (enum cloudevent_binding b = 0; b <= CLOUDEVENT_AMQP; b++) {
        assert_int_equal(cloudevent_encode(&event, b, &arena, &wire, NULL),
                         STATUS_OK);
        if (b == CLOUDEVENT_STRUCTURED)
            assert_non_null(
                strstr(wire.body.data,
                       "\"application/avro\",\"data_base64\":\"AP8K\""));
        else
            assert_string_equal(wire_header(&wire, "content-type").data,
                                "application/avro");
        assert_int_equal(cloudevent_decode(&wire, &arena, &back, NULL),
                         STATUS_OK);
        assert_true(text_equal(back.payload, event.payload));
    }
    arena_free(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reads_each_spelling),
        cmocka_unit_test(refuses_malformed_attributes),
        cmocka_unit_test(reads_a_dotted_stamp_and_ignores_a_malformed_one),
        cmocka_unit_test(carries_bytes_in_each_binding),
        cmocka_unit_test(accepts_only_recent_matching_signatures),
        cmocka_unit_test(accepts_what_the_services_sign),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
