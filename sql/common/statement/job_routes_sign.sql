-- Signs a listener's entry in the manifest; see model/typed/job_routes.h.
-- ?1 listener
UPDATE ${state_table} SET value = value || '+'
 WHERE kind = 'manifest' AND name = ?1::text AND state_key = 'release' AND value NOT LIKE '%+'
