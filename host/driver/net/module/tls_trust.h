/*
 * TLS trust -- an endpoint's certificate rules for an OpenSSL context.
 */
#ifndef HOST_DRIVER_NET_MODULE_TLS_TRUST_H
#define HOST_DRIVER_NET_MODULE_TLS_TRUST_H

#include "driver/net/endpoint.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

struct tls_trust {
    const char *host;    /* the name or address that was dialled */
    const char *failure; /* why the certificate was refused; NULL: it was not */
};

static inline int tls_trust_verify(X509_STORE_CTX *store, void *data)
{
    struct tls_trust *trust = data;
    X509 *certificate = X509_STORE_CTX_get0_cert(store);

    if (X509_verify_cert(store) == 1) {
        if (X509_check_ip_asc(certificate, trust->host, 0) == 1 ||
            X509_check_host(certificate, trust->host, 0,
                            X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS, NULL) == 1)
            return 1;
        X509_STORE_CTX_set_error(store, X509_V_ERR_HOSTNAME_MISMATCH);
    }
    trust->failure = X509_verify_cert_error_string(
        X509_STORE_CTX_get_error(store));
    return 0;
}

/** Describes the failure of an OpenSSL call. Returns UNAVAILABLE. */
static inline enum status tls_trust_error(const struct tls_trust *trust,
                                          struct diag *diag)
{
    const char *reason = ERR_reason_error_string(ERR_peek_error());

    ERR_clear_error();
    if (trust->failure != NULL)
        return diag_set(diag, STATUS_UNAVAILABLE,
                        "SSL: the certificate of %s was refused: %s",
                        trust->host, trust->failure);
    return diag_set(diag, STATUS_UNAVAILABLE, "SSL: %s",
                    reason != NULL ? reason : "the connection was closed");
}

/** `tls_ca` replaces the system's authorities. `trust` must outlive `context`.
 */
static inline enum status tls_trust_apply(struct tls_trust *trust,
                                          SSL_CTX *context,
                                          const struct endpoint *e,
                                          struct diag *diag)
{
    int good = e->tls_ca != NULL
                   ? SSL_CTX_load_verify_locations(context, e->tls_ca, NULL)
                   : SSL_CTX_set_default_verify_paths(context);

    if (good == 1 && e->tls_cert != NULL)
        good = SSL_CTX_use_certificate_chain_file(context, e->tls_cert);
    if (good == 1 && e->tls_cert != NULL)
        good = SSL_CTX_use_PrivateKey_file(context, e->tls_key,
                                           SSL_FILETYPE_PEM);
    if (good != 1) {
        tls_trust_error(trust, diag);
        return diag_wrap(diag, "cannot load tls_ca, tls_cert or tls_key");
    }
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_cert_verify_callback(context, tls_trust_verify, trust);
    return STATUS_OK;
}

#endif
