// The keys `timestamp`, `size`, `emit` and `on.refusal`, JSON values, and brokers named by their
// IDs.

#include "sim/scenario/write/writer.h"
#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::string_view pipeline_file = R"(scenario: pipeline
title: Pipeline
cluster:
  brokers: [{id: 1}, {id: 7, disk: {size: 1MiB}}]
  disk: {profile: hdd, size: 2GiB}
  topics: {a: {}, b: {}, c: {}}
clients:
  source:
    send:
      - {topic: a, timestamp: 1700000000 + n}
      - {topic: a, timestamp: now - 7d, value: '{"id": {n}}'}
  stream:
    consumer: {group.id: stream}
    producer: {acks: 1}
    subscribe: a
    process: {emit: b, commit: {on.refusal: retry}}
  last: {consumer: {group.id: last}, subscribe: b, process: {}}
faults: [{at: 1s, do: {elect: {partition: a/0, leader: 7}}}]
expect: {}
)";

TEST(IncidentKeys, are_read_and_written_back) {
    const auto loaded = load(pipeline_file, "f");
    ASSERT_TRUE(loaded) << loaded.error().lines().front();
    const std::string written = to_yaml(*loaded);
    for (const char* part : {"size: 1MiB", "size: 2GiB", "1700000000 + n", "now - 7d", "emit: b",
                             "on.refusal: retry", "acks: 1", "leader: broker-7"})
        EXPECT_THAT(written, testing::HasSubstr(part));
    EXPECT_EQ(to_yaml(load(written, "f").value()), written);
}

TEST(IncidentKeys, reject_what_cannot_run) {
    const std::pair<const char*, const char*> cases[] = {
        {"cluster.disk.size=1KB", "a disk needs at least 64KiB"},
        {"cluster.controllers=6", "5"},
        {"clients.source.send.0.timestamp=yesterday", "such as \"now - 7d\""},
        {"clients.source.send.0.timestamp=-5", "the timestamp is negative"},
        {"clients.source.send.0.timestamp=now - 30000d", "before 1970"},
        {"clients.source.send.0.value={id: 1}", "put JSON in single quotes"},
        {"clients.source={send: {topic: a, timestamp: 1}, database: {a: {write: outbox}}}",
         "through an outbox"},
        {"clients.stream.process.emit=d", "there is no topic \"d\""},
        {"clients.stream.process.emit=a", "would reach a a second time"},
        {"clients.last.process.emit=a", "would reach a a second time"},
        {"clients.stream.process.sink={sqlite: t}", "together with a \"sink\""},
        {"clients.stream.send={topic: c}", "use two clients"},
        {"clients.stream.producer={acks: 1, enable.idempotence: true}", "requires acks=all"},
        {"clients.stream.process.commit.when=auto", "requires commits by the application"},
    };
    for (const auto& [set, error] : cases)
        EXPECT_THAT(errors_in(pipeline_file, {.sets = {set}}),
                    testing::ElementsAre(testing::HasSubstr(error)))
            << set;
}

TEST(JsonValues, need_no_escapes) {
    const std::pair<const char*, const char*> cases[] = {
        {R"({"id": {n}})", R"({"id": 2})"},
        {R"({ "a": {"b": {"c": {n * 2}}}, "d": {}})", R"({ "a": {"b": {"c": 4}}, "d": {}})"},
        {R"([{"id": "order-{n}"}, {}])", R"([{"id": "order-2"}, {}])"},
        {R"({"text": "{name} \"}\" {", "id": {n}})", R"({"text": "{name} \"}\" {", "id": 2})"},
        {R"({{"id": {n}}})", R"({"id": 2})"},
        {R"([{n}, {{}}])", R"([2, {}])"},
    };
    std::string why;
    for (const auto& [text, expanded] : cases) {
        const auto parsed = Template::parse(text, why);
        EXPECT_EQ(parsed ? parsed->expand(2).value_or("") : why, expanded);
    }
    EXPECT_FALSE(Template::parse(R"({"id": {m}})", why));
    EXPECT_THAT(why, testing::HasSubstr("in {m}"));
}

}  // namespace
}  // namespace brokerscope::sim::scenario
