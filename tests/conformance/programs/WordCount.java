import java.util.List;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * Counts words slowly with exactly_once_v2, and writes every count. It prints its progress until it
 * is killed. Arguments: SERVERS NAME FOLDER.
 */
final class WordCount {
    private static final long NANOSECONDS_PER_WORD = 3_000_000;

    private WordCount() {}

    public static void main(String[] args) {
        var settings = new Properties();
        settings.put("bootstrap.servers", args[0]);
        settings.put("application.id", args[1]);
        settings.put("state.dir", args[2]);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("replication.factor", 3);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("max.poll.records", 50);
        settings.put("group.instance.id", "only");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        var latest = new ConcurrentHashMap<String, Long>();
        var builder = new StreamsBuilder();
        builder.<String, String>stream(args[1] + "-lines")
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .peek(
                        (word, count) -> {
                            LockSupport.parkNanos(NANOSECONDS_PER_WORD);
                            latest.put(word, count);
                            long sum = latest.values().stream().mapToLong(Long::longValue).sum();
                            if (sum % 300 == 0) {
                                System.out.println("counted " + sum);
                            }
                        })
                .mapValues(count -> Long.toString(count))
                .to(args[1] + "-counts");
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }
}
