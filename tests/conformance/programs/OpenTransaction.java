import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes one record in a transaction, and waits to be killed. Arguments: SERVERS NAME. */
final class OpenTransaction {
    private OpenTransaction() {}

    public static void main(String[] args) throws Exception {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers", args[0],
                        "transactional.id", args[1],
                        "transaction.timeout.ms", 600_000);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(args[1], "undecided")).get();
            System.out.println("open");
            Thread.sleep(Long.MAX_VALUE);
        }
    }
}
