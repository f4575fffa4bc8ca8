#include "driver/net/curl_once.h"

#include "base/memory.h"

#include <poll.h>
#include <string.h>

/* Before a request, libcurl reveals only the local port. An outdated entry can
 * at worst cost a new connection. */
struct curl_once_socket {
    curl_socket_t fd;
    long port, http_version;
};

void curl_once_keep(struct curl_once_pool *pool, CURL *curl)
{
    struct curl_once_socket kept = {.fd = CURL_SOCKET_BAD};
    size_t count = 0;

    curl_easy_getinfo(curl, CURLINFO_ACTIVESOCKET, &kept.fd);
    curl_easy_getinfo(curl, CURLINFO_LOCAL_PORT, &kept.port);
    curl_easy_getinfo(curl, CURLINFO_HTTP_VERSION, &kept.http_version);
    if (kept.fd == CURL_SOCKET_BAD)
        return;
    for (size_t i = 0; i < pool->count; i++)
        if (pool->items[i].fd != kept.fd && pool->items[i].port != kept.port)
            pool->items[count++] = pool->items[i];
    pool->items = mem_grow(pool->items, count + 1, sizeof(kept));
    pool->items[count] = kept;
    pool->count = count + 1;
}

/* An idle HTTP/1 connection has no input, so any input is taken as its end: a
 * server may close TLS and leave TCP open. */
static bool is_closed(const struct curl_once_pool *pool, int port)
{
    for (size_t i = 0; pool != NULL && i < pool->count; i++) {
        const struct curl_once_socket *kept = &pool->items[i];
        const bool idle = kept->http_version == CURL_HTTP_VERSION_1_0 ||
                          kept->http_version == CURL_HTTP_VERSION_1_1;
        struct pollfd probe = {kept->fd, idle ? POLLIN : POLLRDHUP, 0};

        if (kept->port == port)
            return poll(&probe, 1, 0) > 0;
    }
    return false;
}

// NOLINTNEXTLINE(readability-non-const-parameter): libcurl's signature
static int before_request(void *arg, char *peer, char *own, int peer_port,
                          int own_port)
{
    struct curl_once *once = arg;

    (void)peer, (void)own, (void)peer_port;
    once->moves = !once->sent && is_closed(once->pool, own_port);
    if (once->moves) {
        curl_easy_setopt(once->curl, CURLOPT_FORBID_REUSE, 1L);
        return CURL_PREREQFUNC_ABORT;
    }
    once->stopped = once->sent;
    once->sent = true;
    return once->stopped ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK;
}

/* An HTTP/2 server that retires a connection refuses the requests that it has
 * not begun. libcurl reports that only in its log. */
static int on_log(CURL *curl, curl_infotype type, char *text, size_t len,
                  void *arg)
{
    struct curl_once *once = arg;

    (void)curl;
    if (type == CURLINFO_TEXT &&
        memmem(text, len, "REFUSED_STREAM", 14) != NULL)
        once->sent = false;
    return 0;
}

void curl_once_arm(struct curl_once *once, const struct curl_once_pool *pool,
                   CURL *curl, bool tls)
{
    *once = (struct curl_once){.curl = curl, .pool = pool};
    curl_easy_setopt(curl, CURLOPT_FRESH_CONNECT, 0L);
    curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, before_request);
    curl_easy_setopt(curl, CURLOPT_PREREQDATA, once);
    /* Nothing shows that a firewall has dropped a connection, or that the
     * server is about to close it, so it must not have been idle for long. */
    curl_easy_setopt(curl, CURLOPT_MAXAGE_CONN, 1L);
    curl_easy_setopt(curl, CURLOPT_DEBUGFUNCTION, on_log);
    curl_easy_setopt(curl, CURLOPT_DEBUGDATA, once);
    curl_easy_setopt(curl, CURLOPT_VERBOSE, (long)tls);
}

bool curl_once_restart(struct curl_once *once, CURLM *multi)
{
    if (!once->moves)
        return false;
    *once = (struct curl_once){.curl = once->curl};
    curl_multi_remove_handle(multi, once->curl);
    curl_easy_setopt(once->curl, CURLOPT_FORBID_REUSE, 0L);
    curl_easy_setopt(once->curl, CURLOPT_FRESH_CONNECT, 1L);
    return curl_multi_add_handle(multi, once->curl) == CURLM_OK;
}
