import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KTable;

/**
 * Counts orders by customer through a repartition topic, and joins the counts with a table. A
 * second run must restore the counts from the changelog. Arguments: SERVERS NAME GUARANTEE FOLDER.
 */
final class CountAndJoin {
    private static final int ORDERS = 30;

    private final Map<String, Object> client;
    private final String name;
    private final Properties settings = new Properties();

    private CountAndJoin(String[] args) {
        client = Map.of("bootstrap.servers", args[0]);
        name = args[1];
        settings.putAll(client);
        settings.put("application.id", name);
        settings.put("processing.guarantee", args[2]);
        settings.put("state.dir", args[3]);
        settings.put("commit.interval.ms", 100);
        settings.put("replication.factor", 3);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
    }

    private void createTopics() throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(
                            Stream.of("-orders", "-customers", "-totals")
                                    .map(suffix -> new NewTopic(name + suffix, 2, (short) 3))
                                    .toList())
                    .all()
                    .get();
        }
    }

    private void sendOrders() {
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(client, text, text)) {
            producer.send(new ProducerRecord<>(name + "-customers", "ann", "Ann"));
            producer.send(new ProducerRecord<>(name + "-customers", "bob", "Bob"));
            for (int i = 0; i < ORDERS; i++) {
                String customer = i % 3 == 0 ? "bob" : "ann";
                producer.send(new ProducerRecord<>(name + "-orders", "order " + i, customer));
            }
        }
    }

    private KafkaStreams application() {
        var builder = new StreamsBuilder();
        KTable<String, String> customers = builder.table(name + "-customers");
        builder.<String, String>stream(name + "-orders")
                .groupBy((order, customer) -> customer)
                .count()
                .join(customers, (count, customer) -> customer + " " + count)
                .toStream()
                .to(name + "-totals");
        return new KafkaStreams(builder.build(), settings);
    }

    /** Returns the totals once they add up to at least {@code orders}. */
    private Map<String, String> run(int orders) {
        sendOrders();
        var reading = new Properties();
        reading.putAll(client);
        reading.put("group.id", name + "-reader-" + orders);
        reading.put("auto.offset.reset", "earliest");
        reading.put("isolation.level", "read_committed");
        var text = new StringDeserializer();
        var totals = new TreeMap<String, String>();
        KafkaStreams streams = application();
        try (var consumer = new KafkaConsumer<>(reading, text, text)) {
            streams.cleanUp();
            streams.start();
            consumer.subscribe(List.of(name + "-totals"));
            while (sum(totals) < orders && !streams.state().hasStartedOrFinishedShuttingDown()) {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> totals.put(record.key(), record.value()));
            }
        } finally {
            streams.close(new KafkaStreams.CloseOptions().leaveGroup(true));
        }
        return totals;
    }

    private static int sum(Map<String, String> totals) {
        return totals.values().stream()
                .mapToInt(total -> Integer.parseInt(total.split(" ")[1]))
                .sum();
    }

    public static void main(String[] args) throws Exception {
        var program = new CountAndJoin(args);
        // Streams leaves its group on close only as a static member.
        program.settings.put("group.instance.id", "only");
        program.createTopics();
        System.out.println("first run: " + program.run(ORDERS));
        System.out.println("restored: " + program.run(2 * ORDERS));
    }
}
