// The prefixes and defaults of each framework. Lists in a text are separated by spaces.
#include "sim/audit/units/frameworks.h"

namespace brokerscope::sim::config_files {

namespace {

Layer fixed(std::string_view setting, std::string_view value) {
    return {Layer::Kind::fixed, "", setting, value};
}
Layer below(std::string_view prefix) { return {Layer::Kind::prefix, prefix}; }
Layer alias(std::string_view key, std::string_view setting, std::string_view value = {},
            std::string_view when = {}) {
    return {Layer::Kind::alias, key, setting, value, when};
}
Layer unmodeled(std::string_view key, std::string_view when = {}) {
    return {Layer::Kind::unmodeled, key, "", "", when};
}
Layer absent(std::string_view key, std::string_view when = {}) {
    return {Layer::Kind::absent, key, "", "", when};
}

/// BindingUtils.java and KafkaBinderConfigurationProperties.java of the Kafka binder 4.2
Framework cloud_stream() {
    return {
        FileKind::cloud_stream,
        {{"spring.cloud.stream.", "~bindings"},
         {"spring.cloud.stream.", "~kafka.binder"},
         {"spring.cloud.stream.", "~kafka.bindings"}},
        {"~bindings ~kafka.bindings",
         "in input",
         {
             absent("~bindings.*.group"),
             absent("~bindings.*.binder", "rabbit kstream ktable"),
             fixed("acks", "1"),
             alias("~kafka.binder.required-acks", "acks"),
             {Layer::Kind::spring},
             below("~kafka.binder.configuration."),
             below("~kafka.binder.producer-properties."),
             below("~kafka.default.producer.configuration."),
             below("~kafka.bindings.*.producer.configuration."),
             alias("~kafka.binder.transaction.transaction-id-prefix", "acks", "all"),
             unmodeled("~kafka.binder.transaction.transaction-id-prefix"),
         }},
        {"~bindings ~kafka.bindings",
         "out output",
         {
             absent("~bindings.*.binder", "rabbit kstream ktable"),
             fixed("enable.auto.commit", "false"),
             alias("~default.group", "auto.offset.reset", "earliest"),
             alias("~bindings.*.group", "auto.offset.reset", "earliest"),
             {Layer::Kind::spring},
             below("~kafka.binder.configuration."),
             below("~kafka.binder.consumer-properties."),
             below("~kafka.default.consumer.configuration."),
             below("~kafka.bindings.*.consumer.configuration."),
             alias("~kafka.default.consumer.start-offset", "auto.offset.reset"),
             alias("~kafka.bindings.*.consumer.start-offset", "auto.offset.reset"),
             unmodeled("~kafka.bindings.*.consumer.reset-offsets", "true"),
         }},
        translations("without a dead-letter topic, the binder drops a record that keeps failing")};
}

/// KafkaConnector.java of SmallRye Reactive Messaging 4.27
Framework quarkus() {
    return {
        FileKind::quarkus,
        {{"mp.messaging.", "~"}, {"mp.messaging.", "quarkus kafka.bootstrap"}},
        {"~outgoing",
         "",
         {
             absent("~outgoing.*.connector", "! smallrye-kafka"),
             fixed("acks", "1"),
             below("kafka."),
             below("~connector.smallrye-kafka."),
             below("~outgoing.*."),
             unmodeled("~outgoing.*.waitForWriteCompletion", "false"),
             unmodeled("~outgoing.*.kafka-configuration"),
         }},
        {"~incoming",
         "",
         {
             absent("~incoming.*.connector", "! smallrye-kafka"),
             fixed("enable.auto.commit", "false"),
             below("kafka."),
             below("~connector.smallrye-kafka."),
             below("~incoming.*."),
             // Records are processed on another thread, so an automatic commit can overtake them.
             unmodeled("~incoming.*.enable.auto.commit", "true"),
             unmodeled("kafka.enable.auto.commit", "true"),
             unmodeled("~incoming.*.commit-strategy", "! throttled latest"),
             unmodeled("~incoming.*.failure-strategy", "ignore"),
             unmodeled("~incoming.*.kafka-configuration"),
         }}};
}

/// KafkaProducerConfiguration.java and KafkaListener.java of Micronaut Kafka
Framework micronaut() {
    return {FileKind::micronaut,
            {{"kafka.", "micronaut kafka"},
             {"kafka.", "~producers.default"},
             {"kafka.", "~consumers.default"}},
            {"~producers", "", {below("~"), below("~producers.*.")}},
            {"~consumers", "", {below("~"), below("~consumers.*.")}},
            translations(
                "Micronaut's default error strategy skips the rest of a poll after an exception")};
}

/// StreamsConfig.java of Kafka 4.1
Framework streams() {
    constexpr std::string_view once = "exactly_once exactly_once_beta exactly_once_v2";
    return {FileKind::streams,
            {{"spring.cloud.stream.kafka.streams.binder.configuration.",
              "spring.cloud.stream.kafka.streams"},
             {"spring.kafka.streams.properties.", "spring.kafka.streams"},
             {"kafka-streams.", "quarkus.kafka-streams"},
             {"kafka.streams.default.", "~"},
             {"", "application.id bootstrap.servers"},
             {"", "processing.guarantee"}},
            {"",
             "",
             {
                 fixed("linger.ms", "100"),
                 alias("~processing.guarantee", "transactional.id", "streams", once),
                 alias("~processing.guarantee", "transaction.timeout.ms", "10000", once),
                 below("spring.kafka.properties."),
                 below("~"),
                 below("~producer."),
                 unmodeled("~replication.factor", "1 2"),
                 unmodeled("spring.kafka.streams.replication-factor", "1 2"),
             }},
            {"",
             "",
             {
                 fixed("auto.offset.reset", "earliest"),
                 fixed("max.poll.records", "1000"),
                 below("spring.kafka.properties."),
                 below("~"),
                 below("~consumer."),
                 below("~main.consumer."),
                 fixed("enable.auto.commit", "false"),
                 alias("~processing.guarantee", "isolation.level", "read_committed", once),
             }}};
}

/// Worker.java of Kafka 4.1. A worker and each connector are audited separately.
Framework connect() {
    return {FileKind::connect,
            {{"", "connector.class"},
             {"config.", "~connector.class"},
             {"", "offset.storage"},
             {"", "key.converter group.id"},
             {"connect.", "~bootstrap.servers"},
             {"connect.", "~producer"},
             {"connect.", "~consumer"}},
            {"",
             "",
             {
                 absent("~topics"),
                 absent("~topics.regex"),
                 fixed("enable.idempotence", "false"),
                 fixed("max.in.flight.requests.per.connection", "1"),
                 fixed("delivery.timeout.ms", "2147483647"),
                 below("~producer."),
                 below("~producer.override."),
                 unmodeled("~errors.tolerance", "all"),
             }},
            {"",
             "",
             {
                 fixed("enable.auto.commit", "false"),
                 fixed("auto.offset.reset", "earliest"),
                 below("~consumer."),
                 below("~consumer.override."),
                 unmodeled("~errors.tolerance", "all"),
             }}};
}

/// "Sink configuration" in the manual of Debezium Server
Framework debezium_server() {
    return {
        FileKind::connect, {{"debezium.sink.kafka.", "~"}}, {"", "", {below("~producer.")}}, {}};
}

}  // namespace

const std::vector<Framework>& frameworks() {
    static const std::vector all{cloud_stream(), quarkus(), micronaut(),
                                 streams(),      connect(), debezium_server()};
    return all;
}

}  // namespace brokerscope::sim::config_files
