/*
 * Attribute -- declarations that let the compiler check callers.
 *
 * Each pointer parameter in the headers of host/base is either covered by
 * NONNULL or marked NULLABLE, and spec/unit/base/nullable_test.c passes NULL
 * for each marked one. scripts/check enforces both rules.
 */
#ifndef HOST_BASE_ATTRIBUTE_H
#define HOST_BASE_ATTRIBUTE_H

#define MUST_CHECK             __attribute__((warn_unused_result))
#define PRINTF_LIKE(fmt, args) __attribute__((format(printf, fmt, args)))

/** Precedes a parameter that may be NULL. */
#define NULLABLE

/*
 * NONNULL(1, 3) lists the parameters that must not be NULL. The compiler warns
 * of a NULL that it can see, and UBSan reports the others.
 *
 * The optimizer must not remove a check because of it. In callers,
 * -fno-delete-null-pointer-checks prevents that. No option does so inside the
 * function itself, so optimized builds of host/base omit the attribute.
 */
#ifdef WITHOUT_NONNULL
#define NONNULL(...)
#else
#define NONNULL(...) __attribute__((nonnull(__VA_ARGS__)))
#endif

#endif
