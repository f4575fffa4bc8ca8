/*
 * Awkward -- valid text that programs often mishandle. It comes from
 * spec/support/awkward_text.json, or has the greatest length that its place
 * allows. Each text ends with NUL, and stays valid until the run ends.
 */
#ifndef SPEC_SIMULATOR_AWKWARD_H
#define SPEC_SIMULATOR_AWKWARD_H

#include "base/text.h"
#include "plan.h"

#define AWKWARD_KEY_CHARS    255
#define AWKWARD_REASON_CHARS 1000

/** The texts that a place forbids. */
enum awkward_ban { AWKWARD_NO_EMPTY = 1, AWKWARD_NO_NUL = 2 };

void awkward_open(const struct plan *plan);

/** A text of at most `chars` characters. */
struct text awkward_text(size_t chars, unsigned bans);

/**
 * The key that replaces the plain key `name`. One name always has the same key,
 * and two names never have. The key is in the partition of the name, so that it
 * changes no call of the run.
 */
const char *awkward_key(const char *name, size_t chars);

/** Like awkward_key, but the key begins with the name. */
const char *awkward_key_after(const char *name, size_t chars);

#endif
