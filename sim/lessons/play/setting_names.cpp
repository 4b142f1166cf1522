#include "sim/lessons/play/setting_names.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace brokerscope::sim::lesson {

namespace {

/// Removes the last part of `path`, and returns it without its quotes.
std::string_view take_last_part(std::string_view& path) {
    const bool is_quoted = path.ends_with('"');
    if (is_quoted) path.remove_suffix(1);
    const std::size_t start = path.rfind(is_quoted ? '"' : '.') + 1;
    const std::string_view part = path.substr(start);
    path = path.substr(0, start - std::min<std::size_t>(start, is_quoted ? 2 : 1));
    return part;
}

}  // namespace

std::string_view kafka_setting_at(std::string_view path) {
    const std::string_view name = take_last_part(path);
    const std::string_view parent = take_last_part(path);
    // A client can have one of these words as its name.
    const bool is_config = parent == "producer" || parent == "consumer" || parent == "config";
    return is_config && path != "clients" ? name : std::string_view();
}

std::string setting_label(std::string_view path) {
    if (const std::string_view name = kafka_setting_at(path); !name.empty())
        return fmt::format("{}=", name);
    const std::string_view name = take_last_part(path);
    const std::string_view parent = take_last_part(path);
    const bool says_enough = name.contains('.') || parent == "cluster" || parent == "process" ||
                             parent.find_first_not_of("0123456789") == std::string_view::npos;
    std::string label =
        says_enough ? fmt::format("{}:", name) : fmt::format("{} {}:", parent, name);
    std::ranges::replace(label, '.', ' ');
    return label;
}

std::string setting_name(std::string_view path) {
    constexpr std::string_view clients = "clients.";
    std::string name = setting_label(path);
    name.pop_back();
    if (!path.starts_with(clients)) return name;
    path.remove_prefix(clients.size());
    const std::string client(path.substr(0, path.find('.')));
    if (name.starts_with(client + " ")) name.erase(0, client.size() + 1);
    return fmt::format("{}: {}", client, name);
}

bool names_setting(std::string_view text, std::string_view name) {
    const auto is_letter = [&](std::size_t at) {
        return at < text.size() && std::isalpha(static_cast<unsigned char>(text[at])) != 0;
    };
    for (std::size_t at = text.find(name); at != std::string_view::npos;
         at = text.find(name, at + 1))
        if ((at == 0 || !is_letter(at - 1)) && !is_letter(at + name.size())) return true;
    return false;
}

}  // namespace brokerscope::sim::lesson
