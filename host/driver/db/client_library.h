/*
 * Client library -- names the library that the build has chosen where two
 * libraries can serve the same databases. Their driver defines the function.
 */
#ifndef HOST_DRIVER_DB_CLIENT_LIBRARY_H
#define HOST_DRIVER_DB_CLIENT_LIBRARY_H

/** The strings are constants. */
struct client_library {
    const char *databases;
    const char *name;
    const char *version; /* of the loaded library, not of its headers */
};

struct client_library client_library_chosen(void);

#endif
