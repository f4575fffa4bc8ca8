import com.zaxxer.hikari.HikariDataSource;
import java.net.URI;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.axonframework.commandhandling.CommandHandler;
import org.axonframework.commandhandling.gateway.CommandGateway;
import org.axonframework.config.Configuration;
import org.axonframework.config.DefaultConfigurer;
import org.axonframework.config.EventProcessingConfigurer;
import org.axonframework.eventhandling.GenericDomainEventMessage;
import org.axonframework.eventhandling.TrackingEventProcessorConfiguration;
import org.axonframework.eventhandling.tokenstore.jdbc.JdbcTokenStore;
import org.axonframework.eventhandling.tokenstore.jdbc.PostgresTokenTableFactory;
import org.axonframework.eventsourcing.EventSourcingHandler;
import org.axonframework.eventsourcing.eventstore.EmbeddedEventStore;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.messaging.StreamableMessageSource;
import org.axonframework.modelling.command.AggregateIdentifier;
import org.axonframework.modelling.command.AggregateLifecycle;
import org.axonframework.modelling.saga.EndSaga;
import org.axonframework.modelling.saga.SagaEventHandler;
import org.axonframework.modelling.saga.StartSaga;
import org.axonframework.modelling.saga.repository.CachingSagaStore;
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
 * <p>It answers the requests of workflow_peers.py. A setting is "tracking" or "pooled", the number
 * of threads and segments, and the event store's polling interval in ms. A commit also wakes the store.
 */
public class Orders {
    /** Orders that open the connections and prepare the statements. */
    static final int WARM_UP = 50;
    static final int BATCH = 250;

    record Request(URI url, int orders, int rate, boolean pooled, int threads, int pollMillis) {
        static Request parse(String line) {
            var words = new Scanner(line);

            return new Request(URI.create(words.next()), words.nextInt(), words.nextInt(),
                words.next().equals("pooled"), words.nextInt(), words.nextInt());
        }
    }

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

    static void chooseProcessor(EventProcessingConfigurer processing, Request request) {
        if (request.pooled()) {
            var threads = Executors.newScheduledThreadPool(request.threads());
            processing.usingPooledStreamingEventProcessors((config, builder) -> builder
                .initialSegmentCount(request.threads()).batchSize(BATCH).workerExecutor(threads)
                .initialToken(StreamableMessageSource::createTailToken));
        } else {
            processing.registerTrackingEventProcessor("OrderSagaProcessor", Configuration::eventStore,
                config -> TrackingEventProcessorConfiguration.forParallelProcessing(request.threads())
                    .andBatchSize(BATCH)
                    .andInitialTrackingToken(StreamableMessageSource::createTailToken));
        }
    }

    static Configuration start(HikariDataSource pool, Request request) throws Exception {
        var connections = new SpringDataSourceConnectionProvider(pool);
        var transactions = new SpringTransactionManager(new DataSourceTransactionManager(pool));
        var json = JacksonSerializer.defaultSerializer();
        var events = JdbcEventStorageEngine.builder().connectionProvider(connections)
            .transactionManager(transactions).eventSerializer(json).snapshotSerializer(json)
            .batchSize(2 * BATCH).build();
        var tokens = JdbcTokenStore.builder().connectionProvider(connections).serializer(json).build();
        var sagas = JdbcSagaStore.builder().connectionProvider(connections).serializer(json)
            .sqlSchema(new PostgresSagaSqlSchema()).build();
        // Without a cache, every segment queries the associations for every event.
        var cached = CachingSagaStore.builder().delegateSagaStore(sagas)
            .associationsCache(new MapCache()).sagaCache(new MapCache()).build();

        events.createSchema(PostgresEventTableFactory.INSTANCE);
        tokens.createSchema(PostgresTokenTableFactory.INSTANCE);
        sagas.createSchema();
        new JdbcTemplate(pool).execute(
            "CREATE INDEX ON AssociationValueEntry (sagaType, associationKey, associationValue);"
            + " CREATE INDEX ON AssociationValueEntry (sagaId, sagaType)");
        return DefaultConfigurer.defaultConfiguration(false)
            .configureTransactionManager(config -> transactions)
            .configureSerializer(config -> json)
            .configureEventStore(config -> {
                var store = EmbeddedEventStore.builder().storageEngine(events)
                    .fetchDelay(request.pollMillis()).build();

                config.onShutdown(store::shutDown);
                return store;
            })
            .configureAggregate(Service.class)
            .eventProcessing(processing -> chooseProcessor(processing
                .registerTokenStore(config -> tokens).registerSagaStore(config -> cached)
                .registerSaga(OrderSaga.class), request))
            .start();
    }

    static void placeAtOnce(Configuration axon, String prefix, int orders) {
        axon.eventStore().publish(IntStream.range(0, orders).mapToObj(n -> prefix + n)
            .map(id -> new GenericDomainEventMessage<>("Service", "order:" + id, 0, new Placed(id)))
            .toList());
    }

    static void placeLive(Request request) throws InterruptedException {
        var random = new Random();

        for (int n = 0; n < request.orders(); n++) {
            Thread.sleep(Math.round(1000 * random.nextExponential() / request.rate()));
            commands.sendAndWait(new Act("order", "live" + n));
        }
    }

    static void awaitShipments(JdbcTemplate sql, int orders) throws InterruptedException {
        long end = System.currentTimeMillis() + 120_000;

        while (sql.queryForObject("SELECT count(*) FROM DomainEventEntry", Integer.class) < 4 * orders) {
            if (System.currentTimeMillis() > end)
                throw new IllegalStateException("an order was not shipped");
            Thread.sleep(50);
        }
    }

    /** Returns the time in ms at which the work on the orders began. */
    static long run(Request request, HikariDataSource pool) throws Exception {
        URI url = request.url();
        pool.setJdbcUrl("jdbc:postgresql://" + url.getHost() + ":" + url.getPort() + url.getPath());
        pool.setUsername(url.getUserInfo());
        pool.setMaximumPoolSize(request.threads() + 4);
        var sql = new JdbcTemplate(pool);
        Configuration axon = start(pool, request);

        commands = axon.commandGateway();
        placeAtOnce(axon, "warm", WARM_UP);
        awaitShipments(sql, WARM_UP);
        if (request.rate() == 0)
            placeAtOnce(axon, "b", request.orders());
        long began = System.currentTimeMillis();
        if (request.rate() > 0)
            placeLive(request);
        awaitShipments(sql, WARM_UP + request.orders());
        axon.shutdown();
        return began;
    }

    /** Exits explicitly, because the processors' threads would keep the program alive. */
    public static void main(String[] arguments) {
        try (var input = new Scanner(System.in)) {
            while (input.hasNextLine()) {
                long began;

                try (var pool = new HikariDataSource()) {
                    began = run(Request.parse(input.nextLine()), pool);
                }
                System.out.println(began / 1000.0);
            }
        } catch (Exception error) {
            error.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }
}
