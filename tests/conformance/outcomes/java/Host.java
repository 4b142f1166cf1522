import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Exit;

/**
 * Runs Kafka's servers and clients for host.py, which sends one JSON command per line. Sharing a
 * JVM lets a broker start in a fraction of a second, with its code already compiled.
 */
public final class Host {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream OUTPUT = System.out;
    private static final Map<Integer, Guest> GUESTS = new ConcurrentHashMap<>();

    private interface Work {
        void run() throws Exception;
    }

    private Host() {}

    public static void main(String[] arguments) throws IOException {
        System.setOut(System.err);
        Exit.Procedure refuse = (status, message) -> {
            if (Thread.currentThread().getThreadGroup() instanceof Guest guest) {
                guest.report(List.of(Map.of("kind", "halted", "status", status)));
            }
            throw new IllegalStateException("exit with status " + status);
        };
        Exit.setExitProcedure(refuse);
        Exit.setHaltProcedure(refuse);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            handle(JSON.readTree(line));
        }
        Runtime.getRuntime().halt(0);
    }

    @SuppressWarnings("removal")
    private static void handle(JsonNode command) {
        int id = command.get("guest").asInt();
        String verb = command.get("verb").asText();
        Guest guest = verb.equals("start") ? create(id, command) : GUESTS.get(id);
        if (guest == null) {
            respond(command, null);
            return;
        }
        switch (verb) {
            case "start" -> inThread(guest, command, guest::start);
            case "send" -> inThread(guest, command, () -> ((Producing) guest).send(command));
            case "transact" ->
                    inThread(guest, command, () -> ((Producing) guest).transact(command));
            case "stop" -> inThread(guest, command, guest::shutDown);
            case "continue" -> guest.acknowledge();
            case "pause" -> {
                synchronized (OUTPUT) {
                    guest.suspend();
                }
                respond(command, null);
            }
            case "resume" -> guest.resume();
            case "kill" -> {
                GUESTS.remove(id);
                guest.markKilled();
                guest.resume();
                inThread(guest, command, guest::dispose);
            }
            default -> throw new IllegalArgumentException(verb);
        }
    }

    private static Guest create(int id, JsonNode command) {
        Guest guest = switch (command.get("type").asText()) {
            case "server" -> new Server(id, command);
            case "producer" -> new Producing(id, command);
            case "share-consumer" -> new Sharing(id, command);
            default -> new Consuming(id, command);
        };
        GUESTS.put(id, guest);
        return guest;
    }

    private static void inThread(Guest guest, JsonNode command, Work work) {
        new Thread(guest, () -> {
            try {
                work.run();
                respond(command, null);
            } catch (Throwable error) {
                error.printStackTrace();
                respond(command, error.toString());
            }
        }).start();
    }

    private static void respond(JsonNode command, String error) {
        if (command.has("call")) {
            write(Map.of("call", command.get("call"), "error", error == null ? "" : error));
        }
    }

    static void write(Object message) {
        try {
            String line = JSON.writeValueAsString(message);
            synchronized (OUTPUT) {
                OUTPUT.println(line);
            }
        } catch (JsonProcessingException error) {
            throw new UncheckedIOException(error);
        }
    }
}
