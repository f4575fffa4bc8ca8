/*
 * Release row -- one deployment of an application, in MOONTIDE_RELEASES. The
 * deployed row with the highest number is the current release.
 *
 * A deployment begins as an offer with the next number. The key allows one such
 * row, so it also keeps other deployments out:
 *
 *   OFFERED --the first change--> BEGUN --the switch--> DEPLOYED
 *
 * Every function is one step of the caller's transaction, if there is one.
 */
#ifndef HOST_ENGINE_ROWS_RELEASE_ROW_H
#define HOST_ENGINE_ROWS_RELEASE_ROW_H

#include "base/buffer.h"
#include "base/digest.h"
#include "base/uuid.h"
#include "driver/db/db.h"

/* The number of releases that keep their text. */
#define RELEASE_TEXTS_KEPT 50

enum release_state { RELEASE_OFFERED, RELEASE_BEGUN, RELEASE_DEPLOYED };

enum release_origin {
    RELEASE_BY_START, /* also a switched link, and a host's later decision */
    RELEASE_BY_RELOAD,
    RELEASE_BY_REBUILD, /* a subcommand that needs the local files */
    RELEASE_BY_DEV,     /* an edit, and never a rollback */
    RELEASE_BY_DEPLOY,
    RELEASE_BY_ROLLBACK,
};

/** The findings with the verdict "accept" that a deployment passes. */
enum release_accepts {
    RELEASE_ACCEPTS_NONE,
    RELEASE_ACCEPTS_HALTS, /* changed projections, which halt until a rebuild */
    RELEASE_ACCEPTS_ALL,
};

struct release_row {
    int64_t number; /* 0: there is no such row */
    /* A withdrawn offer and a failover both free a number, but not an id. */
    char id[UUID_TEXT_LEN + 1];
    enum release_state state;
    char digest[DIGEST_LEN + 1];
    enum release_origin origin;
    enum release_accepts accepts;
    int64_t at;
    bool expired; /* of an offer */
};

struct releases {
    struct db *db;
    const char *application;
};

struct release_head {
    struct release_row current, offer;
};

/** The stored text of a release. It starts as all zeros. */
struct release_text {
    struct buffer bundle;    /* empty if the text is no longer kept */
    struct buffer signature; /* empty without deploy.key */
};

const char *release_origin_word(enum release_origin origin);

/** Whether an operator chose it over the hosts' files. */
bool release_is_chosen(const struct release_row *row);

enum status release_read_head(const struct releases *all,
                              struct release_head *head,
                              struct diag *diag) MUST_CHECK;

/** The number of the first deployment of these scripts, or 0. */
enum status release_read_first(const struct releases *all, const char *digest,
                               int64_t *number, struct diag *diag) MUST_CHECK;

/** The digest of the release that an operator has chosen since these scripts
 * were last deployed, if only starts have followed. Otherwise it is empty. */
enum status release_read_choice(const struct releases *all, const char *digest,
                                char choice[DIGEST_LEN + 1],
                                struct diag *diag) MUST_CHECK;

/** Whether the database has this deployment. */
enum status release_exists(const struct releases *all,
                           const struct release_row *row, bool *exists,
                           struct diag *diag) MUST_CHECK;

enum status release_read_text(const struct releases *all, const char *digest,
                              struct release_text *text,
                              struct diag *diag) MUST_CHECK;
void release_text_free(struct release_text *text);

/** Inserts the row. CONFLICT if its number is taken. */
enum status release_offer(const struct releases *all,
                          const struct release_row *row,
                          const struct release_text *text, const char *changes,
                          int64_t expires_at, struct diag *diag) MUST_CHECK;

/** Renews an offer, and stores its state. CONFLICT if it has ended. */
enum status release_renew(const struct releases *all,
                          const struct release_row *row, int64_t expires_at,
                          struct diag *diag) MUST_CHECK;

/** Renews an expired offer that has begun. CONFLICT if another process did. */
enum status release_claim(const struct releases *all,
                          const struct release_row *row, int64_t expires_at,
                          struct diag *diag) MUST_CHECK;

/** Deletes an offer, if it still has the row's state. */
enum status release_withdraw(const struct releases *all,
                             const struct release_row *row,
                             struct diag *diag) MUST_CHECK;

/** Makes an offer the current release, and deletes the texts that are no longer
 * kept. CONFLICT if the offer has ended. */
enum status release_switch(const struct releases *all,
                           const struct release_row *row,
                           struct diag *diag) MUST_CHECK;

#endif
