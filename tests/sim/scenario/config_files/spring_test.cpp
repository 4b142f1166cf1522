// Spring Boot's binding rules.

#include "tests/sim/scenario/config_files/read_back.h"

namespace brokerscope::sim::config_files {
namespace {

TEST(SpringFiles, relaxed_names_units_and_precedence) {
    const ConfigFile file = parsed("application.yml", R"(
spring:
  kafka:
    properties: {acks: 0, retry.backoff.ms: 7}
    producer:
      properties:
        retries: 9
        "[linger.ms]": 3
        enable: {idempotence: false}
      acks: 1
      retries: 2
      batchSize: 16KB
    consumer:
      auto_commit_interval: PT1M30S
      heartbeat-interval: 2s
      isolation-level: READ-COMMITTED
    listener.ackMode: MANUAL-IMMEDIATE
    listener.concurrency: 4
)");
    EXPECT_EQ(listed(file.producer),
              "retry.backoff.ms=7 acks=1 batch.size=16384 retries=9 linger.ms=3 "
              "enable.idempotence=false");
    EXPECT_EQ(listed(file.consumer),
              "retry.backoff.ms=7 auto.commit.interval.ms=90000 heartbeat.interval.ms=2000 "
              "isolation.level=read_committed enable.auto.commit=false");
    EXPECT_EQ(listed(file.listener), "ack-mode=manual_immediate concurrency=4");
}

TEST(SpringFiles, a_kafka_setting_outside_the_properties_map_has_no_effect) {
    const ConfigFile file = parsed("a.properties", "spring.kafka.producer.enable-idempotence=true");
    EXPECT_EQ(listed(file.producer), "");
    EXPECT_THAT(assumed(file),
                HasSubstr("Write spring.kafka.producer.properties.enable.idempotence"));
}

TEST(SpringFiles, profiles_select_documents) {
    const std::string text = R"(
spring.profiles.active: ${PROFILE:dev}
spring.profiles.group.live: [prod, eu]
spring.kafka.producer.acks: 0
---
spring.profiles: dev
spring.kafka.producer.acks: 1
---
spring.config.activate.on-profile: prod & !(us | dev)
spring.kafka.producer.acks: all
)";
    EXPECT_EQ(listed(parsed("a.yml", text).producer), "acks=1");
    EXPECT_THAT(assumed(parsed("a.yml", text)), HasSubstr("not used: prod"));
    EXPECT_EQ(listed(parsed("a.yml", text, {.profiles = {"live"}}).producer), "acks=all");
    EXPECT_EQ(listed(parsed("a.yml", text, {.profiles = {"prod", "us"}}).producer), "acks=0");
    EXPECT_THAT(
        error_of("a.properties",
                 "a.b=c\n#---\nspring.config.activate.on-profile=x\nspring.kafka.producer.acks=1"),
        HasSubstr("--profile: x"));
}

TEST(SpringFiles, placeholders_take_variables_properties_and_defaults) {
    const std::string text = R"(
app: {acks: 1, loop: "${app.loop}${app.loop}"}
spring:
  kafka:
    producer:
      acks: ${ACKS:${app.acks}}
      retries: ${app.loop}
      compression-type: @codec@
)";
    const ConfigFile file = parsed("a.yml", text);
    EXPECT_EQ(listed(file.producer), "acks=1");
    ASSERT_EQ(file.placeholders.size(), 3U);
    EXPECT_TRUE(file.placeholders[0].filled);
    EXPECT_FALSE(file.placeholders[2].filled);
    EXPECT_EQ(
        listed(parsed("a.yml", text, {.variables = {{"ACKS", "0"}, {"codec", "lz4"}}}).producer),
        "acks=0 compression.type=lz4");
}

TEST(SpringFiles, what_affects_delivery_is_never_dropped) {
    const ConfigFile file = parsed("a.properties",
                                   "spring.kafka.producer.transaction-id-prefix=tx\n"
                                   "spring.kafka.retry.topic.enabled=true\n");
    EXPECT_EQ(listed(file.producer), "transactional.id=tx");
    EXPECT_THAT(file.not_modeled, ElementsAre("spring.kafka.retry.topic.enabled"));
    EXPECT_THAT(error_of("a", "spring.kafka.listener.ack-mode=never"), HasSubstr("a:1: "));
}

TEST(SpringFiles, a_change_is_spelled_as_spring_binds_it) {
    const ConfigFile file =
        parsed("a.yml", "spring:\n  kafka:\n    consumer:\n      autoOffsetReset: latest\n");
    const Spelled reset =
        spell_setting(file, ConfigRole::consumer, "auto.offset.reset", "earliest");
    EXPECT_EQ(reset.text, "autoOffsetReset: earliest");
    EXPECT_EQ(reset.line, 4);
    EXPECT_EQ(spell_setting(file, ConfigRole::consumer, "enable.auto.commit", "false").text,
              "spring.kafka.consumer.enable-auto-commit: false");
    EXPECT_EQ(spell_setting(file, ConfigRole::producer, "enable.idempotence", "true").text,
              "spring.kafka.producer.properties.enable.idempotence: true");
}

}  // namespace
}  // namespace brokerscope::sim::config_files
