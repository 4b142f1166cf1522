// Settings pasted from real configuration files, and librdkafka's names and rules.

#include "sim/scenario/settings/client_config.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/write/stored_text.h"
#include "sim/scenario/write/writer.h"
#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::Contains;
using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using testing::Pair;

LoadOptions librdkafka_with(const std::string& producer, const std::string& consumer = "") {
    return {.sets = {"clients.shop.profile=librdkafka-2.0",
                     "clients.billing.profile=librdkafka-2.0",
                     "clients.shop.producer={" + producer + "}",
                     "clients.billing.consumer={" + consumer + "}"}};
}

TEST(PastedSettings, those_without_bearing_are_one_note_and_change_nothing) {
    const auto pasted = load(
        good_file, "f",
        {.sets = {
             "cluster.config={broker.id: 1, listeners: [a, b], zookeeper.connect: z, "
             "group.streams.max.size: 5, log.dir: /a, log.preallocate: false}",
             "clients.shop.producer={acks: all, linger.ms: 5, key.serializer: a.B, "
             "bootstrap.servers: \"localhost:9092\", ssl.endpoint.identification.algorithm: }"}});
    ASSERT_TRUE(pasted) << pasted.error().lines().front();
    EXPECT_EQ(to_yaml(*pasted), to_yaml(*load(good_file, "f")));
    EXPECT_THAT(pasted->remarks.lines,
                ElementsAre(HasSubstr("ignoring 9 settings that have no bearing on delivery: "
                                      "broker.id, listeners, ")));
}

TEST(PastedSettings, those_that_matter_and_typos_are_errors) {
    const std::pair<const char*, const char*> cases[] = {
        {"cluster.config={log.preallocate: true}", "log.preallocate is not modeled yet"},
        {"cluster.config={max.connections: 10}", "max.connections is not modeled yet"},
        {"cluster.config={remote.log.storage.system.enabel: true}", "did you mean"},
        {"cluster.config={num.network.thread: 3}", "did you mean \"num.network.threads\""},
        {"cluster.config={KAFKA_MIN_INSYNC_REPLICAS: 2}", "write \"min.insync.replicas\""},
        {"clients.shop.producer={key-serializer: a}", "write \"key.serializer\""},
        {"clients.billing.consumer={ack-mode: manual}", "\"commit\""},
        {"clients.billing.consumer={enable.auto.offset.store: false}", "profile: librdkafka-2.0"},
    };
    for (const auto& [set, remedy] : cases)
        EXPECT_THAT(errors_in(good_file, {.sets = {set}}), ElementsAre(HasSubstr(remedy))) << set;
}

TEST(PastedSettings, a_secret_is_in_no_message_and_is_not_stored) {
    for (const char* settings :
         {"ssl.key.password: hunter2", "sasl.jaas.config: 'M required password=\"hunter2\";'",
          "ssl.key.password: a,hunter2", "schema.registry.url: \"https://me:hunter2@host\"",
          "ssl.key.password=hunter2", "ssl.key.password:hunter2", "ssl.key.password: @hunter2",
          "ssl.key.password: \"hunter2", "ssl.key.password: {hunter2}"}) {
        const std::string text = with("linger.ms: 5", settings);
        const auto loaded = load(text, "f");
        if (!loaded) {
            EXPECT_THAT(loaded.error().lines(), Each(Not(HasSubstr("hunter2")))) << settings;
            continue;
        }
        EXPECT_THAT(loaded->remarks.lines, Each(Not(HasSubstr("hunter2")))) << settings;
        const std::string stored = text_to_store(text, "f");
        EXPECT_THAT(stored + to_yaml(*loaded), Not(HasSubstr("hunter2"))) << settings;
        EXPECT_TRUE(load(stored, "f").value() == *loaded) << stored;
    }
    const std::string commented = std::string(good_file) + "# ssl.key.password=hunter2\n";
    EXPECT_THAT(text_to_store(commented, "f"), Not(HasSubstr("hunter2")));
    EXPECT_EQ(text_to_store(good_file, "f"), good_file);
    for (const char* set : {"clients.shop.producer.\"ssl.key.password\"=hunter2",
                            "clients.shop.producer={ssl.key.password: hunter2}"})
        EXPECT_THAT(set_to_store(set, "f") + set_to_show(set), Not(HasSubstr("hunter2")));
}

TEST(LibrdkafkaProfile, translates_names_and_values) {
    const auto loaded = load(
        good_file, "f",
        librdkafka_with("request.required.acks: 1, message.timeout.ms: 5000, message.max.bytes: "
                        "500000, queue.buffering.max.ms: 0.5, queue.buffering.max.kbytes: 2048, "
                        "socket.timeout.ms: 8000, request.timeout.ms: 9000, compression.codec: LZ4",
                        "auto.offset.reset: smallest, enable.auto.offset.store: f"));
    ASSERT_TRUE(loaded) << loaded.error().lines().front();
    const Settings& producer = loaded->clients[0].producer.value().config;
    const Settings wanted{{"acks", "1"},
                          {"batch.size", "500000"},
                          {"buffer.memory", "2097152"},
                          {"compression.type", "lz4"},
                          {"linger.ms", "1"},
                          {"max.request.size", "500000"},
                          {"request.timeout.ms", "8000"}};
    EXPECT_THAT(producer, IsSupersetOf(wanted));
    EXPECT_EQ(producer_config_of(producer, "librdkafka-2.0").value().delivery_timeout,
              core::seconds(5));
    const Settings& consumer = loaded->clients[1].consumer.value().config;
    EXPECT_THAT(consumer, Contains(Pair("auto.offset.reset", "earliest")));
    EXPECT_THAT(consumer, Contains(Pair("partition.assignment.strategy", "range,roundrobin")));
    EXPECT_FALSE(stores_offsets_when_polled(consumer));

    const std::string shown = to_yaml(*loaded, {.configuration_defaults = true});
    EXPECT_THAT(shown, HasSubstr("max.block.ms"));
    EXPECT_EQ(to_yaml(load(shown, "f").value(), {.configuration_defaults = true}), shown);
}

TEST(LibrdkafkaProfile, applies_its_own_rules) {
    const std::pair<const char*, const char*> cases[] = {
        {"message.timeout.ms: 50, linger.ms: 50", "must be greater than linger.ms"},
        {"message.max.bytes: 10", "message.max.bytes: expected 1000 to 1000000000, found 10"},
        {"request.required.acks: some", "request.required.acks: expected"},
        {"request.required.acks: 1, enable.idempotence: true", "requires acks=all"},
        {"queue.buffering.max.messages: 10", "is not modeled yet"},
        {"mesage.timeout.ms: 10", "did you mean \"message.timeout.ms\""},
    };
    for (const auto& [settings, error] : cases)
        EXPECT_THAT(errors_in(good_file, librdkafka_with(settings)), ElementsAre(HasSubstr(error)));
    EXPECT_THAT(errors_in(good_file, librdkafka_with("message.timeout.ms: 0")), ElementsAre());
}

TEST(SettingCatalog, names_a_setting_as_each_library_does) {
    constexpr auto producer = core::ConfigRole::producer;
    EXPECT_THAT(setting_spellings(producer, "librdkafka-2.0", "acks"),
                ElementsAre("request.required.acks", "acks"));
    EXPECT_THAT(setting_spellings(producer, "java-4.1", "acks"), ElementsAre("acks"));
    EXPECT_EQ(classify_setting(producer, "librdkafka-2.0", "max.in.flight", "1").name,
              "max.in.flight.requests.per.connection");
    EXPECT_TRUE(is_librdkafka_only("socket.keepalive.enable"));
    EXPECT_FALSE(is_librdkafka_only("linger.ms"));
}

}  // namespace
}  // namespace brokerscope::sim::scenario
