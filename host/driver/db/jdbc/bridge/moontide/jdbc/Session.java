package moontide.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moontide.jdbc.Failure.Kind;

/** Runs the commands of one client on its own connection. host/driver/db/jdbc/jdbc_wire.h lists the commands. */
final class Session {
    private static final long VERSION = 1;
    // The flags of OPEN.
    private static final int READ_ONLY = 1, FOREIGN = 2, SCRATCH = 4, UNLOCKED = 8;
    // enum db_origin in host/driver/db/db.h
    private static final int HOST = 0, SCRIPT = 2, SCRIPT_READ = 3;
    /** See sql/standard.py. */
    private static final String UNPORTED = "UNPORTED ";
    private static final int PARSED_KEPT = 2000;
    private static final long CANCEL_AGAIN_US = 200_000, STUCK_US = 5_000_000;

    private enum Mode { NONE, READ, WRITE, SCHEMA }

    private final Wire wire;
    private final Clock clock = new Clock();
    private final Map<String, List<Sql>> parsed = new HashMap<>();
    private final Map<Long, Savepoint> savepoints = new HashMap<>();
    private Engine engine;
    private Connection db;
    private Statements statements;
    private volatile WriteLock lock;
    private Guard guard;
    private long lockWaitUs, silenceUs, result;
    private boolean readOnly, unlocked, snapshot;
    private volatile Mode mode = Mode.NONE;
    // Times of Clock.monotonicUs for the watching thread; 0 is never.
    private volatile long cancelAt, busySince;
    private volatile boolean cancelled;
    private Thread canceller;

    Session(Wire wire) {
        this.wire = wire;
    }

    /** Another thread calls it regularly. */
    synchronized void enforceLimits() {
        long now = Clock.monotonicUs();

        if (mode != Mode.NONE && wire.waitedUs() > silenceUs)
            wire.close();
        if (isStuck() && lock != null)
            lock.leaveQueue(); // the connection may never answer, although new ones work
        if (cancelAt != 0 && now > cancelAt && (canceller == null || !canceller.isAlive())) {
            cancelled = true;
            cancelAt = now + CANCEL_AGAIN_US;
            canceller = new Thread(statements::cancel); // it needs the server, which may hang
            canceller.start();
        }
    }

    boolean isStuck() {
        long since = busySince;

        return since != 0 && Clock.monotonicUs() - since > STUCK_US;
    }

    private void limit(long us) {
        cancelled = false;
        cancelAt = us > 0 ? Clock.monotonicUs() + us : 0;
    }

    /** Waits for a cancellation that is under way, so that it cannot hit the next statement. */
    private void unlimit() throws InterruptedException {
        Thread last;

        synchronized (this) {
            cancelAt = 0;
            last = canceller;
        }
        if (last != null)
            last.join();
    }

    void serve() {
        try {
            do {
                busySince = 0;
                wire.receive();
                busySince = Clock.monotonicUs();
            } while (answer());
        } catch (IOException | InterruptedException gone) {
            // The client has left, or was idle in a transaction for too long.
        } finally {
            wire.close();
            try (Connection closing = db) {
                if (closing != null)
                    end(false);
            } catch (SQLException | Failure lost) {
                // The server rolls back when it loses the connection.
            }
        }
    }

    /** Answers one request. Returns false if the session is over. */
    private boolean answer() throws IOException, InterruptedException {
        int index = 0;
        Failure failure;

        try {
            for (; wire.hasCommand(); index++)
                run(wire.command());
            wire.sendDone(result);
            return true;
        } catch (SQLException error) {
            failure = Failure.of(engine, error);
        } catch (Failure error) {
            failure = error;
        } catch (RuntimeException error) {
            failure = new Failure(Kind.LOST, "the JDBC driver failed: " + error);
        }
        wire.sendFailure(index, failure);
        return failure.kind != Kind.LOST;
    }

    private void run(char command) throws IOException, SQLException, Failure, InterruptedException {
        switch (command) {
            case 'O' -> open();
            case 'R' -> begin(Mode.READ);
            case 'W' -> begin(Mode.WRITE);
            case 'L' -> begin(Mode.SCHEMA);
            case 'C' -> end(true);
            case 'X' -> end(false);
            case 'S' -> {
                long depth = wire.number();

                lock.relock();
                savepoints.put(depth, db.setSavepoint("S" + depth));
            }
            case 'U' -> {
                Savepoint savepoint = savepoints.get(wire.number());

                if (savepoint == null)
                    throw new Failure(Kind.CONFLICT, "the savepoint ended with its transaction");
                db.rollback(savepoint);
            }
            case 'N' -> {
                if (mode == Mode.NONE)
                    clock.refresh(db);
                result = clock.nowUs();
            }
            case 'P' -> {
                if (db.isReadOnly())
                    throw new Failure(Kind.UNAVAILABLE, "the database is read-only");
            }
            default -> statement(command);
        }
    }

    private void open() throws SQLException, Failure {
        if (wire.number() != VERSION)
            throw new Failure(Kind.CONFIG, "the JDBC bridge belongs to another version of moontide; update it");
        Address address = new Address(wire.text());
        String jar = wire.text();
        long flags = wire.number();

        engine = address.engine;
        lockWaitUs = wire.number();
        silenceUs = wire.number();
        guard = new Guard(Set.copyOf(List.of(wire.text().toUpperCase(Locale.ROOT).split(" "))));
        readOnly = (flags & READ_ONLY) != 0;
        unlocked = (flags & UNLOCKED) != 0;
        if (address.embedded && (flags & SCRATCH) == 0)
            throw new Failure(Kind.CONFIG, "an embedded database works only in specs, because each process would open "
                + "its own; start a server and use jdbc:h2:tcp://HOST/NAME or jdbc:hsqldb:hsql://HOST/NAME");
        Connection opened = address.connect(jar, Math.max(1, lockWaitUs / 1000));
        statements = new Statements(engine, opened, clock, engine.canceller(opened, () -> address.connect(jar, 1)));
        lock = new WriteLock(address, opened, statements, clock);
        db = opened;
        List<String> unsafe = (flags & FOREIGN) != 0 ? List.of() : engine.corrections(db, !address.embedded);
        db.commit();
        if (!unsafe.isEmpty())
            throw new Failure(Kind.CONFIG, "the database has unsafe settings; " + String.join("; ", unsafe));
    }

    private void isolate(boolean wanted) throws SQLException {
        clock.refresh(db);
        if (snapshot != wanted)
            db.setTransactionIsolation(wanted ? engine.snapshot : Connection.TRANSACTION_READ_COMMITTED);
        snapshot = wanted;
    }

    private void begin(Mode wanted) throws SQLException, Failure, InterruptedException {
        if (wanted != Mode.READ && readOnly)
            throw new Failure(Kind.PERMANENT, "the connection is read-only");
        isolate(wanted == Mode.READ);
        try {
            if (wanted != Mode.READ && !unlocked) {
                limit(engine == Engine.H2 ? 0 : lockWaitUs); // HSQLDB has no lock timeout
                lock.take(lockWaitUs);
            }
            if (wanted == Mode.SCHEMA)
                lock.lease();
            mode = wanted;
        } catch (SQLException error) {
            throw cancelled || Failure.of(engine, error).kind == Kind.LOCK_TIMEOUT ? WriteLock.timeout()
                                                                                    : Failure.of(engine, error);
        } finally {
            unlimit();
            if (mode == Mode.NONE)
                end(false);
        }
    }

    private void end(boolean commit) throws SQLException, Failure {
        boolean committed = false;

        mode = Mode.NONE;
        savepoints.clear();
        try {
            if (commit)
                db.commit();
            committed = commit;
        } finally {
            try {
                if (!committed)
                    db.rollback();
            } finally {
                lock.release();
            }
        }
    }

    private List<Sql> parse(String text, int origin, char command) throws Failure {
        boolean script = command == 'D';
        String key = origin + text;
        List<Sql> found = script ? null : parsed.get(key);

        if (found != null)
            return found;
        found = Sql.parse(text, origin == HOST);
        if (found.isEmpty() && !script)
            throw new Failure(Kind.PERMANENT, "the statement is empty");
        if (origin < SCRIPT && text.startsWith(UNPORTED))
            throw new Failure(Kind.MALFORMED, "this feature is not available on " + engine + ", which lacks the statement "
                + text.substring(UNPORTED.length()).strip());
        if (origin >= SCRIPT && !script && command != 'B' && found.size() > 1)
            throw new Failure(Kind.PERMANENT, "the text has more than one statement; run them one at a time");
        if (origin >= SCRIPT)
            guard.check(found, origin == SCRIPT_READ, script);
        if (parsed.size() >= PARSED_KEPT)
            parsed.clear();
        if (!script)
            parsed.put(key, found);
        return found;
    }

    /** Outside a transaction, the statement gets one of its own. */
    private void statement(char command) throws IOException, SQLException, Failure, InterruptedException {
        int origin = (int) wire.number();
        long limitUs = wire.number(), expected = wire.number();
        String text = wire.text();
        List<Sql> parts = parse(text, origin, command);
        List<Object[]> rows = new ArrayList<>();
        boolean alone = mode == Mode.NONE, done = false, writes = false, commands = false;

        for (long count = wire.number(), width = wire.number(); count > 0; count--) {
            rows.add(new Object[(int) width]);
            for (int i = 0; i < width; i++)
                rows.get(rows.size() - 1)[i] = wire.value();
        }
        for (Sql part : parts) {
            commands |= part.isCommand();
            writes |= !part.isCommand() && part.writes();
        }
        if ((writes || commands) && (readOnly || mode == Mode.READ))
            throw new Failure(Kind.PERMANENT, "cannot write in a read-only transaction or connection");
        if (commands && mode == Mode.WRITE)
            throw new Failure(Kind.PERMANENT, "DDL would commit the open transaction; run it outside of one");
        if (alone && writes)
            begin(commands ? Mode.SCHEMA : Mode.WRITE);
        else if (alone)
            isolate(false);
        try {
            limit(limitUs);
            result = command == 'B' ? runBulk(parts, rows) : runParts(parts, rows.get(0), command == 'Q');
            if (expected >= 0 && result != expected)
                throw new Failure(Kind.CONFLICT, "a statement changed " + result + " rows instead of " + expected
                    + ": another process changed them first");
            done = true;
        } catch (SQLException error) {
            throw cancelled ? new Failure(Kind.DEADLINE, "the statement ran past its time limit and was interrupted")
                            : failed(error, origin == HOST && command != 'B' ? text : null);
        } finally {
            unlimit();
            if (alone)
                end(done);
        }
    }

    /** After a deadlock the engine has rolled back everything, including the lock. */
    private Failure failed(SQLException error, String hostText) {
        Failure failure = Failure.of(engine, error);

        if (failure.kind == Kind.CONFLICT)
            savepoints.clear();
        return failure.kind == Kind.MALFORMED && hostText != null ? failure.in(hostText) : failure;
    }

    /** Each part gets the rows that the one before did not find, which makes an UPDATE and an INSERT an upsert. */
    private long runBulk(List<Sql> parts, List<Object[]> rows) throws SQLException, Failure {
        List<Object[]> rest = rows;

        for (Object[] row : rows)
            for (Object value : row)
                engine.checkStorable(value);
        lock.relock();
        for (Sql part : parts)
            rest = statements.runEach(part, rest);
        return rows.size() - rest.size();
    }

    /** Sends the rows of the last part, and returns the number of changed rows. */
    private long runParts(List<Sql> parts, Object[] values, boolean send) throws IOException, SQLException, Failure {
        long count = 0;

        for (Sql part : parts) {
            if (part.isCommand()) {
                runCommand(part);
                continue;
            }
            lock.relock();
            Statement statement = statements.run(part, values);
            try (ResultSet rows = statement.getResultSet()) {
                if (rows == null)
                    count += statement.getUpdateCount();
                else if (send && part == parts.get(parts.size() - 1))
                    wire.sendRows(rows);
            }
        }
        return count;
    }

    private void runCommand(Sql part) throws SQLException, Failure {
        lock.commitForCommand();
        savepoints.clear();
        statements.command(part.command());
    }
}
