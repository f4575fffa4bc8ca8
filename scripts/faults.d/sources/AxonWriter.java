import com.thoughtworks.xstream.XStream;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.axonframework.common.jdbc.ConnectionWrapperFactory;
import org.axonframework.common.transaction.NoTransactionManager;
import org.axonframework.eventhandling.EventMessage;
import org.axonframework.eventhandling.GenericDomainEventMessage;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.MySqlEventTableFactory;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.serialization.Serializer;
import org.axonframework.serialization.json.JacksonSerializer;
import org.axonframework.serialization.xml.XStreamSerializer;

/**
 * AxonWriter JDBC_URL: appends with Axon's JDBC engine, as XML on PostgreSQL and as JSON elsewhere.
 * ../sources_writers.py describes the protocol.
 */
public class AxonWriter {
    public static class Added {
        public long n;
    }

    /** Axon closes and commits a connection after each use, which would end the transaction. */
    private static class KeepOpen implements ConnectionWrapperFactory.ConnectionCloseHandler {
        public void close(Connection connection) {}

        public void commit(Connection connection) throws SQLException {}
    }

    public static void main(String[] arguments) throws Exception {
        boolean postgres = arguments[0].startsWith("jdbc:postgresql:");
        Connection connection = DriverManager.getConnection(arguments[0]);
        Serializer serializer = postgres
            ? XStreamSerializer.builder().xStream(new XStream()).build()
            : JacksonSerializer.defaultSerializer();
        JdbcEventStorageEngine engine = JdbcEventStorageEngine.builder()
            .connectionProvider(() -> ConnectionWrapperFactory.wrap(connection, new KeepOpen()))
            .transactionManager(NoTransactionManager.INSTANCE)
            .eventSerializer(serializer)
            .snapshotSerializer(serializer)
            .build();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));

        engine.createSchema(
            postgres ? PostgresEventTableFactory.INSTANCE : MySqlEventTableFactory.INSTANCE);
        connection.setAutoCommit(false);
        System.out.println("ready");
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            List<EventMessage<?>> events = new ArrayList<>();

            for (int i = 2; i < words.length; i++) {
                Added added = new Added();

                added.n = Long.parseLong(words[i]);
                events.add(new GenericDomainEventMessage<>(
                    "Counter", words[0], Long.parseLong(words[1]) + i - 2, added));
            }
            engine.appendEvents(events);
            System.out.println("open");
            if ("commit".equals(input.readLine())) {
                connection.commit();
            } else {
                connection.rollback();
            }
            System.out.println("done");
        }
    }
}
