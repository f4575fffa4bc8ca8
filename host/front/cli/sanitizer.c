/*
 * Sanitizer -- leak suppressions for sanitized builds. glibc never frees its
 * LOCPATH list, which the startup code of p11-kit (loaded by libpq) creates.
 */
#if defined(__SANITIZE_ADDRESS__)

const char *__lsan_default_options(void);
const char *__lsan_default_suppressions(void);

const char *__lsan_default_options(void)
{
    return "print_suppressions=0";
}

const char *__lsan_default_suppressions(void)
{
    return "leak:__argz_add_sep\n";
}

#else

typedef int sanitizer_is_off; /* C forbids an empty file */

#endif
