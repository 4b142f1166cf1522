import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kafka.server.BrokerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.raft.LeaderAndEpoch;
import scala.Option;

/** A broker or a controller. It reports every change of its metadata and of the quorum's leader. */
final class Server extends Guest {
    private volatile KafkaRaftServer server;
    private volatile Thread starting;

    Server(int id, JsonNode spec) {
        super(id, spec);
    }

    @Override
    void start() throws Exception {
        starting = Thread.currentThread();
        String file = spec.get("properties").asText();
        if (spec.get("format").asBoolean()) {
            List<String> format = new ArrayList<>(
                    List.of("format", "-t", spec.get("cluster").asText(), "-c", file));
            spec.get("features").properties().forEach(
                    each -> format.add("--feature=" + each.getKey() + "=" + each.getValue()));
            StorageTool.execute(format.toArray(String[]::new),
                    new PrintStream(OutputStream.nullOutputStream()));
        }
        server = new KafkaRaftServer(
                KafkaConfig.fromProps(Utils.loadProps(file), false), Time.SYSTEM);
        server.startup();
        starting = null;
        ((SharedServer) field("sharedServer")).loader().installPublishers(List.of(new Reporter()));
    }

    @Override
    void shutDown() {
        server.shutdown();
    }

    @Override
    void dispose() throws ReflectiveOperationException, InterruptedException {
        Thread starter = starting;
        if (starter != null) {
            starter.join(2000);  // until it only waits for the controller
        }
        if (server == null) {
            return;
        }
        // Without this, the broker would wait for the controller to approve its shutdown.
        Option<?> broker = (Option<?>) field("broker");
        if (broker.isDefined() && ((BrokerServer) broker.get()).lifecycleManager() != null) {
            ((BrokerServer) broker.get()).lifecycleManager().controlledShutdownFuture()
                    .complete(null);
        }
        if (starting != null) {
            starter.interrupt();
            starter.join();
        }
        if (broker.isDefined()) {
            ((BrokerServer) broker.get()).shutdown(Duration.ZERO);
        }
        server.shutdown();
        server.awaitShutdown();
    }

    private Object field(String name) throws ReflectiveOperationException {
        Field field = KafkaRaftServer.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(server);
    }

    private final class Reporter implements MetadataPublisher {
        @Override
        public String name() {
            return "conformance";
        }

        @Override
        public void onControllerChange(LeaderAndEpoch quorum) {
            quorum.leaderId().ifPresent(leader -> report(
                    List.of(Map.of("kind", "quorum", "leader", leader, "epoch", quorum.epoch()))));
        }

        @Override
        public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest m) {
            if (delta.topicsDelta() == null && delta.clusterDelta() == null) {
                return;
            }
            Map<String, Object> partitions = new TreeMap<>();
            image.topics().topicsByName().forEach((name, topic) -> topic.partitions().forEach(
                    (index, state) -> partitions.put(name + "/" + index, Map.of(
                            "leader", state.leader,
                            "isr", state.isr,
                            "replicas", state.replicas))));
            List<Integer> unfenced = image.cluster().brokers().values().stream()
                    .filter(broker -> !broker.fenced()).map(broker -> broker.id()).toList();
            report(List.of(Map.of("kind", "metadata", "offset", image.offset(),
                    "partitions", partitions, "unfenced", unfenced)));
        }
    }
}
