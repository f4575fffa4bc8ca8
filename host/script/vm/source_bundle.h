/*
 * Source bundle -- a serialized source set. The checking process writes it and
 * the workers load it, so all run the same files even if the disk has changed.
 * A script could have tampered with the bytes, so the reader trusts no length.
 */
#ifndef HOST_SCRIPT_VM_SOURCE_BUNDLE_H
#define HOST_SCRIPT_VM_SOURCE_BUNDLE_H

#include "base/buffer.h"
#include "script/vm/source_set.h"

/** Appends the serialized form of a sealed source set. */
void source_bundle_write(const struct source_set *set, struct buffer *out);

/**
 * Reads a bundle into a new sealed set, copying everything. On OK, the caller
 * must call source_set_free. INVALID if the bytes are malformed.
 */
enum status source_bundle_read(struct text bytes, struct source_set **set,
                               struct diag *diag) MUST_CHECK;

#endif
