#include "core/config/broker_config.h"
#include "core/config/consumer_config.h"
#include "core/config/producer_config.h"

#include <gtest/gtest.h>

#include <string>
#include <tuple>

namespace brokerscope::core {
namespace {

constexpr ConfigRole roles[] = {ConfigRole::broker, ConfigRole::topic, ConfigRole::producer,
                                ConfigRole::consumer};

/// Sets every modelled name of `role` to the table's default.
template <class Config>
Config with_all_defaults_written_out(ConfigRole role) {
    Config config;
    for (const ConfigKey& key : config_table(role)) {
        // Of several names for one setting Kafka gives one a default.
        if (!key.modelled || key.default_text.empty()) continue;
        const auto applied = config.apply(key.name, key.default_text);
        EXPECT_TRUE(applied.has_value()) << key.name << ": " << applied.error();
    }
    return config;
}

TEST(ConfigTable, is_in_order_of_names_without_doubles) {
    for (const ConfigRole role : roles) {
        const auto table = config_table(role);
        for (std::size_t i = 1; i < table.size(); ++i) EXPECT_LT(table[i - 1].name, table[i].name);
    }
}

TEST(ConfigTable, finds_names_and_knows_families) {
    const ConfigKey* const linger = find_config(ConfigRole::producer, "linger.ms");
    ASSERT_NE(linger, nullptr);
    EXPECT_EQ(linger->default_text, "5");
    EXPECT_EQ(linger->type, ConfigType::milliseconds);
    EXPECT_TRUE(linger->modelled);
    EXPECT_EQ(find_config(ConfigRole::producer, "linger"), nullptr);
    EXPECT_EQ(find_config(ConfigRole::topic, "linger.ms"), nullptr);
    const ConfigKey* const truststore = find_config(ConfigRole::broker, "ssl.truststore.location");
    ASSERT_NE(truststore, nullptr);
    EXPECT_FALSE(truststore->modelled);
}

TEST(Config, members_have_the_tables_defaults) {
    auto broker = with_all_defaults_written_out<BrokerConfig>(ConfigRole::broker);
    broker.settings.clear();
    EXPECT_EQ(broker, BrokerConfig{});
    EXPECT_EQ(with_all_defaults_written_out<TopicConfig>(ConfigRole::topic), TopicConfig{});
    auto consumer = with_all_defaults_written_out<ConsumerConfig>(ConfigRole::consumer);
    consumer.classic_name_set.clear();
    EXPECT_EQ(consumer, ConsumerConfig{});
    EXPECT_EQ(with_all_defaults_written_out<ProducerConfig>(ConfigRole::producer),
              ProducerConfig{});
}

TEST(Config, takes_kafkas_texts) {
    ProducerConfig producer;
    ASSERT_TRUE(producer.apply("acks", "all"));
    ASSERT_TRUE(producer.apply("acks", "1"));
    ASSERT_TRUE(producer.apply("compression.type", "lz4"));
    ASSERT_TRUE(producer.apply("linger.ms", "250"));
    ASSERT_TRUE(producer.apply("request.timeout.ms", "1000"));
    ASSERT_TRUE(producer.apply("partitioner.class", "RoundRobinPartitioner"));
    EXPECT_EQ(producer.acks, 1);
    EXPECT_EQ(producer.compression_type, Codec::lz4);
    EXPECT_EQ(producer.linger, milliseconds(250));
    EXPECT_EQ(producer.client.request_timeout, seconds(1));
    EXPECT_EQ(producer.partitioner, Partitioner::round_robin);

    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("log.segment.bytes", "65536"));
    ASSERT_TRUE(broker.apply("leader.imbalance.check.interval.seconds", "7"));
    EXPECT_EQ(broker.topic.segment_bytes, 65536);
    EXPECT_EQ(broker.leader_imbalance_check_interval, seconds(7));
}

TEST(ConfigTable, a_broker_has_names_of_its_own_for_what_is_a_topics) {
    const auto is = [](std::string_view name, ConfigType type, std::string_view default_text) {
        const ConfigKey* const key = find_config(ConfigRole::broker, name);
        return key != nullptr && key->type == type && key->default_text == default_text;
    };
    EXPECT_TRUE(is("log.retention.hours", ConfigType::hours, "168"));
    EXPECT_TRUE(is("log.retention.minutes", ConfigType::minutes, ""));
    EXPECT_TRUE(is("log.retention.ms", ConfigType::milliseconds, ""));
    EXPECT_EQ(find_config(ConfigRole::broker, "segment.bytes"), nullptr);
    EXPECT_EQ(find_config(ConfigRole::broker, "log.segment.bytes")->min, 14);
}

TEST(TopicConfig, its_own_value_comes_before_the_clusters_and_the_brokers) {
    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("log.segment.bytes", "1000"));
    ASSERT_TRUE(broker.apply("min.insync.replicas", "2"));
    ASSERT_TRUE(broker.apply("message.max.bytes", "500"));
    const ConfigMap cluster{{"min.insync.replicas", "3"}, {"message.max.bytes", "600"}};
    const ConfigMap own{{"max.message.bytes", "700"}, {"cleanup.policy", "compact"}};
    EXPECT_EQ(resolve_topic_config(broker.topic, cluster, own),
              (TopicConfig{.compacted = true,
                           .deletes = false,
                           .max_message_bytes = 700,
                           .min_insync_replicas = 3,
                           .segment_bytes = 1000}));
    EXPECT_EQ(resolve_topic_config({}, {}, {}), TopicConfig{});
}

TEST(TopicConfig, what_the_metadata_holds_and_nobody_models_means_nothing) {
    const ConfigMap own{{"preallocate", "true"}, {"no.such.name", "1"}, {"segment.bytes", "many"}};
    EXPECT_EQ(resolve_topic_config({}, {{"log.preallocate", "true"}}, own), TopicConfig{});
    TopicConfig topic;
    EXPECT_EQ(topic.apply("preallocate", "true").error(), "preallocate: not modelled yet");
}

TEST(TopicConfig, says_which_batches_are_compressed_anew) {
    TopicConfig topic;
    EXPECT_EQ(topic.recompression(Codec::gzip), std::nullopt) << "producer: as it came";
    ASSERT_TRUE(topic.apply("compression.type", "gzip"));
    ASSERT_TRUE(topic.apply("compression.gzip.level", "3"));
    EXPECT_EQ(topic.recompression(Codec::gzip), std::nullopt) << "whatever its level";
    EXPECT_EQ(topic.recompression(Codec::none), (Compression{Codec::gzip, 3}));
    ASSERT_TRUE(topic.apply("compression.type", "uncompressed"));
    EXPECT_EQ(topic.recompression(Codec::zstd), (Compression{Codec::none}));
    EXPECT_EQ(topic.recompression(Codec::none), std::nullopt);
    EXPECT_EQ(topic.apply("compression.gzip.level", "0").error(),
              "compression.gzip.level: expected 1 to 9, or -1 for zlib's own choice, found \"0\"");
}

TEST(ProducerConfig, has_a_level_for_each_codec_that_knows_some) {
    ProducerConfig producer;
    for (const auto& [name, least, most] : {std::tuple{"compression.gzip.level", -1, 9},
                                            {"compression.lz4.level", 1, 17},
                                            {"compression.zstd.level", -131'072, 22}}) {
        EXPECT_TRUE(producer.apply(name, std::to_string(least))) << name;
        EXPECT_TRUE(producer.apply(name, std::to_string(most))) << name;
        EXPECT_FALSE(producer.apply(name, std::to_string(least - 1))) << name;
        EXPECT_FALSE(producer.apply(name, std::to_string(most + 1))) << name;
    }
    EXPECT_FALSE(producer.apply("compression.gzip.level", "0"));
    EXPECT_EQ(producer.compression_levels, (CompressionLevels{.gzip = 9, .lz4 = 17, .zstd = 22}));
}

TEST(TopicConfig, a_broker_says_how_long_in_the_finest_unit_that_is_set) {
    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("log.retention.minutes", "5"));
    EXPECT_EQ(broker.topic.retention_time, seconds(300));
    ASSERT_TRUE(broker.apply("log.retention.hours", "2"));
    EXPECT_EQ(broker.topic.retention_time, seconds(300));
    ASSERT_TRUE(broker.apply("log.retention.ms", "-1"));
    EXPECT_LT(broker.topic.retention_time, Duration{}) << "for ever";
}

TEST(TopicConfig, a_broker_looks_for_what_is_to_be_flushed_as_often_as_it_waits) {
    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("log.flush.scheduler.interval.ms", "500"));
    EXPECT_EQ(broker.log_flush_scheduler_interval, milliseconds(500));
    EXPECT_EQ(broker.topic.flush_time, milliseconds(500));
    ASSERT_TRUE(broker.apply("log.flush.interval.ms", "2000"));
    EXPECT_EQ(broker.log_flush_scheduler_interval, milliseconds(500));
    EXPECT_EQ(broker.topic.flush_time, seconds(2));
}

TEST(Config, a_broker_does_not_start_with_what_contradicts_itself) {
    const auto refused = [](const ConfigMap& settings) {
        BrokerConfig broker;
        for (const auto& [name, value] : settings) EXPECT_TRUE(broker.apply(name, value));
        const auto possible = broker.check();
        return possible ? "" : possible.error();
    };
    EXPECT_EQ(refused({}), "");
    EXPECT_EQ(refused({{"log.retention.minutes", "0"}}),
              "log.retention.ms: expected at least 1, or -1 for unlimited retention, found 0");
    EXPECT_EQ(refused({{"replica.lag.time.max.ms", "400"}}),
              "replica.fetch.wait.max.ms: 500 ms must not exceed the 400 ms of "
              "replica.lag.time.max.ms, to prevent frequent ISR changes");
    EXPECT_EQ(refused({{"replica.socket.timeout.ms", "400"}}),
              "replica.fetch.wait.max.ms: 500 ms must not exceed the 400 ms of "
              "replica.socket.timeout.ms, to prevent unnecessary socket timeouts");
    EXPECT_EQ(refused({{"log.cleaner.min.compaction.lag.ms", "9"},
                       {"log.cleaner.max.compaction.lag.ms", "8"}}),
              "min.compaction.lag.ms: 9 ms are more than the 8 ms of max.compaction.lag.ms");
}

TEST(Config, assignors_go_by_name_or_class) {
    ConsumerConfig consumer;
    ASSERT_TRUE(consumer.apply("partition.assignment.strategy",
                               "org.apache.kafka.clients.consumer.StickyAssignor, roundrobin"));
    EXPECT_EQ(consumer.partition_assignment_strategy,
              (std::vector<std::string>{"sticky", "roundrobin"}));
    EXPECT_EQ(consumer.apply("partition.assignment.strategy", "fair").error(),
              "partition.assignment.strategy: expected a list of RangeAssignor, "
              "RoundRobinAssignor, StickyAssignor, CooperativeStickyAssignor, found \"fair\"");
    EXPECT_EQ(consumer.apply("partition.assignment.strategy", "range,RangeAssignor").error(),
              "partition.assignment.strategy: \"RangeAssignor\" is listed twice");
}

TEST(Config, a_reset_may_go_back_for_some_time) {
    const auto age = [](std::string_view text) {
        ConsumerConfig consumer;
        const auto applied = consumer.apply("auto.offset.reset", text);
        return applied ? std::optional(consumer.auto_offset_reset_age) : std::nullopt;
    };
    EXPECT_EQ(age("by_duration:PT1H"), seconds(3'600));
    EXPECT_EQ(age("by_duration:P2D"), seconds(172'800));
    EXPECT_EQ(age("by_duration:P1DT2H3M4.5S"), seconds(93'784) + milliseconds(500));
    for (const char* wrong :
         {"by_duration", "by_duration:", "by_duration:P", "by_duration:PT", "by_duration:P1DT",
          "by_duration:1h", "by_duration:PT-1H", "by_duration:PT1H2", "by_duration:PT1M1H", "soon"})
        EXPECT_EQ(age(wrong), std::nullopt) << wrong;
}

TEST(Config, a_coordinator_has_assignors_of_its_own) {
    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("group.consumer.assignors",
                             "org.apache.kafka.coordinator.group.assignor.RangeAssignor, uniform"));
    EXPECT_EQ(broker.group.consumer_assignors, (std::vector<std::string>{"range", "uniform"}));
    EXPECT_EQ(broker.apply("group.consumer.assignors", "sticky").error(),
              "group.consumer.assignors: expected a list of UniformAssignor, RangeAssignor, found "
              "\"sticky\"");
    ConsumerConfig consumer;
    ASSERT_TRUE(consumer.apply("group.remote.assignor", "range"));
    EXPECT_EQ(consumer.check().error(), "group.remote.assignor: requires group.protocol=consumer");
    ASSERT_TRUE(consumer.apply("group.protocol", "consumer"));
    EXPECT_TRUE(consumer.check());
}

TEST(Config, a_coordinator_keeps_its_time_outs_in_bounds) {
    BrokerConfig broker;
    EXPECT_TRUE(broker.check());
    ASSERT_TRUE(broker.apply("group.consumer.session.timeout.ms", "10000"));
    EXPECT_EQ(broker.check().error(),
              "group.consumer.min.session.timeout.ms: 45000 ms must not exceed the 10000 ms of "
              "group.consumer.session.timeout.ms");
    ASSERT_TRUE(broker.apply("group.consumer.min.session.timeout.ms", "1000"));
    EXPECT_TRUE(broker.check());
}

TEST(Config, a_member_of_a_group_says_that_it_lives_before_its_session_ends) {
    ConsumerConfig consumer;
    ASSERT_TRUE(consumer.check());
    ASSERT_TRUE(consumer.apply("session.timeout.ms", "3000"));
    EXPECT_EQ(consumer.check().error(),
              "heartbeat.interval.ms: must be lower than session.timeout.ms");
    ASSERT_TRUE(consumer.apply("group.protocol", "consumer"));
    EXPECT_EQ(consumer.check().error(),
              "session.timeout.ms: cannot be set when group.protocol=consumer, because the group "
              "coordinator controls it; remove it");
}

TEST(Config, nobody_commits_for_a_group_that_there_is_not) {
    ConsumerConfig consumer;
    EXPECT_TRUE(consumer.check());
    ASSERT_TRUE(consumer.apply("enable.auto.commit", "true"));
    EXPECT_EQ(consumer.check().error(), "enable.auto.commit: cannot be true without a group.id");
    ASSERT_TRUE(consumer.apply("group.id", "billing"));
    EXPECT_TRUE(consumer.check());
}

TEST(Config, says_what_is_wrong) {
    ProducerConfig producer;
    EXPECT_EQ(producer.apply("linger", "5").error(),
              "linger: Kafka has no producer configuration of this name");
    EXPECT_EQ(producer.apply("transaction.two.phase.commit.enable", "true").error(),
              "transaction.two.phase.commit.enable: not modelled yet");
    EXPECT_EQ(producer.apply("linger.ms", "5ms").error(),
              "linger.ms: expected a whole number, found \"5ms\"");
    EXPECT_EQ(producer.apply("linger.ms", "-1").error(),
              "linger.ms: expected at least 0, found \"-1\"");
    EXPECT_EQ(producer.apply("retries", "2147483648").error(),
              "retries: expected at most 2147483647, found \"2147483648\"");
    EXPECT_EQ(producer.apply("compression.type", "zip").error(),
              "compression.type: expected one of none|gzip|snappy|lz4|zstd, found \"zip\"");
    EXPECT_EQ(producer.apply("acks", "2").error(),
              "acks: expected one of all, -1, 0, 1, found \"2\"");
    EXPECT_EQ(producer.apply("enable.idempotence", "yes").error(),
              "enable.idempotence: expected true or false, found \"yes\"");
}

TEST(ClientConfig, a_wait_before_reconnecting_that_is_set_alone_does_not_grow) {
    ConsumerConfig alone;
    ASSERT_TRUE(alone.apply("reconnect.backoff.ms", "5000"));
    EXPECT_EQ(alone.client.reconnect_backoff_max, seconds(5));
    using Settings = std::vector<std::pair<const char*, const char*>>;
    for (const Settings& settings :
         {Settings{{"reconnect.backoff.ms", "200"}, {"reconnect.backoff.max.ms", "9000"}},
          Settings{{"reconnect.backoff.max.ms", "9000"}, {"reconnect.backoff.ms", "200"}}}) {
        ProducerConfig both;
        for (const auto& [name, value] : settings) ASSERT_TRUE(both.apply(name, value));
        EXPECT_EQ(both.client.reconnect_backoff, milliseconds(200));
        EXPECT_EQ(both.client.reconnect_backoff_max, seconds(9));
    }
}

TEST(ProducerConfig, idempotence_nobody_asked_for_gives_way) {
    ProducerConfig producer;
    ASSERT_TRUE(producer.apply("acks", "1"));
    ASSERT_TRUE(producer.resolve());
    EXPECT_FALSE(producer.enable_idempotence);
}

TEST(ProducerConfig, idempotence_somebody_asked_for_does_not) {
    ProducerConfig producer;
    ASSERT_TRUE(producer.apply("acks", "1"));
    ASSERT_TRUE(producer.apply("enable.idempotence", "true"));
    EXPECT_EQ(producer.resolve().error(), "enable.idempotence: requires acks=all");
}

TEST(ProducerConfig, more_than_five_in_flight_need_idempotence_switched_off_by_hand) {
    for (const char* acks : {"all", "1"}) {
        ProducerConfig producer;
        ASSERT_TRUE(producer.apply("acks", acks));
        ASSERT_TRUE(producer.apply("max.in.flight.requests.per.connection", "6"));
        EXPECT_EQ(producer.resolve().error(),
                  "max.in.flight.requests.per.connection: must be at most 5 for an idempotent "
                  "producer, found 6; lower it or set enable.idempotence=false");
        ASSERT_TRUE(producer.apply("enable.idempotence", "false"));
        EXPECT_TRUE(producer.resolve());
    }
}

TEST(ProducerConfig, delivery_timeout_covers_linger_and_one_request) {
    ProducerConfig producer;
    ASSERT_TRUE(producer.apply("linger.ms", "100000"));
    ASSERT_TRUE(producer.resolve());
    EXPECT_EQ(producer.delivery_timeout, milliseconds(130'000));

    ProducerConfig strict;
    ASSERT_TRUE(strict.apply("delivery.timeout.ms", "1000"));
    EXPECT_FALSE(strict.resolve());
}

TEST(ConsumerConfig, ignores_case_only_where_kafka_does) {
    ConsumerConfig shouted;
    ConsumerConfig plain;
    ASSERT_TRUE(shouted.apply("group.protocol", " CONSUMER "));
    ASSERT_TRUE(plain.apply("group.protocol", "consumer"));
    EXPECT_EQ(shouted, plain);
    EXPECT_TRUE(shouted.apply("metadata.recovery.strategy", "NONE"));
    EXPECT_FALSE(shouted.apply("isolation.level", "READ_COMMITTED"));
}

TEST(BrokerConfig, a_delay_of_64_bits_does_not_overflow_the_clock) {
    BrokerConfig broker;
    ASSERT_TRUE(broker.apply("log.retention.check.interval.ms", "9223372036854775807"));
    EXPECT_GT(broker.log_retention_check_interval, milliseconds(INT32_MAX));
    EXPECT_EQ(Instant{1} + broker.log_retention_check_interval, Instant::never());
}

}  // namespace
}  // namespace brokerscope::core
