import java.util.List;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.storage.internals.log.LogConfig;

/** Prints Kafka's public settings: role, name, type, default and valid values, tab-separated. */
final class ConfigDefinitions {
    private ConfigDefinitions() {}

    private static String defaultOf(ConfigDef.ConfigKey key) {
        if (!key.hasDefault() || key.defaultValue == null) {
            return "";
        }
        if (key.defaultValue instanceof List<?> items) {
            return String.join(
                    ",",
                    items.stream()
                            .map(item -> item instanceof Class<?> type ? type.getName() : item + "")
                            .toList());
        }
        return ConfigDef.convertToString(key.defaultValue, key.type);
    }

    private static void print(String role, ConfigDef definitions) {
        for (ConfigDef.ConfigKey key : new TreeMap<>(definitions.configKeys()).values()) {
            // The defaults of some security settings depend on the JVM.
            if (key.internalConfig || key.name.startsWith("ssl.") || key.name.startsWith("sasl.")) {
                continue;
            }
            String valid = key.validator == null ? "" : key.validator.toString();
            System.out.println(
                    String.join(
                            "\t",
                            role,
                            key.name,
                            key.type.name(),
                            defaultOf(key),
                            valid.startsWith("[") ? valid : "-"));
        }
    }

    public static void main(String[] args) {
        print("broker", KafkaConfig.configDef());
        print("topic", LogConfig.configDefCopy());
        print("producer", ProducerConfig.configDef());
        print("consumer", ConsumerConfig.configDef());
    }
}
