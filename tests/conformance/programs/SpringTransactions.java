import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * A Spring Boot listener that turns orders into invoices in transactions, and fails once after it
 * has sent one. Arguments: SERVERS NAME.
 */
@ImportAutoConfiguration(KafkaAutoConfiguration.class)
final class SpringTransactions {
    private final BlockingQueue<String> invoices = new LinkedBlockingQueue<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    @Autowired private KafkaTemplate<String, String> template;

    @KafkaListener(topics = "${name}-orders", groupId = "${name}-billing")
    void bill(String order) {
        template.sendDefault(order).join();
        if ("b".equals(order) && !hasFailed.getAndSet(true)) {
            throw new IllegalStateException("the first attempt fails");
        }
    }

    @KafkaListener(topics = "${name}-invoices", groupId = "${name}-books")
    void book(String invoice) {
        invoices.add(invoice);
    }

    public static void main(String[] args) throws InterruptedException {
        Map<String, Object> settings =
                Map.of(
                        "name", args[1],
                        "spring.kafka.bootstrap-servers", args[0],
                        "spring.kafka.producer.transaction-id-prefix", args[1] + "-",
                        "spring.kafka.consumer.isolation-level", "read_committed",
                        "spring.kafka.consumer.auto-offset-reset", "earliest",
                        "spring.kafka.template.default-topic", args[1] + "-invoices");
        var builder = new SpringApplicationBuilder(SpringTransactions.class).properties(settings);
        Thread.currentThread().setContextClassLoader(SpringTransactions.class.getClassLoader());
        try (var context = builder.run()) {
            var application = context.getBean(SpringTransactions.class);
            for (String order : List.of("a", "b", "c")) {
                application.template.executeInTransaction(
                        template -> template.send(args[1] + "-orders", order));
            }
            var booked = new ArrayList<String>();
            while (!booked.contains("c")) {
                booked.add(application.invoices.take());
            }
            System.out.println("invoices: " + booked);
        }
    }
}
