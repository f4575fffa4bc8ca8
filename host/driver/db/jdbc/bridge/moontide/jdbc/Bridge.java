package moontide.jdbc;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries Moontide's statements to a JDBC driver, with one connection per client of a Unix socket.
 * host/driver/db/jdbc/jdbc_bridge.c starts it as {@code Bridge FOLDER OWNER_PID}.
 */
public final class Bridge {
    private static final long TICK_MS = 20;
    private static final int TICKS_PER_OWNER_CHECK = 10;

    private Bridge() {}

    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]);
        Set<Session> sessions = ConcurrentHashMap.newKeySet();
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

        Files.deleteIfExists(folder.resolve("socket"));
        server.bind(UnixDomainSocketAddress.of(folder.resolve("socket")), 256);
        new Thread(() -> watch(folder, Path.of("/proc", args[1], "stat"), sessions)).start();
        System.out.close(); // the starting process waits for this
        System.err.close();
        while (true) {
            Session session = new Session(new Wire(server.accept()));

            sessions.add(session);
            new Thread(() -> {
                try {
                    session.serve();
                } finally {
                    sessions.remove(session);
                }
            }).start();
        }
    }

    /** ProcessHandle would count a zombie as alive. */
    private static boolean isAlive(Path stat) {
        try {
            String line = new String(Files.readAllBytes(stat));

            return line.charAt(line.lastIndexOf(')') + 2) != 'Z';
        } catch (IOException failure) {
            return Files.exists(stat);
        }
    }

    /** Enforces time limits. Exits after the owner, once its children have disconnected too. */
    private static void watch(Path folder, Path owner, Set<Session> sessions) {
        boolean owned = true;

        try {
            for (long tick = 0; owned || !sessions.isEmpty(); tick++) {
                Thread.sleep(TICK_MS);
                sessions.forEach(Session::enforceLimits);
                if (owned && tick % TICKS_PER_OWNER_CHECK == 0)
                    owned = isAlive(owner);
                if (!owned)
                    sessions.removeIf(Session::isStuck);
            }
            Files.deleteIfExists(folder.resolve("socket"));
            Files.deleteIfExists(folder);
        } catch (IOException | InterruptedException failure) {
            // The folder stays behind; exiting matters more.
        }
        Runtime.getRuntime().halt(0);
    }
}
