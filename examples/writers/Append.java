import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.UUID;

/**
 * Appends an event on H2 or HSQLDB:
 * {@code DATABASE_URL=jdbc:... java -cp DRIVER.jar Append.java AGGREGATE_TYPE AGGREGATE_ID TYPE JSON}
 */
public class Append {
    /** Call it first in each transaction that appends. Moontide's writers then wait for the commit. */
    static void lock(Connection db) throws SQLException {
        try (Statement statement = db.createStatement()) {
            if (statement.executeUpdate("UPDATE MOONTIDE_WRITE_LOCK SET holder = holder") != 1)
                throw new SQLException("run `moontide schema upgrade` first");
        }
    }

    /** The 32-bit FNV-1a hash. */
    static long hash(String key) {
        int hash = 0x811c9dc5;

        for (byte part : key.getBytes(StandardCharsets.UTF_8))
            hash = (hash ^ (part & 0xff)) * 0x01000193;
        return Integer.toUnsignedLong(hash);
    }

    /** An archive removes the events of a closed stream, but keeps its row in this table. */
    static void checkOpen(Connection db, String aggregateType, String aggregateId) throws SQLException {
        try (PreparedStatement query = db.prepareStatement(
                 "SELECT 1 FROM MOONTIDE_CLOSED_STREAMS WHERE aggregate_type = ? AND aggregate_id = ?")) {
            query.setString(1, aggregateType);
            query.setString(2, aggregateId);
            if (query.executeQuery().next())
                throw new SQLException("stream " + aggregateId + " is closed");
        }
    }

    static void append(Connection db, String aggregateType, String aggregateId, String type, String json)
        throws SQLException {
        Object[] values = {UUID.randomUUID().toString(), aggregateType, aggregateId, type, json,
                           LocalDateTime.now(ZoneOffset.UTC), aggregateType, aggregateId, hash(aggregateId)};

        if (type.equals("stream.Closed"))
            throw new SQLException("close a stream through Moontide");
        checkOpen(db, aggregateType, aggregateId);
        try (Statement counter = db.createStatement(); PreparedStatement insert = db.prepareStatement("""
            INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, event_type, payload, occurred_at,
                                     sequence_no, partition_key, global_position)
            VALUES (?, ?, ?, ?, ?, ?,
                    (SELECT coalesce(max(sequence_no) + 1, 0) FROM EVENT_STORE
                      WHERE aggregate_type = ? AND aggregate_id = ?),
                    (SELECT MOD(CAST(? AS BIGINT), partitions) FROM PARTITION_METADATA),
                    (SELECT val FROM EVENT_STORE_GLOBAL_POSITION))""")) {
            counter.executeUpdate("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1");
            for (int i = 0; i < values.length; i++)
                insert.setObject(i + 1, values[i]);
            insert.executeUpdate();
        }
    }

    public static void main(String[] args) throws SQLException {
        String[] url = System.getenv("DATABASE_URL").split(";schema=");

        try (Connection db = DriverManager.getConnection(url[0])) {
            if (url.length > 1)
                db.setSchema(url[1].toUpperCase(Locale.ROOT));
            db.setAutoCommit(false);
            lock(db);
            append(db, args[0], args[1], args[2], args[3]); // your own statements go into this transaction too
            db.commit();
        }
    }
}
