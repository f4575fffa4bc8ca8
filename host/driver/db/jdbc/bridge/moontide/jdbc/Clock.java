package moontide.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;

/**
 * The server's time. H2's clock does not move in a transaction, even while it waits for a lock. The time is therefore
 * read between transactions, and the elapsed time is added.
 */
final class Clock {
    private static final long REFRESH_US = 1_000_000, PRECISE_US = 20_000;
    private static final int TRIES = 3;

    private long aheadUs, readAtUs, lastUs;

    static long monotonicUs() {
        return System.nanoTime() / 1000;
    }

    /** Call it outside a transaction. */
    void refresh(Connection db) throws SQLException {
        long best = Long.MAX_VALUE;

        if (readAtUs != 0 && monotonicUs() - readAtUs < REFRESH_US)
            return;
        for (int i = 0; i < TRIES && best > PRECISE_US; i++) {
            long start = monotonicUs();

            try (Statement statement = db.createStatement();
                 ResultSet row = statement.executeQuery("VALUES (CURRENT_TIMESTAMP(6))")) {
                readAtUs = monotonicUs();
                if (row.next() && readAtUs - start < best) {
                    best = readAtUs - start;
                    aheadUs = Wire.micros(row.getObject(1, OffsetDateTime.class)) - readAtUs;
                }
            }
            db.commit();
        }
    }

    /** The error of a reading does not move the time back, but a change of the server's clock does. */
    long nowUs() {
        long now = monotonicUs() + aheadUs;

        if (now > lastUs || lastUs - now > REFRESH_US)
            lastUs = now;
        return lastUs;
    }
}
