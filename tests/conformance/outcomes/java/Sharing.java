import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A scenario's share consumer, with one thread. */
final class Sharing extends Guest {
    private static final Duration POLL = Duration.ofMillis(100);

    private final JsonNode process;
    private final boolean explicit;
    private final Thread thread = new Thread(this, this::run);
    private KafkaShareConsumer<byte[], byte[]> consumer;
    private volatile boolean stopping;

    Sharing(int id, JsonNode spec) {
        super(id, spec);
        process = spec.path("process");
        explicit = spec.at("/settings/share.acknowledgement.mode").asText().equals("explicit");
    }

    @Override
    void start() {
        consumer = new KafkaShareConsumer<>(
                settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<String> topics = new ArrayList<>();
        spec.path("subscribe").forEach(topic -> topics.add(topic.asText()));
        consumer.subscribe(topics);
        thread.start();
    }

    private void run() {
        try {
            while (!stopping) {
                List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
                consumer.poll(POLL).forEach(records::add);
                if (!records.isEmpty()) {
                    handle(records);
                }
            }
        } catch (InterruptedException | KafkaException | IllegalStateException error) {
            if (!killed) {
                report(List.of(
                        Map.of("kind", "application.stopped", "exception", error.toString())));
            }
        } finally {
            Thread.interrupted();
            consumer.close(Duration.ofSeconds(killed ? 0 : 30));
        }
    }

    private void handle(List<ConsumerRecord<byte[], byte[]>> left) throws InterruptedException {
        report(left.stream().map(record -> Consuming.event("record.polled", record)).toList());
        for (; !left.isEmpty(); left.remove(0)) {
            AcknowledgeType type = process.isMissingNode() ? AcknowledgeType.ACCEPT : work(left);
            if (explicit) {
                consumer.acknowledge(left.get(0), type);
            }
        }
        if (process.at("/commit/when").asText().equals("after")) {
            consumer.commitSync();
        }
        report(List.of(Map.of("kind", "poll.handled")));
    }

    /** Processes the first record. */
    private AcknowledgeType work(List<ConsumerRecord<byte[], byte[]>> left)
            throws InterruptedException {
        ConsumerRecord<byte[], byte[]> record = left.get(0);
        report(List.of(Consuming.event("record.taken", record)));
        long takes = Consuming.first(process.get("takes"), record).path("is").asLong();
        for (long step = process.path("renew").asLong(takes); takes > step; takes -= step) {
            Thread.sleep(step);
            // The player also compiles with Kafka 4.1, which lacks this constant.
            left.forEach(held -> consumer.acknowledge(held, AcknowledgeType.valueOf("RENEW")));
            consumer.commitSync();
            consumer.poll(POLL);  // returns the renewed records
        }
        Thread.sleep(takes);
        JsonNode fails = Consuming.first(process.path("fails"), record);
        if (!fails.isMissingNode()
                && System.currentTimeMillis() < fails.path("until").asLong(Long.MAX_VALUE)) {
            return process.get("on.error").asText().equals("release")
                    ? AcknowledgeType.RELEASE : AcknowledgeType.REJECT;
        }
        if (process.has("effect")) {
            report(List.of(Consuming.event("record.effect", record)));
        }
        report(List.of(Consuming.event("record.processed", record)));
        return AcknowledgeType.ACCEPT;
    }

    @Override
    void shutDown() throws InterruptedException {
        stopping = true;
        thread.join();
    }

    @Override
    void dispose() throws InterruptedException {
        stopping = true;
        thread.interrupt();
        thread.join();
    }
}
