import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A KafkaProducer that sends what clients.py gives it, and reports the result of each record. */
final class Producing extends Guest {
    private final CompletableFuture<KafkaProducer<byte[], byte[]>> producer =
            new CompletableFuture<>();

    Producing(int id, JsonNode spec) {
        super(id, spec);
    }

    @Override
    void start() {
        producer.completeAsync(() -> new KafkaProducer<>(
                settings(), new ByteArraySerializer(), new ByteArraySerializer()), Runnable::run);
        producer.join();
    }

    /** Returns when send() has returned for all records. */
    void send(JsonNode command) {
        for (JsonNode each : command.get("records")) {
            String name = each.get("name").asText();
            Integer partition = each.has("partition") ? each.get("partition").asInt() : null;
            var record = new ProducerRecord<>(each.get("topic").asText(), partition,
                    bytes(each.get("key")), bytes(each.get("value")));
            record.headers().add(NAME, bytes(each.get("name")));
            send(this, producer.join(), record, name);
        }
    }

    void transact(JsonNode command) {
        new Transacting(this, producer.join()).take(command.get("step").asText());
    }

    static void send(Guest guest, KafkaProducer<byte[], byte[]> producer,
            ProducerRecord<byte[], byte[]> record, String name) {
        Thread caller = Thread.currentThread();
        // After a fatal error, send() throws and the callback is called as well.
        var hasThrown = new CompletableFuture<Boolean>();
        try {
            producer.send(record, (metadata, error) -> {
                boolean isImmediate = Thread.currentThread() == caller;
                if (isImmediate || !hasThrown.join()) {
                    reportResult(guest, name, error, isImmediate);
                }
            });
        } catch (KafkaException | IllegalStateException error) {
            hasThrown.complete(true);
            reportResult(guest, name, error, true);
        } finally {
            hasThrown.complete(false);
        }
    }

    private static void reportResult(
            Guest guest, String name, Throwable error, boolean isImmediate) {
        if (error == null) {
            guest.report(List.of(Map.of("kind", "batch.acknowledged", "record", name)));
            return;
        }
        Throwable cause = error;
        while (!(cause instanceof ApiException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        guest.report(List.of(Map.of("kind", isImmediate ? "record.refused" : "batch.failed",
                "record", name, "error", codeOf(cause).name(),
                "exception", error.toString())));
    }

    /** A CommitFailedException has the broker's error only in its message. */
    private static Errors codeOf(Throwable error) {
        for (Errors code : List.of(Errors.UNKNOWN_MEMBER_ID, Errors.ILLEGAL_GENERATION)) {
            if (error instanceof CommitFailedException
                    && error.getMessage().endsWith(code.message())) {
                return code;
            }
        }
        return Errors.forException(error);
    }

    private static byte[] bytes(JsonNode text) {
        return text.isNull() ? null : text.asText().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    void shutDown() {
        producer.join().close(Duration.ofMillis(spec.path("close.timeout").asLong(Long.MAX_VALUE)));
    }

    @Override
    void dispose() {
        producer.join().close(Duration.ofMillis(1));
    }
}
