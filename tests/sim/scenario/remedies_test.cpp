// Values pasted from real configurations: each rejection says what to write instead.

#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;

std::vector<std::string> errors_with(const std::string& set) {
    return errors_in(good_file, {.sets = {set}});
}

TEST(Remedies, name_what_to_write) {
    const std::pair<const char*, const char*> cases[] = {
        {"cluster.config={broker.rack: a}", "[{id: broker-1, rack: a}]\")"},
        {"cluster.config={log.dir: \"/a,/b\"}", "(use \"log.dirs\" for several directories)"},
        {"cluster.config={retention.hours: 1}",
         "\"log.retention.ms\", which also accepts a duration such as 12h"},
        {"cluster.topics.orders.config={retention.hours: 1}",
         "\"retention.ms\", which also accepts a duration such as 12h"},
        {"cluster.topics.orders.config={message.max.bytes: 1}", "\"max.message.bytes\""},
        {"clients.shop.producer={message.timeout.ms: 1}", "write \"delivery.timeout.ms\""},
        {"clients.shop.producer.message.timeout.ms=1", "double quotes: \"message.timeout.ms\")"},
        {"clients.shop.producer={message.max.bytes: 1}", "write \"max.request.size\""},
        {"clients.billing.consumer={fetch.wait.max.ms: 1}", "write \"fetch.max.wait.ms\""},
    };
    for (const auto& [set, remedy] : cases)
        EXPECT_THAT(errors_with(set), ElementsAre(EndsWith(remedy))) << set;
}

TEST(Remedies, give_the_longest_group_id) {
    const std::string set = "clients.billing.consumer.\"group.id\"=" + std::string(32'767, 'g');
    EXPECT_THAT(errors_with(set), ElementsAre());
    EXPECT_THAT(errors_with(set + "g"), ElementsAre(HasSubstr("at most 32767 bytes")));
}

TEST(Remedies, bits_are_not_taken_for_bytes) {
    for (const std::string bits : {"10Mb/s", "10Mbps", "10 Mbit/s", "10000kb/s"})
        EXPECT_THAT(errors_with("cluster.network.bandwidth=" + bits),
                    ElementsAre(HasSubstr("is not a bandwidth such as 10MB/s")));
}

TEST(Remedies, show_how_to_write_a_json_payload) {
    EXPECT_THAT(errors_with(R"(clients.shop.send.value='order {"id": {n}}')"),
                ElementsAre(EndsWith(R"(as in '{"id": {n}}')")));
    const auto loaded =
        load(good_file, "f", {.sets = {R"(clients.shop.send.value='{{"id": {n}}}')"}});
    ASSERT_TRUE(loaded);
    EXPECT_EQ(loaded->clients[0].producer->send[0].value->expand(2), R"({"id": 2})");
}

}  // namespace
}  // namespace brokerscope::sim::scenario
