#include "sim/world/app/consumers/parking.h"

#include <gtest/gtest.h>

namespace brokerscope::sim {
namespace {

using Jobs = std::vector<int>;

TEST(Parking, tries_the_first_of_every_key_and_no_second_beside_it) {
    Parking<int> parking;
    parking.park(7, 1);
    parking.park(7, 2);
    parking.park(9, 3);
    EXPECT_EQ(parking.take_heads(), (Jobs{1, 3}));
    EXPECT_EQ(parking.take_heads(), Jobs{});
    parking.on_failed(7);
    EXPECT_EQ(parking.take_heads(), Jobs{1});
}

TEST(Parking, lets_a_key_go_when_its_line_is_empty) {
    Parking<int> parking;
    parking.park(7, 1);
    parking.park(7, 2);
    parking.take_heads();
    EXPECT_EQ(parking.on_succeeded(7), Jobs{2});
    parking.park(7, 3);  // it came while the second was tried
    EXPECT_EQ(parking.on_succeeded(7), Jobs{3});
    EXPECT_EQ(parking.on_succeeded(7), Jobs{});
    EXPECT_FALSE(parking.holds(7));
    EXPECT_TRUE(parking.empty());
}

TEST(Parking, gives_up_what_is_tried_when_that_ends) {
    Parking<int> parking;
    parking.park(7, 1);
    parking.park(7, 2);
    parking.take_heads();
    parking.drop_if([](int) { return true; });
    parking.park(7, 3);  // its partition came back
    parking.on_failed(7);
    EXPECT_EQ(parking.take_heads(), Jobs{3});
    parking.drop_if([](int) { return true; });
    parking.on_failed(7);
    EXPECT_TRUE(parking.empty());
}

}  // namespace
}  // namespace brokerscope::sim
