import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/** A producer's transactional calls. An error is fatal if the producer cannot abort after it. */
final class Transacting {
    private final Guest guest;
    private final KafkaProducer<byte[], byte[]> producer;

    Transacting(Guest guest, KafkaProducer<byte[], byte[]> producer) {
        this.guest = guest;
        this.producer = producer;
    }

    /** Returns whether the step succeeded. */
    boolean take(String step) {
        return switch (step) {
            case "init" -> attempt(producer::initTransactions, true);
            case "begin" -> attempt(producer::beginTransaction, true);
            case "flush" -> attempt(producer::flush, false);
            case "commit" -> end(true);
            case "abort" -> end(false);
            default -> throw new IllegalArgumentException(step);
        };
    }

    private boolean end(boolean commit) {
        if (!attempt(commit ? producer::commitTransaction : producer::abortTransaction, !commit)) {
            return false;
        }
        guest.report(List.of(Map.of("kind", "txn.ended", "commit", commit)));
        return true;
    }

    /** Repeats the call after a timeout, as KafkaProducer requires. */
    boolean attempt(Runnable call, boolean isFatal) {
        while (!guest.killed) {
            try {
                call.run();
                return true;
            } catch (TimeoutException expected) {
                continue;
            } catch (KafkaException | IllegalStateException error) {
                guest.report(List.of(Map.of("kind", isFatal ? "application.stopped" : "txn.failed",
                        "exits", isFatal, "exception", error.toString())));
                break;
            }
        }
        return false;
    }
}
