import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The application around a KafkaConsumer: `process` in docs/reference/scenario-format.md. */
final class Consuming extends Guest implements ConsumerRebalanceListener {
    private static final long RETRY_PAUSE_MS = 100;

    private final JsonNode process;
    private final JsonNode rule;
    private final Map<TopicPartition, Progress> progress = new HashMap<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Thread thread = new Thread(this, this::run);
    private volatile KafkaConsumer<byte[], byte[]> consumer;
    private volatile boolean polling;
    private Emitting output;
    private long finished;

    Consuming(int id, JsonNode spec) {
        super(id, spec);
        process = spec.path("process");
        rule = process.path("commit");
    }

    @Override
    void start() {
        consumer = new KafkaConsumer<>(
                settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<String> topics = new ArrayList<>();
        spec.path("subscribe").forEach(topic -> topics.add(topic.asText()));
        List<TopicPartition> partitions = new ArrayList<>();
        for (JsonNode each : spec.path("assign")) {
            String[] parts = each.asText().split("/");
            partitions.add(new TopicPartition(parts[0], Integer.parseInt(parts[1])));
        }
        if (topics.isEmpty()) {
            consumer.assign(partitions);
            seek(partitions);
        } else {
            consumer.subscribe(topics, this);
        }
        thread.start();
    }

    private void run() {
        ExecutorService workers =
                Executors.newFixedThreadPool(process.path("threads").path("count").asInt(1));
        try {
            output = process.has("emit") ? new Emitting(this) : null;
            pollUntilStopped(workers);
            stopping.await();
        } catch (InterruptedException | InterruptException | ExecutionException error) {
            if (!killed) {
                throw new IllegalStateException(error);
            }
        } finally {
            workers.shutdownNow();
            Thread.interrupted();
            if (output != null) {
                output.close();
            }
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(killed ? 0 : 30)));
        }
    }

    private void pollUntilStopped(ExecutorService workers)
            throws InterruptedException, ExecutionException {
        while (stopping.getCount() > 0) {
            try {
                polling = true;
                ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(100));
                polling = false;
                if (!records.isEmpty()) {
                    handle(records, workers);
                    report(List.of(Map.of("kind", "poll.handled")));
                }
            } catch (WakeupException expected) {
                return;
            } catch (KafkaException error) {
                report(List.of(
                        Map.of("kind", "application.stopped", "exception", error.toString())));
                return;
            }
        }
    }

    private void handle(ConsumerRecords<byte[], byte[]> records, ExecutorService workers)
            throws InterruptedException, ExecutionException {
        List<Map<String, Object>> polled = new ArrayList<>();
        for (var record : records) {
            polled.add(event("record.polled", record));
            progress.computeIfAbsent(partitionOf(record), key -> new Progress(record.offset()))
                    .poll(record.offset());
        }
        report(polled);
        if (process.isMissingNode() || commits("before") && !commitBefore(records)) {
            return;
        }
        if (output != null) {
            transform(records);
        } else if (process.get("threads").get("count").asInt() == 1) {
            for (var record : records) {
                finish(work(record));
            }
        } else {
            var results = new ExecutorCompletionService<ConsumerRecord<byte[], byte[]>>(workers);
            records.forEach(record -> results.submit(() -> work(record)));
            for (int i = 0; i < records.count(); ++i) {
                finish(results.take().get());
            }
        }
        if (commits("after") && rule.get("every").asInt() == 0) {
            commit(rule.get("async").asBoolean());
        }
    }

    /** One transaction for the poll, or for each `every` records of it. */
    private void transform(ConsumerRecords<byte[], byte[]> records) throws InterruptedException {
        List<ConsumerRecord<byte[], byte[]>> left = new ArrayList<>();
        records.forEach(left::add);
        int every = rule.path("every").asInt();
        while (!left.isEmpty()) {
            var inputs = left.subList(0, every > 0 ? Math.min(every, left.size()) : left.size());
            for (var record : inputs) {
                if (work(record) == null || killed) {
                    return;
                }
                output.emit(record);
            }
            if (output.end(consumer.groupMetadata())) {
                report(inputs.stream().map(record -> event("record.processed", record)).toList());
            } else if (!process.path("on.abort").asText().equals("continue")) {
                rewind(left);
                return;
            }
            inputs.forEach(this::finish);
            inputs.clear();
        }
    }

    private void rewind(List<ConsumerRecord<byte[], byte[]>> unfinished) {
        for (var record : unfinished) {
            if (progress.remove(partitionOf(record)) != null) {
                consumer.seek(partitionOf(record), record.offset());
            }
        }
    }

    /** Returns null if the application shuts down instead. */
    private ConsumerRecord<byte[], byte[]> work(ConsumerRecord<byte[], byte[]> record)
            throws InterruptedException {
        if (killed || stopping.getCount() == 0 && !spec.get("settings").has("group.id")) {
            return null;
        }
        report(List.of(event("record.taken", record)));
        long takes = first(process.get("takes"), record).path("is").asLong();
        Thread.sleep(takes);
        JsonNode fails = first(process.path("fails"), record);
        while (!fails.isMissingNode()
                && System.currentTimeMillis() < fails.path("until").asLong(Long.MAX_VALUE)) {
            if (process.get("on.error").asText().equals("skip")) {
                return record;
            }
            Thread.sleep(Math.max(takes, RETRY_PAUSE_MS));
        }
        List<Map<String, Object>> events = new ArrayList<>();
        if (process.has("effect")) {
            events.add(event("record.effect", record));
        }
        events.add(output == null ? event("record.processed", record) : output.derive());
        report(events);
        return record;
    }

    private void finish(ConsumerRecord<byte[], byte[]> record) {
        Progress known = record == null ? null : progress.get(partitionOf(record));
        if (known == null) {
            return;
        }
        known.finish(record.offset());
        int every = rule.path("every").asInt();
        if (commits("after") && every > 0 && ++finished % every == 0) {
            commit(rule.get("async").asBoolean());
        }
    }

    /** If the commit fails, the records are not processed, and are polled again. */
    private boolean commitBefore(ConsumerRecords<byte[], byte[]> records) {
        records.partitions().forEach(partition -> progress.get(partition).committed = -1L);
        if (commit(rule.get("async").asBoolean())) {
            return true;
        }
        for (TopicPartition partition : records.partitions()) {
            progress.remove(partition);
            if (consumer.assignment().contains(partition)) {
                consumer.seek(partition, records.records(partition).get(0).offset());
            }
        }
        return false;
    }

    private boolean commits(String when) {
        return rule.path("when").asText().equals(when);
    }

    private boolean commit(boolean async) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        progress.forEach((partition, known) -> {
            long offset = known.toCommit(rule);
            if (offset >= 0) {
                offsets.put(partition, new OffsetAndMetadata(offset));
                known.committed = offset;
            }
        });
        if (offsets.isEmpty() || killed) {
            return true;
        }
        if (async) {
            consumer.commitAsync(offsets, (ignored, error) -> onCommitted(offsets, error));
            return true;
        }
        while (true) {
            try {
                consumer.commitSync(offsets);
                return true;
            } catch (WakeupException expected) {
                continue;
            } catch (KafkaException error) {
                onCommitted(offsets, error);
                return false;
            }
        }
    }

    private void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets, Exception error) {
        if (error == null) {
            return;
        }
        report(List.of(Map.of("kind", "commit.failed", "exception", error.toString())));
        offsets.forEach((partition, next) -> {
            Progress known = progress.get(partition);
            if (known != null && Long.valueOf(next.offset()).equals(known.committed)) {
                known.committed = null;
            }
        });
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        seek(partitions);
        reportOwnership("partition.acquired", partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if ((commits("after") || commits("before")) && !process.has("on.revoke")) {
            commit(false);
        }
        onPartitionsLost(partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        progress.keySet().removeAll(partitions);
        reportOwnership("partition.revoked", partitions);
    }

    private void reportOwnership(String kind, Collection<TopicPartition> partitions) {
        report(partitions.stream()
                .map(partition -> Map.of("kind", kind, "partition", nameOf(partition))).toList());
    }

    private void seek(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty() || !spec.has("seek")) {
            return;
        }
        if (spec.get("seek").asText().equals("beginning")) {
            consumer.seekToBeginning(partitions);
        } else {
            consumer.seekToEnd(partitions);
        }
    }

    /** The first entry that names this record, or names none. */
    static JsonNode first(JsonNode entries, ConsumerRecord<byte[], byte[]> record) {
        for (JsonNode entry : entries) {
            if (entry.path("record").asText(nameOf(record)).equals(nameOf(record))) {
                return entry;
            }
        }
        return entries.path(-1);
    }

    static Map<String, Object> event(String kind, ConsumerRecord<byte[], byte[]> record) {
        return Map.of("kind", kind, "record", nameOf(record),
                "partition", nameOf(partitionOf(record)), "offset", record.offset());
    }

    private static TopicPartition partitionOf(ConsumerRecord<byte[], byte[]> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    private static String nameOf(TopicPartition partition) {
        return partition.topic() + "/" + partition.partition();
    }

    private static String nameOf(ConsumerRecord<byte[], byte[]> record) {
        return new String(record.headers().lastHeader(NAME).value(), StandardCharsets.UTF_8);
    }

    @Override
    void shutDown() throws InterruptedException {
        stopping.countDown();
        if (polling) {
            consumer.wakeup();
        }
        thread.join();
    }

    @Override
    void dispose() throws InterruptedException {
        stopping.countDown();
        thread.interrupt();
        thread.join();
    }
}
