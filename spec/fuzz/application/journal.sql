CREATE TABLE IF NOT EXISTS journal (id TEXT, type TEXT, key TEXT, payload TEXT, metadata TEXT);
CREATE TABLE IF NOT EXISTS tally (ref TEXT NOT NULL PRIMARY KEY, times BIGINT, payload TEXT);
