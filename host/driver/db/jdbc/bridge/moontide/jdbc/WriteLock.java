package moontide.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import moontide.jdbc.Failure.Kind;

/**
 * Allows one writer at a time: each write transaction first updates one row. DDL commits and so releases the row.
 * A schema change therefore also stores a lease in it, which keeps other writers out.
 */
final class WriteLock {
    static final String TABLE = "MOONTIDE_WRITE_LOCK";
    private static final long LEASE_US = 15_000_000, RENEW_US = 1_000_000, POLL_MS = 10;
    /** The engines do not serve waiting sessions in order, so those of one bridge queue here first. */
    private static final Map<String, Semaphore> QUEUES = new ConcurrentHashMap<>();

    private final Sql take = one("UPDATE " + TABLE + " SET holder = NULL"
        + " WHERE id = 1 AND (holder IS NULL OR expires_at < MOONTIDE_NOW)");
    private final Sql lease = one("UPDATE " + TABLE + " SET holder = ?1, expires_at = ?2"
        + " WHERE id = 1 AND holder IS NOT DISTINCT FROM CAST(?3 AS VARCHAR(36))");
    private final Sql seed = one("INSERT INTO " + TABLE + " (id) SELECT 1 FROM (VALUES (0)) AS one (n)"
        + " WHERE NOT EXISTS (SELECT 1 FROM " + TABLE + ")");
    private final String id = UUID.randomUUID().toString();
    private final Connection db;
    private final Engine engine;
    private final Statements statements;
    private final Clock clock;
    private final Semaphore queue;
    private final AtomicBoolean queued = new AtomicBoolean();
    private boolean leased, locked;
    private long leasedAtUs;

    WriteLock(Address address, Connection db, Statements statements, Clock clock) throws Failure {
        this.db = db;
        this.engine = address.engine;
        this.statements = statements;
        this.clock = clock;
        queue = QUEUES.computeIfAbsent(address.key(), key -> new Semaphore(1, true));
    }

    private static Sql one(String text) throws Failure {
        return Sql.parse(text, false).get(0);
    }

    static Failure timeout() {
        return new Failure(Kind.LOCK_TIMEOUT, "the database is locked by another writer (table " + TABLE + ")");
    }

    private boolean tryTake() throws SQLException, Failure {
        try {
            if (statements.run(take).getUpdateCount() == 1)
                return true;
        } catch (SQLException failure) {
            if (!engine.meansMissingTable(String.valueOf(failure.getSQLState())))
                throw failure;
            // The same table as in sql/standard/schema/01-schema-version.sql, which runs under this lock.
            statements.command("CREATE TABLE IF NOT EXISTS " + TABLE
                + " (id INTEGER NOT NULL PRIMARY KEY, holder VARCHAR(36), expires_at TIMESTAMP(6))");
        }
        try {
            if (statements.run(seed).getUpdateCount() == 1) {
                db.commit();
                return tryTake();
            }
        } catch (SQLException failure) {
            if (Failure.of(engine, failure).kind != Kind.UNIQUE)
                throw failure;
        }
        db.rollback();
        return false;
    }

    /** Call `release` afterwards, even if it fails. */
    void take(long waitUs) throws SQLException, Failure, InterruptedException {
        long end = Clock.monotonicUs() + waitUs;

        if (!queue.tryAcquire(waitUs, TimeUnit.MICROSECONDS))
            throw timeout();
        queued.set(true);
        while (!tryTake()) {
            if (Clock.monotonicUs() > end)
                throw timeout();
            Thread.sleep(POLL_MS);
        }
    }

    /** Starts or extends the lease, and locks the row. */
    void lease() throws SQLException, Failure {
        if (statements.run(lease, id, Wire.time(clock.nowUs() + LEASE_US), leased ? id : null).getUpdateCount() != 1)
            throw new Failure(Kind.CONFLICT, "another program took the schema lock during a slow statement");
        leased = locked = true;
        leasedAtUs = Clock.monotonicUs();
    }

    /** Commits before DDL. Until `relock`, only the lease keeps other writers out. */
    void commitForCommand() throws SQLException, Failure {
        if (leased && Clock.monotonicUs() - leasedAtUs > RENEW_US)
            lease();
        db.commit();
        locked = false;
    }

    /** Locks the row again if DDL has released it. */
    void relock() throws SQLException, Failure {
        if (leased && !locked)
            lease();
    }

    /** Call it after the transaction has ended. */
    void release() throws SQLException, Failure {
        try {
            if (leased) {
                leased = false;
                statements.run(lease, null, null, id);
                db.commit();
            }
        } finally {
            leaveQueue();
        }
    }

    /** Lets the next session of this bridge wait for the row. Any thread may call it. */
    void leaveQueue() {
        if (queued.getAndSet(false))
            queue.release();
    }
}
