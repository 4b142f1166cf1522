import com.fasterxml.jackson.databind.JsonNode;
import java.util.TreeSet;

/** How far an application is with one partition, and which offset it commits. */
final class Progress {
    private final TreeSet<Long> unfinished = new TreeSet<>();
    private final long first;
    private long polled;
    private long highest;
    private boolean hasFinished;
    /** The offset of the last commit that has not failed. */
    Long committed;

    Progress(long first) {
        this.first = first;
        highest = first;
    }

    void poll(long offset) {
        unfinished.add(offset);
        polled = offset + 1;
    }

    void finish(long offset) {
        unfinished.remove(offset);
        highest = Math.max(highest, offset + 1);
        hasFinished = true;
    }

    /** The offset to commit under `rule`, a scenario's process.commit; -1 if there is no news. */
    long toCommit(JsonNode rule) {
        long next = unfinished.isEmpty() ? polled : unfinished.first();
        if (rule.get("when").asText().equals("before")) {
            next = polled;
        } else if (rule.get("upto").asText().equals("highest")) {
            next = highest;
        }
        if (rule.get("offset").asText().equals("last")) {
            next = hasFinished ? next - 1 : -1;
        }
        return next == (committed == null ? first : committed) ? -1 : next;
    }
}
