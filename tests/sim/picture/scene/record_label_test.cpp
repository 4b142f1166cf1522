#include "sim/picture/scene/record_label.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope::sim::scene {
namespace {

using testing::ElementsAre;

std::vector<std::string> third_records_of(std::initializer_list<std::string> producers) {
    scenario::Scenario scenario;
    for (const std::string& name : producers)
        scenario.clients.emplace_back(scenario::Client{.id = name}).producer.emplace();
    std::vector<std::string> labels;
    for (const std::string& name : producers) labels.push_back(RecordLabels(scenario).of(name, 3));
    return labels;
}

TEST(RecordLabels, have_as_much_of_a_name_as_tells_producers_apart) {
    EXPECT_THAT(third_records_of({"shop"}), ElementsAre("3"));
    EXPECT_THAT(third_records_of({"shop", "stock", "web"}), ElementsAre("sh3", "st3", "w3"));
    EXPECT_THAT(third_records_of({"shop-1", "shop-2"}), ElementsAre("1:3", "2:3"));
}

TEST(RecordLabels, cut_no_character_in_two) {
    EXPECT_THAT(third_records_of({"订单", "订阅", "Überweisung"}),
                ElementsAre("订单3", "订阅3", "Ü3"));
}

TEST(RecordLabels, differ_where_names_differ_alike) {
    EXPECT_THAT(third_records_of({"shop-1", "shop-2", "web-1", "web-2"}),
                ElementsAre("s1:3", "s2:3", "w1:3", "w2:3"));
    EXPECT_THAT(third_records_of({"shop", "shop (outside)"}), ElementsAre("s1:3", "s2:3"));
}

}  // namespace
}  // namespace brokerscope::sim::scene
