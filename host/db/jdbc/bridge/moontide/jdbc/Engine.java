package moontide.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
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
            Map<String, String> settings = pairs(db,
                "SELECT setting_name, setting_value FROM information_schema.settings"
                + " UNION ALL SELECT 'PATH', DATABASE_PATH()");
            List<String> found = new ArrayList<>();

            if (durable && settings.get("PATH") != null && !"0".equals(settings.get("WRITE_DELAY")))
                found.add("a write delay loses commits when the server is killed: run SET WRITE_DELAY 0");
            if (!"REGULAR".equalsIgnoreCase(settings.getOrDefault("MODE", "REGULAR")))
                found.add("a compatibility mode changes how values compare: run SET MODE REGULAR");
            if (!"OFF".equals(settings.getOrDefault("COLLATION", "OFF"))
                || List.of("1", "true").contains(settings.getOrDefault("IGNORECASE", "0")))
                found.add("a collation treats different keys as equal: run SET COLLATION OFF and SET IGNORECASE FALSE");
            if (!db.getMetaData().storesUpperCaseIdentifiers())
                found.add("names must be stored in upper case: remove DATABASE_TO_LOWER and DATABASE_TO_UPPER");
            return found;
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

            if (durable && !"false".equals(settings.get("hsqldb.write_delay")))
                found.add("a write delay loses commits when the server is killed: run SET FILES WRITE DELAY FALSE");
            if (durable && "false".equals(settings.get("hsqldb.log_data")))
                found.add("commits are not logged: run SET FILES LOG TRUE");
            if (!"MVCC".equalsIgnoreCase(settings.get("hsqldb.tx")))
                found.add("readers would wait for writers: run SET DATABASE TRANSACTION CONTROL MVCC");
            if (!pairs(db, "SELECT 'equal', 'yes' FROM (VALUES (0)) WHERE CAST('x' AS VARCHAR(2)) IN "
                           + "(CAST('x ' AS VARCHAR(2)), CAST('X' AS VARCHAR(2)))").isEmpty())
                found.add("the collation treats different keys as equal: run SET DATABASE COLLATION SQL_TEXT NO PAD");
            return found;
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

    final String driver;
    /** The isolation level that gives a transaction one snapshot. */
    final int snapshot;

    Engine(String driver, int snapshot) {
        this.driver = driver;
        this.snapshot = snapshot;
    }

    /** The statements that start a session. */
    abstract List<String> setup(long lockWaitMs);

    /** The unsafe settings, each with its correction. `durable` adds those that lose commits. */
    abstract List<String> corrections(Connection db, boolean durable) throws SQLException;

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
