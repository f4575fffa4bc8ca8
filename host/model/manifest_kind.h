/*
 * The kind of the manifest's rows in MOONTIDE_STATE. Only deployments write
 * them (app/deploy/facts/manifest.h).
 */
#ifndef HOST_MODEL_MANIFEST_KIND_H
#define HOST_MODEL_MANIFEST_KIND_H

#define MANIFEST_KIND "manifest"

/* The key for the version of the declaration that was deployed last. */
#define MANIFEST_VERSION "version"

#endif
