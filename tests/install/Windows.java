import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.List;
import org.brokerscope.junit.Cluster;

/** The jar on Windows: it unpacks that executable, and quotes in arguments reach it. */
public final class Windows {
    private Windows() {}

    public static void main(String[] arguments) throws IOException {
        var options = List.of("--set", "cluster.config.\"num.partitions\"=2");
        try (Cluster cluster = Cluster.start(options)) {
            cluster.write("orders", "订单");
            if (cluster.read("orders").size() != 1) {
                throw new AssertionError("the record is missing");
            }
            System.out.println(List.of(System.getProperty("os.name"), cluster.bootstrapServers()));
            closeWhileErrorFileIsOpen(cluster);
        }
    }

    /** A process that has just exited, or a virus scanner, can still have the file open. */
    private static void closeWhileErrorFileIsOpen(Cluster cluster) throws IOException {
        File temporary = new File(System.getProperty("java.io.tmpdir"));
        File[] files = temporary.listFiles((folder, name) -> name.matches("brokerscope-.*[.]txt"));
        if (files.length != 1) {
            throw new AssertionError("expected one error file: " + List.of(files));
        }
        try (var held = new FileInputStream(files[0])) {
            cluster.close();
        }
    }
}
