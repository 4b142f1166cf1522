import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The transactional output of a consuming application: one record for each input. */
final class Emitting {
    private final Guest guest;
    private final JsonNode process;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Transacting steps;
    private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    private String name;
    private long made;
    private int transactions;

    Emitting(Guest guest) {
        this.guest = guest;
        process = guest.spec.get("process");
        made = guest.spec.get("emitted").asLong();
        producer = new KafkaProducer<>(
                guest.settings("output"), new ByteArraySerializer(), new ByteArraySerializer());
        steps = new Transacting(guest, producer);
        steps.take("init");
    }

    /** Names the next output, and returns the event that says so. */
    Map<String, Object> derive() {
        name = guest.spec.get("output").get("client.id").asText() + "/" + ++made;
        return Map.of("kind", "record.derived", "record", name);
    }

    void emit(ConsumerRecord<byte[], byte[]> input) {
        if (offsets.isEmpty()) {
            steps.take("begin");
            ++transactions;
        }
        offsets.put(new TopicPartition(input.topic(), input.partition()),
                new OffsetAndMetadata(input.offset() + 1));
        var record = new ProducerRecord<>(
                process.get("emit").asText(), null, input.timestamp(), input.key(), input.value());
        record.headers().add(Guest.NAME, name.getBytes(StandardCharsets.UTF_8));
        Producing.send(guest, producer, record, name);
    }

    /** Returns whether the transaction has committed. */
    boolean end(ConsumerGroupMetadata member) {
        var consumed = Map.copyOf(offsets);
        offsets.clear();
        boolean commits = true;
        for (JsonNode number : process.path("abort")) {
            commits &= number.asInt() != transactions;
        }
        if (!commits) {
            steps.take("flush");
        } else if (process.path("commit").path("when").asText().equals("in-transaction")) {
            commits = steps.attempt(
                    () -> producer.sendOffsetsToTransaction(consumed, member), false);
        }
        if (commits && steps.take("commit")) {
            return true;
        }
        steps.take("abort");
        return false;
    }

    void close() {
        producer.close(Duration.ofMillis(1));
    }
}
