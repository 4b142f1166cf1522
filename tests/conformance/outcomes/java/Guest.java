import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** One life of a server, producer or consumer, and all threads that it starts. */
abstract class Guest extends ThreadGroup {
    /** The header that holds a record's name, such as shop/3. */
    static final String NAME = "n";

    final JsonNode spec;
    volatile boolean killed;
    private final int id;
    private final Set<String> triggers = new HashSet<>();
    private final Semaphore acknowledged = new Semaphore(0, true);

    Guest(int id, JsonNode spec) {
        super("guest-" + id);
        this.id = id;
        this.spec = spec;
        spec.path("triggers").forEach(kind -> triggers.add(kind.asText()));
    }

    abstract void start() throws Exception;

    /** A clean shutdown. */
    abstract void shutDown() throws Exception;

    /** Frees everything. The proxy has already cut it off, so nothing that it does is seen. */
    abstract void dispose() throws Exception;

    /** If an event can trigger a fault, waits until the fault has taken effect. */
    final void report(List<? extends Map<String, ?>> events) {
        if (killed || events.isEmpty()) {
            return;
        }
        boolean waits = events.stream().anyMatch(event -> triggers.contains(event.get("kind")));
        Host.write(Map.of("guest", id, "events", events, "waits", waits));
        if (waits) {
            acknowledged.acquireUninterruptibly();
        }
    }

    final void acknowledge() {
        acknowledged.release();
    }

    final void markKilled() {
        killed = true;
        acknowledged.release(1000);
    }

    final Map<String, Object> settings() {
        return settings("settings");
    }

    final Map<String, Object> settings(String key) {
        Map<String, Object> settings = new HashMap<>();
        spec.get(key).properties()
                .forEach(each -> settings.put(each.getKey(), each.getValue().asText()));
        return settings;
    }
}
