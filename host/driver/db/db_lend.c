#include "driver/db/db_lend.h"

#include "base/memory.h"
#include "driver/db/db_core.h"

#include <poll.h>
#include <sys/stat.h>

bool db_lend_is_possible(const char *url)
{
    const struct db_driver *driver = NULL;
    struct diag ignored;

    return db_core_driver(url, &driver, &ignored) == STATUS_OK &&
           driver->socket != NULL;
}

struct db *db_lend_handle(const struct db *like, int64_t busy_timeout)
{
    struct db *db = mem_alloc(sizeof(*db));

    db->driver = like->driver;
    db->dialect = like->dialect;
    db->busy_timeout = busy_timeout;
    db->renewal = like->renewal;
    db->failed_tag = -1;
    db->lost = true;
    buffer_append_text(&db->url, buffer_text(&like->url));
    buffer_append_text(&db->url_shown, buffer_text(&like->url_shown));
    return db;
}

static void move(struct db *from, struct db *to)
{
    to->session = from->session;
    to->lost = from->lost;
    from->session = NULL;
    from->lost = true;
}

enum status db_lend(struct db *owner, struct db *borrower, struct diag *diag)
{
    move(owner, borrower);
    /* A handle that yields sets its wait in each transaction. */
    if (borrower->yield != DB_WAIT_USUAL &&
        borrower->busy_timeout == owner->busy_timeout)
        return STATUS_OK;
    owner->busy_timeout = borrower->busy_timeout;
    if (borrower->driver->busy_timeout(
            borrower->session, borrower->busy_timeout, diag) != STATUS_OK)
        return db_lose(borrower, diag);
    return STATUS_OK;
}

bool db_lend_end(struct db *owner, struct db *borrower)
{
    (void)!db_core_clear(borrower, NULL);
    db_rollback(borrower);
    db_withdraw(borrower);
    db_deadline(borrower, 0);
    (void)!db_lock_wait(borrower, DB_WAIT_USUAL, NULL);
    move(borrower, owner);
    return !owner->lost;
}

enum status db_lend_renew(struct db *owner, struct diag *diag)
{
    if (!owner->lost && owner->driver->renew != NULL &&
        owner->driver->renew(owner->session, diag) == STATUS_OK)
        return STATUS_OK;
    return db_reopen(owner, diag);
}

static uint64_t inode_of(int fd)
{
    struct stat about;

    return fd >= 0 && fstat(fd, &about) == 0 ? about.st_ino : 0;
}

struct db_lend_socket db_lend_socket_of(const struct db *db)
{
    const int fd = db->driver->socket(db->session);

    return (struct db_lend_socket){fd, inode_of(fd)};
}

bool db_lend_is_open(struct db_lend_socket socket)
{
    struct pollfd watch = {.fd = socket.fd, .events = POLLRDHUP};

    return socket.fd >= 0 && poll(&watch, 1, 0) <= 0 &&
           inode_of(socket.fd) == socket.inode;
}
