#include "sim/scenario/config_files/text.h"

#include "sim/scenario/input/encoding.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <charconv>
#include <filesystem>

namespace brokerscope::sim::config_files {

std::optional<std::string> decode(std::string_view bytes) {
    std::string text = scenario::decode_text(bytes);
    if (text.contains('\0')) return std::nullopt;
    // Concatenated files have a byte order mark in the middle, and DOS ends a file with Ctrl-Z.
    text = scenario::utf8_or_latin1(std::move(text));
    static const RE2 unwanted(R"([\r\x{feff}\x1a])");
    RE2::GlobalReplace(&text, unwanted, "");
    return text;
}

std::optional<std::string> misencoded_text(std::string_view bytes) {
    if (!bytes.contains('\0')) return std::nullopt;
    static const RE2 control(R"([\x01-\x08\x0e-\x19])", RE2::Latin1);
    // Read as UTF-16, these bytes would be ideographs.
    static const RE2 single_byte_setting(R"([a-z.]{4} ?[=:])", RE2::Latin1);
    std::string text(bytes);
    std::erase(text, '\0');
    const bool is_misencoded = scenario::decode_text(bytes).contains('\0')
                                   ? !RE2::PartialMatch(text, control)
                                   : RE2::PartialMatch(bytes, single_byte_setting);
    return is_misencoded ? std::optional(std::move(text)) : std::nullopt;
}

std::vector<std::string_view> tokens(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> parts;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of(separators), text.size());
        if (end > 0) parts.push_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return parts;
}

std::optional<std::int32_t> to_count(std::string_view text) {
    std::int32_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || end != text.data() + text.size() || number < 0) return std::nullopt;
    return number;
}

bool is_alphanumeric(std::string_view text, std::string_view others) {
    return std::ranges::all_of(text, [&](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               others.contains(c);
    });
}

std::string dotted_words(std::string_view key) {
    std::string spaced;
    for (std::size_t i = 0; i < key.size(); ++i) {
        if (i > 0 && key[i] >= 'A' && key[i] <= 'Z' && key[i - 1] >= 'a' && key[i - 1] <= 'z')
            spaced += ' ';
        spaced += is_alphanumeric(key.substr(i, 1), "") ? key[i] : ' ';
    }
    return lowercase(fmt::format("{}", fmt::join(tokens(spaced), ".")));
}

std::string path_from(std::string_view path, std::string_view relative) {
    return (std::filesystem::path(folder_of(path)) / relative).lexically_normal().generic_string();
}

}  // namespace brokerscope::sim::config_files
