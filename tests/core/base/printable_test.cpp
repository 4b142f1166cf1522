#include "core/base/printable.h"

#include <gtest/gtest.h>

namespace brokerscope::core {
namespace {

TEST(Printable, ordinary_text_is_unchanged) {
    for (const char* text : {"", "orders/0", "주문 결제 실패", "订单 🙂", "C:\\logs"})
        EXPECT_EQ(printable(text), text);
}

TEST(Printable, text_cannot_start_a_line_or_control_the_terminal) {
    EXPECT_EQ(printable("a\nverdict: as-expected\r\t"), "a\\nverdict: as-expected\\r\\t");
    EXPECT_EQ(printable("\x1b[2J\x7f"), "\\u001b[2J\\u007f");
    EXPECT_EQ(printable("\xc2\x9b|\xe2\x80\xa8"), "\\u009b|\\u2028");
    EXPECT_EQ(printable_lines("a\n\x1b[2J"), "a\n\\u001b[2J");
}

TEST(Printable, invalid_bytes_are_shown_by_value) {
    EXPECT_EQ(printable("a\xff|\xe4\xb8"), "a\\xff|\\xe4\\xb8");
    EXPECT_EQ(printable("\xc0\x80"), "\\xc0\\x80");
}

TEST(Printable, a_second_call_changes_nothing) {
    const std::string once = printable("\x1b\xff\n");
    EXPECT_EQ(printable(once), once);
}

}  // namespace
}  // namespace brokerscope::core
