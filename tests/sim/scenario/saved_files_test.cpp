// A file is the same in whatever form somebody's editor saves it, or the message says how to save
// it.

#include "sim/scenario/yaml/document.h"
#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// UTF-16 with its mark. Pre: `text` has no character beyond U+FFFF.
std::string as_utf16(std::string_view text, bool big_endian) {
    std::string bytes;
    const auto put = [&](unsigned unit) {
        const char high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xff);
        bytes += big_endian ? high : low;
        bytes += big_endian ? low : high;
    };
    put(0xfeff);
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(text[at]); };
        if (byte(i) < 0x80) {
            put(byte(i));
        } else {  // three bytes: all that the good file has
            put((byte(i) & 0x0fu) << 12 | (byte(i + 1) & 0x3fu) << 6 | (byte(i + 2) & 0x3fu));
            i += 2;
        }
    }
    return bytes;
}

std::string with_line_ends(std::string_view text, std::string_view end) {
    std::string made;
    for (const char c : text)
        if (c == '\n')
            made += end;
        else
            made += c;
    return made;
}

TEST(SavedFile, is_read_in_every_usual_form) {
    const auto plain = load(good_file, "f");
    ASSERT_TRUE(plain);
    const std::pair<const char*, std::string> forms[] = {
        {"UTF-8 with a mark", "\xef\xbb\xbf" + std::string(good_file)},
        {"UTF-16, little end first", as_utf16(good_file, false)},
        {"UTF-16, big end first", as_utf16(good_file, true)},
        {"UTF-16 without a mark", as_utf16(good_file, false).substr(2)},
        {"Windows", with_line_ends(good_file, "\r\n")},
        {"an old Mac", with_line_ends(good_file, "\r")},
        {"Windows, UTF-16", as_utf16(with_line_ends(good_file, "\r\n"), false)},
    };
    for (const auto& [name, bytes] : forms) {
        const auto loaded = load(bytes, "f");
        ASSERT_TRUE(loaded) << name << ": " << loaded.error().lines().front();
        EXPECT_EQ(*loaded, *plain) << name;
    }
}

TEST(SavedFile, has_its_mistakes_at_the_same_place_in_every_form) {
    const std::string wrong = with("acks: all", "acks: most");
    const auto errors = errors_in(wrong);
    ASSERT_EQ(errors.size(), 1u);
    EXPECT_EQ(errors_in(as_utf16(wrong, false)), errors);
    EXPECT_EQ(errors_in(with_line_ends(wrong, "\r")), errors);
    EXPECT_EQ(errors_in(with_line_ends(wrong, "\r\n")), errors);
}

TEST(SavedFile, in_a_legacy_encoding_is_to_be_saved_as_utf_8) {
    // 订单 in GB18030, é in Latin-1.
    EXPECT_THAT(errors_in(with("小", "\xb6\xa9\xb5\xa5")),
                ElementsAre("f:2:24: invalid UTF-8; save the file as UTF-8"));
    for (const std::string& bytes : {with("Small", "Caf\xe9"), as_utf16(good_file, false) + "x"})
        EXPECT_THAT(errors_in(bytes), ElementsAre(HasSubstr("save the file as UTF-8")));
}

TEST(SavedFile, has_values_as_people_type_them) {
    const auto same = [](std::string_view written, std::string_view usual, std::string_view from) {
        const auto loaded = load(with(from, written), "f");
        ASSERT_TRUE(loaded) << written << ": " << loaded.error().lines().front();
        EXPECT_EQ(*loaded, *load(with(from, usual), "f")) << written;
    };
    for (const char* written : {"every: 10 ms", "every: 10MS", "every: \"0,01s\""})
        same(written, "every: 10ms", "every: 10ms");
    for (const char* written : {"every: 250µs", "every: 250 μs"})
        same(written, "every: 250us", "every: 10ms");
    for (const char* written : {"wait: True", "wait: TRUE"})
        same(written, "wait: true", "every: 10ms");
    same("enable.idempotence: True", "enable.idempotence: true", "linger.ms: 5");
    same("at: 1,5s", "at: 1.5s", "at: 1s");
}

}  // namespace
}  // namespace brokerscope::sim::scenario
