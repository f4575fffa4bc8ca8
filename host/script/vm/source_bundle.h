/*
 * Source bundle -- a serialized source set, which is the text of a release.
 * Processes pass it to each other, and the database stores it. Anyone may have
 * changed the bytes, so the reader trusts no length, and runs nothing.
 */
#ifndef HOST_SCRIPT_VM_SOURCE_BUNDLE_H
#define HOST_SCRIPT_VM_SOURCE_BUNDLE_H

#include "base/buffer.h"
#include "script/vm/source_set.h"

/* A statement may carry a bundle in hexadecimal, and MariaDB's default
 * max_allowed_packet is 16 MiB. */
#define SOURCE_BUNDLE_MAX_MIB 7

/** Appends the serialized form of a sealed source set. */
void source_bundle_write(const struct source_set *set, struct buffer *out);

/**
 * Reads a bundle into a new sealed set, copying everything. On OK, the caller
 * must call source_set_free. INVALID if the bytes are malformed.
 */
enum status source_bundle_read(struct text bytes, struct source_set **set,
                               struct diag *diag) MUST_CHECK;

#endif
