package moontide.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moontide.jdbc.Failure.Kind;

/** Everything that differs between the engines. */
enum Engine {
    H2("org.h2.Driver", 6 /* SNAPSHOT */) {
        @Override
        List<String> setup(long lockWaitMs) {
            return List.of("SET TIME ZONE 'UTC'", "SET LOCK_TIMEOUT " + lockWaitMs,
                           "SET NON_KEYWORDS KEY, VALUE, YEAR, MONTH, DAY, HOUR, MINUTE, SECOND");
        }

        @Override
        List<String> corrections(Connection db, boolean durable) throws SQLException {
            // The queries below depend on it.
            if (!db.getMetaData().storesUpperCaseIdentifiers())
                return List.of("names must be stored in upper case: remove DATABASE_TO_LOWER and DATABASE_TO_UPPER");
            Map<String, String> settings = pairs(db,
                "SELECT setting_name, min(setting_value) FROM information_schema.settings GROUP BY setting_name"
                + " UNION ALL SELECT 'PATH', DATABASE_PATH() UNION ALL SELECT 'RELEASE', H2VERSION()");
            List<String> found = new ArrayList<>();
            String release = settings.get("RELEASE");
            boolean stored = durable && settings.get("PATH") != null && !db.isReadOnly();

            // Other accounts cannot see all settings either.
            if (pairs(db, "SELECT 1, 1 FROM information_schema.users WHERE user_name = USER AND is_admin").isEmpty())
                return List.of("only an administrator can turn the write delay off: run ALTER USER \""
                    + db.getMetaData().getUserName() + "\" ADMIN TRUE");
            if (durable && settings.get("PATH") == null && !"-1".equals(settings.get("DB_CLOSE_DELAY")))
                found.add("a mem: database is deleted with its last connection: add ;DB_CLOSE_DELAY=-1 to the URL");
            if (stored && release.startsWith("2.1."))
                finishRecovery(db, settings);
            // After a crash, 2.5.252 misses the commits that it wrote into reused space.
            if (stored && !List.of("2.1.214", "2.4.240").contains(release)
                && !"false".equalsIgnoreCase(settings.get("REUSE_SPACE")))
                found.add("H2 " + release + " may lose commits when the server is killed: use H2 2.4.240, or add "
                    + ";REUSE_SPACE=FALSE to the URL and restart the server");
            if (stored && !"0".equals(settings.get("WRITE_DELAY")))
                found.add("a write delay loses commits when the server is killed: run SET WRITE_DELAY 0");
            else if (stored)
                set(db, "WRITE_DELAY 0"); // a reopened database reports the stored value, but uses its default
            if (!"REGULAR".equalsIgnoreCase(settings.getOrDefault("MODE", "REGULAR")))
                found.add("a compatibility mode changes how values compare: run SET MODE REGULAR");
            if (!"OFF".equals(settings.getOrDefault("COLLATION", "OFF"))
                || List.of("1", "true").contains(settings.getOrDefault("IGNORECASE", "0")))
                found.add("a collation treats different keys as equal: run SET COLLATION OFF and SET IGNORECASE FALSE");
            return found;
        }

        /**
         * After a crash, the file's last five versions can list space that was overwritten. If the database closes
         * before they are replaced, it next opens without its latest commits. Each change of a setting writes a version.
         */
        private void finishRecovery(Connection db, Map<String, String> settings) throws SQLException {
            final int versions = 12, writesPerVersion = 2;
            long retention = Long.parseLong(settings.get("RETENTION_TIME"));

            if (Long.parseLong(settings.getOrDefault("info.FILE_WRITE", "0")) >= versions * writesPerVersion)
                return;
            for (int i = 1; i <= versions; i++)
                set(db, "RETENTION_TIME " + (retention ^ i % 2) + "; COMMIT; CHECKPOINT");
        }

        /** It commits at once, because other sessions cannot connect meanwhile. */
        private void set(Connection db, String setting) throws SQLException {
            try (Statement statement = db.createStatement()) {
                statement.execute("SET " + setting + "; COMMIT");
            }
        }

        @Override
        Kind classify(String state, int code) {
            return switch (code) {
                case 50200 -> Kind.LOCK_TIMEOUT;
                case 90131 -> Kind.CONFLICT; // a concurrent update
                case 90067, 90098, 90121, 90007, 90028, 90030, 90031, 90108, 90135, 90020 -> Kind.LOST;
                case 90097 -> Kind.UNAVAILABLE; // read-only
                case 90096, 90040 -> Kind.DENIED;
                case 90022, 90016, 90059, 90079, 21002 -> Kind.MALFORMED;
                default -> super.classify(state, code);
            };
        }

        @Override
        boolean meansMissingTable(String state) {
            return List.of("42S02", "42S03", "42S04").contains(state);
        }
    },

    HSQLDB("org.hsqldb.jdbc.JDBCDriver", Connection.TRANSACTION_REPEATABLE_READ) {
        @Override
        List<String> setup(long lockWaitMs) {
            return List.of("SET TIME ZONE INTERVAL '0:00' HOUR TO MINUTE");
        }

        @Override
        List<String> corrections(Connection db, boolean durable) throws SQLException {
            Map<String, String> settings = pairs(db,
                "SELECT property_name, property_value FROM information_schema.system_properties");
            List<String> found = new ArrayList<>();

            // Other accounts cannot see all settings either.
            if (!pairs(db, "SELECT role_name, '' FROM information_schema.enabled_roles").containsKey("DBA"))
                return List.of("only an administrator can interrupt a statement: run GRANT DBA TO \""
                    + db.getMetaData().getUserName() + '"');
            if (durable && !"false".equals(settings.get("hsqldb.write_delay")))
                found.add("a write delay loses commits when the server is killed: run SET FILES WRITE DELAY FALSE");
            if (durable && "false".equals(settings.get("hsqldb.log_data")))
                found.add("commits are not logged: run SET FILES LOG TRUE");
            if (durable && "true".equals(settings.get("files_readonly")) && !db.isReadOnly())
                found.add("commits are not stored: start the server without files_readonly");
            if (!"MVCC".equalsIgnoreCase(settings.get("hsqldb.tx")))
                found.add("readers would wait for writers: run SET DATABASE TRANSACTION CONTROL MVCC");
            if (!pairs(db, "SELECT 'equal', 'yes' FROM (VALUES (0)) WHERE CAST('x' AS VARCHAR(2)) IN "
                           + "(CAST('x ' AS VARCHAR(2)), CAST('X' AS VARCHAR(2)))").isEmpty())
                found.add("the collation treats different keys as equal: run SET DATABASE COLLATION SQL_TEXT NO PAD");
            if (!"false".equals(settings.get("sql.char_literal")))
                found.add("CASE and UNION would pad text with spaces: run SET DATABASE SQL CHARACTER LITERAL FALSE");
            if ("true".equals(settings.get("sql.ignore_case")))
                found.add("new columns would treat different keys as equal: run SET DATABASE SQL IGNORECASE FALSE");
            return found;
        }

        /** The driver would silently store another day. */
        @Override
        void checkStorable(Object value) throws Failure {
            if (value instanceof LocalDateTime time && (time.getYear() < 1 || time.getYear() == 1582
                && time.getMonthValue() == 10 && time.getDayOfMonth() > 4 && time.getDayOfMonth() < 15))
                throw new Failure(Kind.PERMANENT, "HSQLDB cannot store " + time + ", because its calendar lacks that day");
        }

        /** A statement's `cancel` waits for the statement to end, and then closes the session. */
        @Override
        Canceller canceller(Connection db, Connector connector) throws SQLException {
            String id = pairs(db, "VALUES ('id', SESSION_ID())").get("id");

            return running -> {
                try (Connection other = connector.connect(); Statement statement = other.createStatement()) {
                    statement.execute("ALTER SESSION " + id + " END STATEMENT");
                }
            };
        }

        @Override
        Kind classify(String state, int code) {
            return switch (state) {
                case "25006" -> Kind.UNAVAILABLE; // read-only
                case "07502" -> Kind.CONFLICT; // DDL has invalidated the statement
                case "42507" -> Kind.DENIED;
                case "S1000" -> code == -458 ? Kind.LOST : Kind.PERMANENT; // a Java error in the server
                default -> super.classify(state, code);
            };
        }

        /** The server does not tell a missing table from a missing column or privilege. */
        @Override
        boolean meansMissingTable(String state) {
            return state.equals("42501");
        }
    };

    interface Connector {
        Connection connect() throws SQLException, Failure;
    }

    interface Canceller {
        void cancel(Statement running) throws SQLException, Failure;
    }

    final String driver;
    /** The isolation level that gives a transaction one snapshot. */
    final int snapshot;

    Engine(String driver, int snapshot) {
        this.driver = driver;
        this.snapshot = snapshot;
    }

    /** The statements that start a session. */
    abstract List<String> setup(long lockWaitMs);

    /**
     * The unsafe settings, each with its correction. `durable` adds those that lose commits, and finishes H2's recovery
     * from a crash.
     */
    abstract List<String> corrections(Connection db, boolean durable) throws SQLException;

    /** Interrupts a statement of `db` from another thread, and keeps its transaction. */
    Canceller canceller(Connection db, Connector connector) throws SQLException {
        return Statement::cancel;
    }

    void checkStorable(Object value) throws Failure {}

    abstract boolean meansMissingTable(String state);

    Kind classify(String state, int code) {
        return state.equals("23505") ? Kind.UNIQUE : state.startsWith("08") ? Kind.LOST
            : state.startsWith("40") ? Kind.CONFLICT : state.startsWith("42") ? Kind.MALFORMED : Kind.PERMANENT;
    }

    private static Map<String, String> pairs(Connection db, String query) throws SQLException {
        Map<String, String> pairs = new HashMap<>();

        try (Statement statement = db.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            while (rows.next())
                pairs.put(rows.getString(1), rows.getString(2));
        }
        return pairs;
    }
}
