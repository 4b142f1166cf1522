// Kafka's own clients as a peer; peer.py says what is asked of it and how it answers. With
// -Dgroup.protocol=consumer its groups are those of KIP-848.
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

class KafkaClients {
    private static final String GROUP_PROTOCOL = System.getProperty("group.protocol", "classic");
    /**
     * The newer consumer may fetch again while its first fetch is being handed out, and throws the
     * second one away ("Discarding stale fetch response").
     */
    private static final List<String> LACKS =
        GROUP_PROTOCOL.equals("consumer") ? List.of("once") : List.of();
    /** What each codec needs beside kafka-clients, with a part in C. */
    private static final Map<String, String> CODECS = Map.of(
        "snappy", "org.xerial.snappy.Snappy", "lz4", "net.jpountz.lz4.LZ4Factory",
        "zstd", "com.github.luben.zstd.Zstd");

    private record PlainHeader(String key, byte[] value) implements Header {}

    /** The jar states its version in a resource; the class that reads it is internal. */
    private static String version() throws IOException {
        var properties = new Properties();
        try (var in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(in);
        }
        return properties.getProperty("version");
    }

    private final Map<String, Object> common;
    private final Admin admin;
    private KafkaConsumer<byte[], byte[]> consumer;

    KafkaClients(String bootstrap, String clientId) {
        common = Map.of("bootstrap.servers", bootstrap, "client.id", clientId);
        admin = Admin.create(common);
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        var all = new HashMap<>(common);
        all.putAll(more);
        return all;
    }

    // --- Records as text.

    static byte[] fromHex(String text) {
        return text.equals("-") ? null : HexFormat.of().parseHex(text);
    }

    static String toHex(byte[] content) {
        return content == null ? "-" : HexFormat.of().formatHex(content);
    }

    static ProducerRecord<byte[], byte[]> read(String topic, String text) {
        String[] part = text.split(":", -1);
        var headers = new ArrayList<Header>();
        for (String header : part[4].isEmpty() ? new String[0] : part[4].split(",")) {
            String[] pair = header.split("=", -1);
            headers.add(new PlainHeader(pair[0], fromHex(pair[1])));
        }
        return new ProducerRecord<>(topic, Integer.valueOf(part[0]), Long.valueOf(part[1]),
                                    fromHex(part[2]), fromHex(part[3]), headers);
    }

    static String text(ConsumerRecord<byte[], byte[]> record) {
        var headers = new ArrayList<String>();
        for (Header one : record.headers()) headers.add(one.key() + "=" + toHex(one.value()));
        return String.join(":", String.valueOf(record.partition()),
                           String.valueOf(record.timestamp()), toHex(record.key()),
                           toHex(record.value()), String.join(",", headers));
    }

    // --- Commands. Each returns what its answer says beside "done".

    private String run(String[] words) throws Exception {
        switch (words[0]) {
            case "create":
                var topic = new NewTopic(words[1], Integer.parseInt(words[2]), (short) 3);
                admin.createTopics(List.of(topic)).all().get();
                return "";
            case "delete":
                admin.deleteTopics(List.of(words[1])).all().get();
                return "";
            case "topics":
                return ", \"topics\": " + quoted(admin.listTopics().names().get());
            case "send":
                return ", \"sent\": " + send(words);
            case "offset":
                var place = new TopicPartition(words[1], Integer.parseInt(words[2]));
                var moment = OffsetSpec.forTimestamp(Long.parseLong(words[3]));
                var found = admin.listOffsets(Map.of(place, moment)).partitionResult(place).get();
                return ", \"offset\": " + found.offset();
            case "join":
                join(words[1], words[2]);
                return "";
            case "commit":
                consumer.commitSync();
                return "";
            case "leave":
                leave();
                return "";
            default:
                throw new IllegalArgumentException("no such command");
        }
    }

    private List<Long> send(String[] words) {
        var how = Arrays.asList(words[2].split("\\+"));
        boolean isSingle = how.contains("singly");
        var waiting = new ArrayList<Future<RecordMetadata>>();
        try (var producer = new KafkaProducer<>(
                 settings(Map.of("compression.type", how.get(0), "enable.idempotence",
                                 how.contains("idempotent"), "linger.ms", isSingle ? 0 : 20,
                                 "max.in.flight.requests.per.connection", 1,
                                 "request.timeout.ms", 5000, "delivery.timeout.ms", 20000)),
                 new ByteArraySerializer(), new ByteArraySerializer())) {
            for (String record : Arrays.asList(words).subList(3, words.length)) {
                waiting.add(producer.send(read(words[1], record)));
                if (isSingle) producer.flush();
            }
        }
        var sent = new ArrayList<Long>();
        for (var one : waiting) {
            try {
                sent.add(one.get().offset());
            } catch (ExecutionException | InterruptedException error) {
                System.err.println(error);
                sent.add(-1000L);
            }
        }
        return sent;
    }

    private void join(String group, String topic) {
        boolean isAlone = group.equals("-");
        var more = new HashMap<String, Object>(
            Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false,
                   "metadata.max.age.ms", 1000));
        if (!isAlone) more.putAll(Map.of("group.id", group, "group.protocol", GROUP_PROTOCOL));
        if (!isAlone && GROUP_PROTOCOL.equals("classic"))
            more.putAll(Map.of("session.timeout.ms", 6000, "heartbeat.interval.ms", 300));
        consumer = new KafkaConsumer<>(settings(more), new ByteArrayDeserializer(),
                                       new ByteArrayDeserializer());
        if (isAlone) {
            var all = new ArrayList<TopicPartition>();
            for (var one : consumer.partitionsFor(topic))
                all.add(new TopicPartition(topic, one.partition()));
            consumer.assign(all);
        } else {
            consumer.subscribe(List.of(topic), new Listener());
        }
    }

    private void leave() {
        try {
            consumer.close();
        } finally {
            consumer = null;
        }
    }

    /** Tells what is assigned whenever it changes, be it all at once or in part. */
    private static class Listener implements ConsumerRebalanceListener {
        private final TreeSet<Integer> assigned = new TreeSet<>();

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (var one : partitions) assigned.add(one.partition());
            tell("{\"assigned\": " + assigned + "}");
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            for (var one : partitions) assigned.remove(one.partition());
            tell("{\"assigned\": " + assigned + "}");
        }
    }

    // --- Lines in, lines out.

    static String quoted(String text) {
        var escaped = new StringBuilder("\"");
        for (char one : text.toCharArray()) {
            if (one == '"' || one == '\\') escaped.append('\\');
            escaped.append(one < ' ' ? ' ' : one);
        }
        return escaped.append('"').toString();
    }

    static String quoted(Collection<String> texts) {
        return texts.stream().map(KafkaClients::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    static void tell(String json) {
        System.out.println(json);
        System.out.flush();
    }

    static List<String> codecs() {
        var there = new ArrayList<>(List.of("none", "gzip"));
        for (var codec : new TreeSet<>(CODECS.keySet())) {
            try {
                Class.forName(CODECS.get(codec));
                there.add(codec);
            } catch (ClassNotFoundException | LinkageError missing) {
                System.err.println(codec + " is not tried: " + missing);
            }
        }
        return there;
    }

    private void serve(BlockingQueue<String> lines) throws InterruptedException {
        while (true) {
            String line = consumer == null ? lines.take() : lines.poll();
            if (line != null) {
                if (line.isEmpty()) break;
                String[] words = line.split("\t", -1);
                try {
                    tell("{\"done\": " + quoted(words[0]) + run(words) + "}");
                } catch (Exception error) { // whatever a library throws is its answer
                    tell("{\"failed\": " + quoted(words[0]) + ", \"why\": "
                         + quoted(error.toString()) + "}");
                }
            }
            if (consumer == null) continue;
            for (var one : consumer.poll(Duration.ofMillis(20)))
                tell("{\"offset\": " + one.offset() + ", \"record\": " + quoted(text(one)) + "}");
        }
        if (consumer != null) leave();
        admin.close();
    }

    public static void main(String[] words) throws InterruptedException, IOException {
        var lines = new LinkedBlockingQueue<String>();
        var reader = new Thread(() -> {
            try (var input = new Scanner(System.in)) {
                while (input.hasNextLine()) lines.add(input.nextLine());
            }
            lines.add("");
        });
        reader.setDaemon(true);
        reader.start();
        var peer = new KafkaClients(words[0], words[1]);
        tell("{\"library\": " + quoted("kafka-clients " + version())
             + ", \"lacks\": " + quoted(LACKS) + ", \"codecs\": " + quoted(codecs()) + "}");
        peer.serve(lines);
    }
}
