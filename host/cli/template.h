/*
 * Template -- the files of the small application that `moontide new` writes.
 */
#ifndef HOST_CLI_TEMPLATE_H
#define HOST_CLI_TEMPLATE_H

/**
 * Placeholder for the folder of editor annotations. It becomes a JSON string
 * and a comma, or nothing if the folder is unknown.
 */
#define TEMPLATE_ANNOTATIONS "@ANNOTATIONS@"

struct template_file {
    const char *path; /* relative, folders separated by / */
    const char *text;
};

/** Ends with a NULL path. */
extern const struct template_file template_files[];

#endif
