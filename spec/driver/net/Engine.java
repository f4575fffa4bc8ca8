import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.util.Properties;

/** Runs Debezium with the properties on standard input, and prints each record as JSON. */
public class Engine {
    public static void main(String[] args) throws Exception {
        Properties properties = new Properties();
        properties.load(System.in);
        DebeziumEngine.create(Json.class, Json.class, Json.class).using(properties).notifying(record -> {
            StringBuilder headers = new StringBuilder();
            record.headers().forEach(header -> headers.append(",\"" + header.getKey() + "\":" + header.getValue()));
            System.out.println("{\"topic\":\"" + record.destination() + "\",\"key\":" + record.key()
                + ",\"value\":" + record.value() + headers + "}");
        }).build().run();
    }
}
