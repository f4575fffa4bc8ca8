/*
 * Descriptor -- blocking reads and writes on inherited descriptors. Any process
 * that shares a pipe or terminal can make it non-blocking at any time, so these
 * functions wait instead of failing with EAGAIN.
 */
#ifndef HOST_BASE_DESCRIPTOR_H
#define HOST_BASE_DESCRIPTOR_H

#include "base/attribute.h"
#include "base/text.h"

#include <sys/types.h>

/** Like a blocking read(2), including EINTR. */
ssize_t descriptor_read(int fd, char *out, size_t size) NONNULL(2);

/** Writes all bytes, or returns false and sets errno. A signal ends the wait
 * with EINTR, so that a command can be stopped while its reader is stalled. */
bool descriptor_write(int fd, struct text bytes);

#endif
