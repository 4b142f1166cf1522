#include "core/base/utf8.h"

#include <gtest/gtest.h>

namespace brokerscope::core {
namespace {

TEST(Utf8, counts_characters_and_each_stray_byte) {
    EXPECT_EQ(count_characters("高水位 HW📦"), 7u);
    EXPECT_EQ(count_characters("a\x80\x80\xe4\xb8"), 5u);
    EXPECT_EQ(first_characters("高水位", 2), "高水");
    EXPECT_EQ(first_characters("高", 2), "高");
}

TEST(Utf8, rejects_overlong_forms_surrogates_and_what_is_beyond_unicode) {
    for (std::string_view bad : {"\xc0\xaf", "\xe0\x80\xaf", "\xed\xa0\x80", "\xf4\x90\x80\x80"}) {
        EXPECT_FALSE(is_utf8(bad));
        EXPECT_EQ(take_character(bad), replacement_character);
    }
}

TEST(Utf8, never_cuts_a_character_in_half) {
    EXPECT_EQ(first_bytes("a高📦", 3), "a");
    EXPECT_EQ(first_bytes("a高📦", 4), "a高");
    EXPECT_EQ(first_bytes("a高📦", 7), "a高");
    EXPECT_EQ(first_bytes("a高📦", 8), "a高📦");
    EXPECT_EQ(first_bytes("\x80\x80\x80", 2), "\x80\x80");
}

}  // namespace
}  // namespace brokerscope::core
