import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A billing service with Kafka's Java clients. See ../services.py for its modes. */
final class Billing {
    private final String mode;
    private final boolean isTransactional;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private volatile boolean isStopping;

    private Billing(String mode) {
        this.mode = mode;
        isTransactional = "transactional".equals(mode) || "offsets-outside".equals(mode);
        String servers = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", servers));
        if (isTransactional) {
            settings.put("transactional.id", "billing-" + System.getenv("BROKERSCOPE_INSTANCE"));
        }
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        Map<String, Object> reading =
                Map.of(
                        "bootstrap.servers", servers,
                        "group.id", "billing",
                        "auto.offset.reset", "earliest",
                        "max.poll.records", 10,
                        "enable.auto.commit", "thread-pool".equals(mode));
        consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
    }

    static void charge(String order, String mode) {
        LockSupport.parkNanos("thread-pool".equals(mode) ? 50_000_000 : 5_000_000);
        String suffix = "not-idempotent".equals(mode) ? "." + UUID.randomUUID() : "";
        try {
            Path folder = Files.createDirectories(Path.of("charges"));
            Files.writeString(folder.resolve(order + suffix), "");
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    static void fail(Throwable error) {
        System.err.println(error);
        Runtime.getRuntime().halt(1);
    }

    private void bill(String order) {
        charge(order, mode);
        producer.send(
                new ProducerRecord<>("invoices", order),
                (written, error) -> {
                    if (error != null && !"ignores-send-errors".equals(mode)) {
                        fail(error);
                    }
                });
    }

    private void handle(ConsumerRecords<String, String> orders) {
        if ("commits-first".equals(mode)) {
            consumer.commitSync();
        }
        if (isTransactional) {
            producer.beginTransaction();
        }
        orders.forEach(order -> bill(order.value()));
        if ("transactional".equals(mode)) {
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
        }
        if (isTransactional) {
            producer.commitTransaction();
        }
        if (!("no-flush".equals(mode) && isStopping)) {
            producer.flush();
        }
        if (!"commits-first".equals(mode) && !"transactional".equals(mode)) {
            consumer.commitSync();
        }
    }

    private void run() throws InterruptedException {
        if (isTransactional) {
            producer.initTransactions();
        }
        ExecutorService pool = Executors.newFixedThreadPool(2);
        consumer.subscribe(List.of("orders"));
        while (!isStopping) {
            ConsumerRecords<String, String> orders = consumer.poll(Duration.ofMillis(100));
            if ("thread-pool".equals(mode)) {
                orders.forEach(order -> pool.execute(() -> bill(order.value())));
            } else if (!orders.isEmpty()) {
                handle(orders);
            }
        }
        pool.shutdown();
        pool.awaitTermination(1, TimeUnit.MINUTES);
        if (!"no-flush".equals(mode)) {
            producer.close();
        }
        consumer.close();
    }

    public static void main(String[] args) throws InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
        Billing billing = new Billing(args[0]);
        CountDownLatch done = new CountDownLatch(1);
        Runnable stop =
                () -> {
                    billing.isStopping = true;
                    try {
                        done.await();
                    } catch (InterruptedException error) {
                        fail(error);
                    }
                };
        Runtime.getRuntime().addShutdownHook(new Thread(stop));
        billing.run();
        done.countDown();
    }
}
