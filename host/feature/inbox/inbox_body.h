/*
 * Inbox body -- undoes the encoding of a received body.
 */
#ifndef HOST_FEATURE_INBOX_INBOX_BODY_H
#define HOST_FEATURE_INBOX_INBOX_BODY_H

#include "base/arena.h"
#include "base/status.h"

/** Detects gzip by its first bytes, which cannot start a JSON text. Headers are
 * not used, because senders label compression in many ways, or not at all. */
bool inbox_body_is_gzip(struct text body);

/** INVALID: the data is damaged, or has more than `limit` bytes. */
enum status inbox_body_decompress(struct text body, size_t limit,
                                  struct arena *arena, struct text *out,
                                  struct diag *diag) MUST_CHECK;

/** The body without a UTF-8 byte order mark. */
struct text inbox_body_without_bom(struct text body);

#endif
