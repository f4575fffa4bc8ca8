/*
 * Curl handle -- a libcurl handle with an endpoint's TLS settings.
 */
#ifndef HOST_DRIVER_NET_CURL_HANDLE_H
#define HOST_DRIVER_NET_CURL_HANDLE_H

#include "driver/net/endpoint.h"

#include <curl/curl.h>

/** The caller owns the handle. NULL: libcurl could not be initialized. */
static inline CURL *curl_handle_open(const struct endpoint *endpoint,
                                     const char *url,
                                     char error[CURL_ERROR_SIZE])
{
    CURL *curl = curl_easy_init();

    if (curl == NULL)
        return NULL;
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, error);
    curl_easy_setopt(curl, CURLOPT_SSLCERT, endpoint->tls_cert);
    curl_easy_setopt(curl, CURLOPT_SSLKEY, endpoint->tls_key);
    if (endpoint->tls_ca != NULL) {
        curl_easy_setopt(curl, CURLOPT_CAINFO, endpoint->tls_ca);
        curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    }
    return curl;
}

#endif
