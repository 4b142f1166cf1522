import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/** A billing service with Spring Boot and Spring Kafka. See ../services.py for its modes. */
@ImportAutoConfiguration(KafkaAutoConfiguration.class)
final class SpringBilling {
    private final ExecutorService pool = Executors.newFixedThreadPool(2);
    @Autowired private KafkaTemplate<String, String> template;

    @Value("${mode}")
    private String mode;

    @Bean
    static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>>
            customizer(@Value("${mode}") String mode) {
        return container -> {
            if ("offsets-outside".equals(mode)) {
                container.getContainerProperties().setKafkaAwareTransactionManager(null);
            }
        };
    }

    private CompletableFuture<?> bill(String order) {
        Billing.charge(order, mode);
        return template.send("invoices", order);
    }

    private void billAll(List<String> orders) {
        List<? extends CompletableFuture<?>> sent = orders.stream().map(this::bill).toList();
        if ("ignores-send-errors".equals(mode)) {
            template.flush();
        } else {
            sent.forEach(CompletableFuture::join);
        }
    }

    @KafkaListener(topics = "orders", groupId = "billing", batch = "true")
    void onOrders(List<String> orders, Consumer<?, ?> consumer) {
        switch (mode) {
            case "thread-pool" -> orders.forEach(order -> pool.execute(() -> bill(order).join()));
            case "commits-first" -> {
                consumer.commitSync();
                billAll(orders);
            }
            case "offsets-outside" ->
                    template.executeInTransaction(
                            ignored -> {
                                billAll(orders);
                                return null;
                            });
            default -> {
                try {
                    billAll(orders);
                } catch (RuntimeException error) {
                    // A fatal error breaks the producer for good, and Spring's default error
                    // handler would skip the records after ten attempts.
                    Billing.fail(error);
                }
            }
        }
    }

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> Billing.fail(error));
        String mode = args[0];
        Map<String, Object> settings = new HashMap<>();
        settings.put("mode", mode);
        settings.put("spring.main.banner-mode", "off");
        settings.put("spring.kafka.bootstrap-servers", "${KAFKA_BOOTSTRAP_SERVERS}");
        settings.put("spring.kafka.consumer.auto-offset-reset", "earliest");
        settings.put("spring.kafka.consumer.max-poll-records", 10);
        settings.put("spring.kafka.consumer.enable-auto-commit", "thread-pool".equals(mode));
        if ("transactional".equals(mode) || "offsets-outside".equals(mode)) {
            settings.put("spring.kafka.producer.transaction-id-prefix", "${BROKERSCOPE_INSTANCE}-");
        }
        new SpringApplicationBuilder(SpringBilling.class).properties(settings).run();
    }
}
