-- The data directory, which the caller can measure if it runs on that machine.
SELECT @@datadir, NULL, @@hostname
