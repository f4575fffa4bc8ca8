/*
 * Release load -- turns scripts into the text that the database stores, and
 * stored text into scripts. The caller closes each script that it gets.
 *
 * Whoever can write the table of releases chooses that text. It runs only if
 *
 *   - app->script is this release already, or
 *   - deploy.key is set, and the text has its signature, or
 *   - deploy.key is not set, and the scripts cannot leave the sandbox or are
 *     among those that the host has had.
 */
#ifndef HOST_APP_RELEASE_LOAD_H
#define HOST_APP_RELEASE_LOAD_H

#include "app/application.h"
#include "engine/rows/release_row.h"

/** The application must be connected. */
struct releases releases_of(const struct application *app);

/** Fills a zeroed text, and signs it if deploy.key is set. Without the key, it
 * keeps the signature that the database has for the same text. */
enum status release_text_of(const struct application *app,
                            const struct script *script,
                            struct release_text *text,
                            struct diag *diag) MUST_CHECK;

/** Sets *lacks if deploy.key is set, and has not signed the stored release. */
enum status release_lacks_signature(const struct application *app,
                                    const char *digest, bool *lacks,
                                    struct diag *diag) MUST_CHECK;

/** Loads a stored release for a host. `had` lists the digests of the files that
 * this process's host has had, separated by spaces. A lasting error says why
 * this process must not or cannot run the release. */
enum status release_load(struct application *app, const char *digest,
                         const char *had, struct script **script,
                         struct diag *diag) MUST_CHECK;

/** Like release_load, for a bundle of the host's own files. */
enum status release_load_own(struct application *app, struct text bundle,
                             struct script **script,
                             struct diag *diag) MUST_CHECK;

/** Like release_load, for a process that needs no broker and no source. */
enum status release_load_scripts(struct application *app, const char *digest,
                                 const char *had, struct script **script,
                                 struct diag *diag) MUST_CHECK;

/** Loads it only for a comparison. Stand-ins replace the libraries and values
 * that this process lacks, or must withhold from the text. Never run its
 * handlers, and never deploy it. */
enum status release_load_previous(struct application *app, const char *digest,
                                  const char *had, struct script **script,
                                  struct diag *diag) MUST_CHECK;

/** For a reload: loads the files on disk, with the `strict` and `app` that the
 * configuration file has now. */
enum status release_load_files(struct application *app, struct script **script,
                               struct diag *diag) MUST_CHECK;

#endif
