#include "front/http/ticket.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* The holder of a ticket may choose where to start. Every other parameter is
 * signed, including any that is added later. */
static bool is_signed(const char *name)
{
    static const char *const unsigned_names[] = {
        ADMIN_TICKET_PARAM, "ttl", "after", "start", "limit", NULL};

    for (size_t i = 0; unsigned_names[i] != NULL; i++)
        if (strcmp(name, unsigned_names[i]) == 0)
            return false;
    return true;
}

void admin_ticket_make(const struct admin_request *request, const char *secret,
                       int64_t expiry, char ticket[ADMIN_TICKET_SIZE])
{
    unsigned char mac[crypto_auth_hmacsha256_BYTES];
    crypto_auth_hmacsha256_state state;
    struct buffer signed_text = BUFFER_EMPTY;
    int len = snprintf(ticket, ADMIN_TICKET_SIZE, "%" PRId64 ".", expiry);

    buffer_printf(&signed_text, "moontide event ticket %s", ticket);
    for (size_t i = 0; i < request->query.count; i++) {
        const struct admin_field *field = &request->query.items[i];

        if (!is_signed(field->name))
            continue;
        buffer_printf(&signed_text, "%zu:%s%zu:", strlen(field->name),
                      field->name, field->value.len);
        buffer_append_text(&signed_text, field->value);
    }
    crypto_auth_hmacsha256_init(&state, (const unsigned char *)secret,
                                strlen(secret));
    crypto_auth_hmacsha256_update(
        &state, (const unsigned char *)signed_text.data, signed_text.len);
    crypto_auth_hmacsha256_final(&state, mac);
    sodium_bin2base64(ticket + len, ADMIN_TICKET_SIZE - (size_t)len, mac,
                      sizeof(mac), BASE64);
    buffer_free(&signed_text);
}

bool admin_ticket_valid(const struct admin_request *request, const char *secret,
                        const char *ticket)
{
    int64_t expiry = strtoll(ticket, NULL, 10);
    char wanted[ADMIN_TICKET_SIZE];

    if (secret[0] == '\0' || expiry <= clock_now(NULL) / CLOCK_SECOND)
        return false;
    admin_ticket_make(request, secret, expiry, wanted);
    return strlen(ticket) == strlen(wanted) &&
           sodium_memcmp(ticket, wanted, strlen(wanted)) == 0;
}
