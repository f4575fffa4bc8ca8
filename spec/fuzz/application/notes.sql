CREATE TABLE IF NOT EXISTS notes (consumer TEXT, key TEXT, n INTEGER, ref TEXT, text BLOB, detail_json TEXT);
