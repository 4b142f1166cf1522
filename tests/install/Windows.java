import java.util.List;
import org.brokerscope.junit.Cluster;

/** The jar on Windows: it unpacks that executable, and quotes in arguments reach it. */
public final class Windows {
    private Windows() {}

    public static void main(String[] arguments) {
        var options = List.of("--set", "cluster.config.\"num.partitions\"=2");
        try (Cluster cluster = Cluster.start(options)) {
            cluster.write("orders", "订单");
            if (cluster.read("orders").size() != 1) {
                throw new AssertionError("the record is missing");
            }
            System.out.println(List.of(System.getProperty("os.name"), cluster.bootstrapServers()));
        }
    }
}
