import com.zaxxer.hikari.HikariDataSource;
import java.net.URI;
import java.util.concurrent.Executors;
import org.axonframework.commandhandling.CommandHandler;
import org.axonframework.commandhandling.gateway.CommandGateway;
import org.axonframework.config.Configuration;
import org.axonframework.config.DefaultConfigurer;
import org.axonframework.config.EventProcessingConfigurer;
import org.axonframework.eventhandling.EventProcessor;
import org.axonframework.eventhandling.TrackingEventProcessorConfiguration;
import org.axonframework.eventhandling.tokenstore.jdbc.JdbcTokenStore;
import org.axonframework.eventhandling.tokenstore.jdbc.PostgresTokenTableFactory;
import org.axonframework.eventsourcing.EventSourcingHandler;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.messaging.StreamableMessageSource;
import org.axonframework.modelling.command.AggregateIdentifier;
import org.axonframework.modelling.command.AggregateLifecycle;
import org.axonframework.modelling.saga.EndSaga;
import org.axonframework.modelling.saga.SagaEventHandler;
import org.axonframework.modelling.saga.StartSaga;
import org.axonframework.modelling.saga.repository.jdbc.JdbcSagaStore;
import org.axonframework.modelling.saga.repository.jdbc.PostgresSagaSqlSchema;
import org.axonframework.serialization.json.JacksonSerializer;
import org.axonframework.spring.jdbc.SpringDataSourceConnectionProvider;
import org.axonframework.spring.messaging.unitofwork.SpringTransactionManager;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * The order saga in Axon Framework, with its JDBC stores and Spring's transactions.
 *
 * <pre>
 * Orders URL backlog ORDERS     prints the orders per second of a pooled processor
 * Orders URL live ORDERS RATE   places orders for a tracking processor, which a commit wakes
 * </pre>
 */
public class Orders {
    /** Orders that run first, so that the JIT compiler has done its work. */
    static final int WARM_UP = 500;
    static final int SEGMENTS = 2, BATCH = 250;

    public record Act(String service, String order) {}
    public record Placed(String order) {}
    public record Reserved(String order) {}
    public record Charged(String order) {}
    public record Shipped(String order) {}

    static CommandGateway commands;

    public static class Service {
        @AggregateIdentifier String id;

        Service() {}

        @CommandHandler Service(Act act) {
            id = act.service() + ":" + act.order();
            AggregateLifecycle.apply(switch (act.service()) {
                case "order" -> new Placed(act.order());
                case "stock" -> new Reserved(act.order());
                case "payment" -> new Charged(act.order());
                default -> new Shipped(act.order());
            });
        }

        @EventSourcingHandler void on(Object event) {}
    }

    public static class OrderSaga {
        public String waitsFor;

        void send(String service, String order) {
            waitsFor = service;
            commands.sendAndWait(new Act(service, order));
        }

        @StartSaga @SagaEventHandler(associationProperty = "order")
        void on(Placed event) { send("stock", event.order()); }

        @SagaEventHandler(associationProperty = "order")
        void on(Reserved event) { send("payment", event.order()); }

        @SagaEventHandler(associationProperty = "order")
        void on(Charged event) { send("shipment", event.order()); }

        @EndSaga @SagaEventHandler(associationProperty = "order")
        void on(Shipped event) {}
    }

    static void chooseProcessor(EventProcessingConfigurer processing, boolean pooled) {
        if (pooled) {
            var threads = Executors.newScheduledThreadPool(SEGMENTS);
            processing.usingPooledStreamingEventProcessors((config, builder) -> builder
                .initialSegmentCount(SEGMENTS).batchSize(BATCH).workerExecutor(threads)
                .initialToken(StreamableMessageSource::createTailToken));
        } else {
            processing.registerTrackingEventProcessor("OrderSagaProcessor", Configuration::eventStore,
                config -> TrackingEventProcessorConfiguration.forParallelProcessing(SEGMENTS)
                    .andBatchSize(BATCH)
                    .andInitialTrackingToken(StreamableMessageSource::createTailToken));
        }
    }

    static Configuration start(HikariDataSource pool, boolean pooled) throws Exception {
        var connections = new SpringDataSourceConnectionProvider(pool);
        var transactions = new SpringTransactionManager(new DataSourceTransactionManager(pool));
        var json = JacksonSerializer.defaultSerializer();
        var events = JdbcEventStorageEngine.builder().connectionProvider(connections)
            .transactionManager(transactions).eventSerializer(json).snapshotSerializer(json)
            .batchSize(2 * BATCH).build();
        var tokens = JdbcTokenStore.builder().connectionProvider(connections).serializer(json).build();
        var sagas = JdbcSagaStore.builder().connectionProvider(connections).serializer(json)
            .sqlSchema(new PostgresSagaSqlSchema()).build();

        events.createSchema(PostgresEventTableFactory.INSTANCE);
        tokens.createSchema(PostgresTokenTableFactory.INSTANCE);
        sagas.createSchema();
        new JdbcTemplate(pool).execute(
            "CREATE INDEX ON AssociationValueEntry (sagaType, associationKey, associationValue);"
            + " CREATE INDEX ON AssociationValueEntry (sagaId, sagaType)");
        return DefaultConfigurer.defaultConfiguration(false)
            .configureTransactionManager(config -> transactions)
            .configureSerializer(config -> json)
            .configureEmbeddedEventStore(config -> events)
            .configureAggregate(Service.class)
            .eventProcessing(processing -> chooseProcessor(processing
                .registerTokenStore(config -> tokens).registerSagaStore(config -> sagas)
                .registerSaga(OrderSaga.class), pooled))
            .start();
    }

    static void place(String prefix, int orders, long pauseMillis) throws InterruptedException {
        for (int n = 0; n < orders; n++) {
            commands.sendAndWait(new Act("order", prefix + n));
            Thread.sleep(pauseMillis);
        }
    }

    static void awaitShipments(JdbcTemplate sql, int orders) throws InterruptedException {
        long end = System.currentTimeMillis() + 300_000;

        while (sql.queryForObject("SELECT count(*) FROM DomainEventEntry", Integer.class) < 4 * orders) {
            if (System.currentTimeMillis() > end)
                throw new IllegalStateException("an order was not shipped");
            Thread.sleep(50);
        }
    }

    static void run(URI url, boolean backlog, int orders, long pauseMillis) throws Exception {
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://" + url.getHost() + ":" + url.getPort() + url.getPath());
        pool.setUsername(url.getUserInfo());
        var sql = new JdbcTemplate(pool);
        Configuration axon = start(pool, backlog);
        EventProcessor processor =
            axon.eventProcessingConfiguration().eventProcessors().values().iterator().next();

        commands = axon.commandGateway();
        place("warm", WARM_UP, 0);
        awaitShipments(sql, WARM_UP);
        if (backlog)
            processor.shutDown();
        sql.execute("ANALYZE");
        place(backlog ? "b" : "live", orders, pauseMillis);
        long began = System.nanoTime();
        if (backlog)
            processor.start();
        awaitShipments(sql, WARM_UP + orders);
        if (backlog)
            System.out.println("rate " + orders * 1e9 / (System.nanoTime() - began));
    }

    /** Exits explicitly, because the processors' threads would keep the program alive. */
    public static void main(String[] arguments) {
        boolean backlog = arguments[1].equals("backlog");

        try {
            run(URI.create(arguments[0]), backlog, Integer.parseInt(arguments[2]),
                backlog ? 0 : 1000 / Integer.parseInt(arguments[3]));
        } catch (Exception error) {
            error.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }
}
