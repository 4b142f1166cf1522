#include "core/base/fixes.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace brokerscope::core {
namespace {

Fixes of(std::string_view version) {
    const auto release = release_from(version);
    EXPECT_TRUE(release.has_value()) << version;
    return Fixes{}.in(release.value_or(default_release));
}

TEST(Releases, a_line_means_its_newest_release) {
    EXPECT_EQ(release_from("4.1"), default_release);
    EXPECT_EQ(release_from("3.9"), release_from("3.9.2"));
    for (const std::string text : {"3.9", "3.9.0", "4.1.1", "4.4"})
        EXPECT_EQ(to_string(of(text).release()), text);
    for (const std::string text : {"", "4", "4.5", "3.10", "4.1.3", "4.1.", "04.1", "4.1.2.0"})
        EXPECT_EQ(release_from(text), std::nullopt) << text;
}

TEST(Fixes, a_release_has_backports_and_lacks_later_fixes) {
    for (const std::string_view version : {"2.7", "3.9.2", "4.0.2", "4.1", "4.2.0"})
        EXPECT_TRUE(of(version).has(Fix::kafka_19012)) << version;
    for (const std::string_view version : {"2.8.0", "3.8", "3.9.1", "4.0.1", "4.1.1"})
        EXPECT_FALSE(of(version).has(Fix::kafka_19012)) << version;
    EXPECT_FALSE(Fixes{}.has(Fix::kip_1251));
    EXPECT_FALSE(of("4.2").has(Fix::kip_1251));
    EXPECT_TRUE(of("4.3.0").has(Fix::kip_1251));
    EXPECT_FALSE(of("4.3.1").has(Fix::kafka_20434));
    EXPECT_TRUE(of("4.3").has(Fix::kafka_20434));
}

TEST(Fixes, what_is_taken_out_stays_out_in_every_release) {
    const Fixes fixes = Fixes{}.without(Fix::kip_966).in(release_lines.back());
    EXPECT_FALSE(fixes.has(Fix::kip_966));
    EXPECT_TRUE(fixes.is_behind());
    EXPECT_TRUE(of("4.0").is_behind());
    EXPECT_FALSE(of("4.4").without(Fix::kip_1263).is_behind());
}

TEST(Fixes, each_enumerator_has_its_own_row) {
    EXPECT_EQ(to_string(Fix::kip_966), "KIP-966");
    EXPECT_EQ(to_string(Fix::kafka_8350), "KAFKA-8350");
    EXPECT_EQ(fix_from("KAFKA-20442"), Fix::kafka_20442);
    EXPECT_EQ(fix_from("librdkafka-3575"), Fix::librdkafka_3575);
    EXPECT_EQ(static_cast<std::size_t>(Fix::kafka_14704) + 1, fix_count);
}

}  // namespace
}  // namespace brokerscope::core
