import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Appends the records of `jobs` to done.txt. The arguments are the bootstrap servers and a mode.
 * `explicit` releases the record `poison`, and exits after its fifth delivery. `hand-over` is the
 * usual mistake: it polls again while another thread is still working.
 */
final class ShareWorker {
    private ShareWorker() {}

    public static void main(String[] arguments) {
        boolean explicit = arguments[1].equals("explicit");
        Executor worker = explicit ? Runnable::run : Executors.newSingleThreadExecutor();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", arguments[0], "group.id", "workers",
                "share.acknowledgement.mode", explicit ? "explicit" : "implicit");
        var text = new StringDeserializer();
        try (var consumer = new KafkaShareConsumer<>(settings, text, text)) {
            consumer.subscribe(List.of("jobs"));
            for (boolean done = false; !done;) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (record.value().equals("poison")) {
                        consumer.acknowledge(record, AcknowledgeType.RELEASE);
                        done = record.deliveryCount().orElseThrow() == 5;
                        continue;
                    }
                    worker.execute(() -> write(record.value()));
                    if (explicit) {
                        consumer.acknowledge(record);
                    }
                }
            }
        }
    }

    private static void write(String value) {
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        try {
            Files.writeString(Path.of("done.txt"), value + "\n",
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }
}
