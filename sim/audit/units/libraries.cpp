// Each row names the source of its defaults.
#include "sim/audit/units/libraries.h"

#include "sim/scenario/config_files/text.h"

namespace brokerscope::sim::config_files {

namespace {

using enum Ecosystem;

constexpr std::string_view librdkafka = "librdkafka-2.0";

std::vector<ClientLibrary> jvm_libraries() {
    return {
        // The binder's defaults are in framework_table.cpp, as are those of the next three.
        {"Spring Cloud Stream",
         jvm,
         "spring-cloud-stream-binder-kafka|spring-cloud-starter-stream-kafka",
         "",
         "StreamBridge",
         "",
         {{"cloud-stream", "", "", "acks=1", "enable.auto.commit=false"}},
         "acks→spring.cloud.stream.kafka.binder.required-acks=all",
         FileKind::cloud_stream},
        {"SmallRye Kafka",
         jvm,
         "quarkus-messaging-kafka|quarkus-smallrye-reactive-messaging-kafka|"
         "smallrye-reactive-messaging-kafka",
         "io.smallrye.reactive.messaging.kafka",
         "@Outgoing|Emitter<",
         "@Incoming",
         {{"smallrye", "", "", "acks=1", "enable.auto.commit=false"}},
         "acks→mp.messaging.connector.smallrye-kafka.acks=all|auto.offset.reset→"
         "mp.messaging.connector.smallrye-kafka.auto.offset.reset=earliest",
         FileKind::quarkus},
        {"Micronaut Kafka",
         jvm,
         "micronaut-kafka",
         "io.micronaut.configuration.kafka",
         "@KafkaClient",
         "@KafkaListener",
         {{"micronaut", "", ""}},
         "auto.offset.reset→offsetReset = OffsetReset.EARLIEST",
         FileKind::micronaut},
        {"Kafka Streams",
         jvm,
         "kafka-streams|quarkus-kafka-streams|spring-cloud-stream-binder-kafka-streams",
         "org.apache.kafka.streams",
         "KafkaStreams|StreamsBuilder|KStream",
         "KafkaStreams|StreamsBuilder|KStream",
         {{"kafka-streams", "", "", "linger.ms=100",
           "auto.offset.reset=earliest enable.auto.commit=false"}},
         "",
         FileKind::streams},
        // 2.8, in Spring Boot 2.6, is the first with kafka-clients 3.0.
        {"Spring Kafka",
         jvm,
         "spring-kafka|spring-boot-starter-kafka",
         "org.springframework.kafka",
         "KafkaTemplate|ProducerFactory",
         "@KafkaListener|ConsumerFactory",
         {{"spring-kafka-2.7", "2.8", "java-3.0", "acks=1",
           "enable.auto.commit=false session.timeout.ms=10000"},
          {"spring-kafka", "", "", "", "enable.auto.commit=false"}},
         "acks→spring.kafka.producer.acks=all",
         FileKind::spring},
        // KIP-679 and KIP-735 changed these in 3.0.
        {"kafka-clients",
         jvm,
         "kafka-clients",
         "org.apache.kafka.clients",
         "clients.producer.KafkaProducer|new KafkaProducer<|KafkaProducer[",
         "clients.consumer.KafkaConsumer|new KafkaConsumer<|KafkaConsumer[",
         {{"java-2.8", "3.0", "java-3.0", "acks=1", "session.timeout.ms=10000"}, {"java", "", ""}},
         R"(acks→put("acks", "all")|auto.offset.reset→put("auto.offset.reset", "earliest"))",
         FileKind::client},
    };
}

std::vector<ClientLibrary> go_libraries() {
    return {
        // NewConfig in config.go of 1.45
        {"Sarama",
         go,
         "github.com/IBM/sarama|github.com/Shopify/sarama",
         "/sarama\"",
         "NewSyncProducer|NewAsyncProducer",
         "NewConsumerGroup",
         {{"sarama", "", "sarama"}},
         "acks→Producer.RequiredAcks = sarama.WaitForAll|"
         "auto.offset.reset→Consumer.Offsets.Initial = sarama.OffsetOldest"},
        // writer.go and reader.go of 0.4.47
        {"kafka-go",
         go,
         "github.com/segmentio/kafka-go",
         "segmentio/kafka-go\"",
         "kafka.Writer{|kafkago.Writer{",
         "kafka.NewReader(|kafka.NewConsumerGroup(",
         {{"kafka-go", "", "java-3.0", "acks=0 retries=9",
           "auto.offset.reset=earliest enable.auto.commit=false session.timeout.ms=30000"}},
         "acks→RequiredAcks: kafka.RequireAll"},
        // The older constructor replaces a RequiredAcks of 0.
        {"kafka-go",
         go,
         "github.com/segmentio/kafka-go",
         "segmentio/kafka-go\"",
         "kafka.NewWriter(|kafkago.NewWriter(",
         "",
         {{"kafka-go-new-writer", "", "java-3.0", "retries=9"}}},
        // defaultCfg in pkg/kgo/config.go of 1.18
        {"franz-go",
         go,
         "github.com/twmb/franz-go",
         "franz-go/pkg/kgo\"",
         ".Produce(|.ProduceSync(|.TryProduce(",
         "kgo.ConsumerGroup(",
         {{"franz-go", "", "", "", "auto.offset.reset=earliest"}}},
        {"confluent-kafka-go",
         go,
         "github.com/confluentinc/confluent-kafka-go|github.com/confluentinc/confluent-kafka-go/v2",
         "confluentinc/confluent-kafka-go",
         ".NewProducer(",
         ".NewConsumer(",
         {{"librdkafka", "", librdkafka}},
         R"(auto.offset.reset→"auto.offset.reset": "earliest"|)"
         R"(enable.auto.offset.store→"enable.auto.offset.store": false)"},
    };
}

std::vector<ClientLibrary> python_libraries() {
    constexpr std::string_view keywords =
        R"(acks→acks="all"|auto.offset.reset→auto_offset_reset="earliest")";
    return {
        // DEFAULT_CONFIG in producer/kafka.py and consumer/group.py of 2.0.2, 2.2.15 and 3.0.13
        {"kafka-python",
         python,
         "kafka-python|kafka-python-ng",
         "from kafka import|from kafka.|import kafka\n",
         "KafkaProducer(",
         "KafkaConsumer(",
         {{"kafka-python-2.0", "2.2", "java-3.0", "acks=1 retries=0", "session.timeout.ms=10000"},
          {"kafka-python-2.2", "3.0", "java-3.0", "acks=1", "session.timeout.ms=10000"},
          {"kafka-python", "", ""}},
         keywords},
        // producer/producer.py and consumer/consumer.py of 0.12
        {"aiokafka",
         python,
         "aiokafka",
         "from aiokafka|import aiokafka",
         "AIOKafkaProducer(",
         "AIOKafkaConsumer(",
         {{"aiokafka", "", "java-3.0", "acks=1", "session.timeout.ms=10000"}},
         keywords},
        {"confluent-kafka",
         python,
         "confluent-kafka",
         "from confluent_kafka|import confluent_kafka",
         "Producer(",
         "Consumer(",
         {{"librdkafka", "", librdkafka}},
         R"(auto.offset.reset→"auto.offset.reset": "earliest"|)"
         R"(enable.auto.offset.store→"enable.auto.offset.store": False)"},
    };
}

std::vector<ClientLibrary> other_libraries() {
    return {
        // src/retry/defaults.js, src/consumer/index.js and src/network/connection.js of 2.2.4
        {"KafkaJS",
         node,
         "kafkajs",
         "'kafkajs'|\"kafkajs\"",
         ".producer(",
         ".consumer(",
         {{"kafkajs", "", "java-3.0", "retries=5 max.in.flight.requests.per.connection=1000000",
           "session.timeout.ms=30000 max.poll.interval.ms=60000 isolation.level=read_committed "
           "partition.assignment.strategy=org.apache.kafka.clients.consumer.RoundRobinAssignor"}},
         "auto.offset.reset→fromBeginning: true"},
        {"node-rdkafka",
         node,
         "node-rdkafka",
         "node-rdkafka'|node-rdkafka\"",
         "Producer(",
         "KafkaConsumer(",
         {{"librdkafka", "", librdkafka}},
         "auto.offset.reset→'auto.offset.reset': 'earliest'|"
         "enable.auto.offset.store→'enable.auto.offset.store': false"},
        {"Confluent.Kafka",
         dotnet,
         "Confluent.Kafka",
         "Confluent.Kafka",
         "ProducerBuilder<",
         "ConsumerBuilder<",
         {{"librdkafka", "", librdkafka}},
         "auto.offset.reset→AutoOffsetReset = AutoOffsetReset.Earliest|"
         "enable.auto.offset.store→EnableAutoOffsetStore = false",
         FileKind::dotnet},
        {"rust-rdkafka",
         rust,
         "rdkafka",
         "rdkafka::",
         "FutureProducer|BaseProducer|ThreadedProducer",
         "StreamConsumer|BaseConsumer",
         {{"librdkafka", "", librdkafka}},
         R"(auto.offset.reset→set("auto.offset.reset", "earliest")|)"
         R"(enable.auto.offset.store→set("enable.auto.offset.store", "false"))"},
    };
}

std::vector<std::int32_t> numbers_of(std::string_view version) {
    std::vector<std::int32_t> numbers;
    for (const std::string_view part : tokens(version, "v.-")) {
        if (!to_count(part)) break;
        numbers.push_back(to_count(part).value_or(0));
    }
    if (numbers.size() == 1) numbers.push_back(0);
    return numbers;
}

}  // namespace

const LibraryVersions* ClientLibrary::defaults_of(std::string_view version) const {
    const bool is_bound = version.starts_with('<');
    const std::vector<std::int32_t> numbers = numbers_of(version.substr(is_bound ? 1 : 0));
    for (const LibraryVersions& some : versions) {
        std::vector<std::int32_t> limit = numbers_of(some.below);
        limit.resize(std::max(limit.size(), numbers.size()));
        if (some.below.empty() ||
            (!numbers.empty() && (is_bound ? numbers <= limit : numbers < limit)))
            return &some;
    }
    return nullptr;
}

std::span<const ClientLibrary> client_library_table() {
    static const std::vector<ClientLibrary> table = [] {
        std::vector<ClientLibrary> all;
        for (const auto part : {jvm_libraries, go_libraries, python_libraries, other_libraries})
            std::ranges::move(part(), std::back_inserter(all));
        return all;
    }();
    return table;
}

const LibraryVersions* find_library_versions(std::string_view id) {
    for (const ClientLibrary& library : client_library_table())
        for (const LibraryVersions& some : library.versions)
            if (some.id == id) return &some;
    return nullptr;
}

void use_defaults(Client& client, core::ConfigRole role, const LibraryVersions& library) {
    client.is_guess = false;
    if (library.profile == librdkafka) client.library = Library::librdkafka;
    if (client.library != Library::java) return;
    client.profile = library.profile;
    // Idempotence changes the defaults that would rule it out.
    const Setting* idempotence = find_setting(client.settings, "enable.idempotence");
    if ((idempotence != nullptr && idempotence->value == "true") ||
        find_setting(client.settings, "transactional.id") != nullptr)
        return;
    for (const std::string_view assignment :
         tokens(role == core::ConfigRole::producer ? library.producer : library.consumer)) {
        const std::vector<std::string_view> parts = split(assignment, '=');
        if (find_setting(client.settings, parts[0]) == nullptr)
            client.settings.push_back(
                {std::string(parts[0]), std::string(parts[1]), {client.block.file}});
    }
}

void use_defaults(ConfigFile& file, const LibraryVersions& library) {
    if (file.producer) use_defaults(*file.producer, core::ConfigRole::producer, library);
    if (file.consumer) use_defaults(*file.consumer, core::ConfigRole::consumer, library);
    std::erase_if(file.assumptions,
                  [](const Text& one) { return one.in("en").contains("librdkafka"); });
}

}  // namespace brokerscope::sim::config_files
