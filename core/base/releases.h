#pragma once
// The releases of Apache Kafka that a cluster can behave like.

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::core {

struct Release {
    std::uint8_t major = 0;
    std::uint8_t minor = 0;
    std::uint8_t patch = 0;

    friend constexpr auto operator<=>(const Release&, const Release&) = default;
    /// 3.9.0 and 3.9.2 are on the same line.
    constexpr bool is_on_line_of(Release other) const {
        return major == other.major && minor == other.minor;
    }
};

inline constexpr Release default_release{4, 1, 2};
/// Share groups (KIP-932) are on by default since this release.
inline constexpr Release share_groups_release{4, 2, 0};

/// The newest known release of each line, oldest line first.
inline constexpr auto release_lines = std::to_array<Release>({
    {1, 0, 2}, {1, 1, 1}, {2, 0, 1}, {2, 1, 1}, {2, 2, 2}, {2, 3, 1}, {2, 4, 1},
    {2, 5, 1}, {2, 6, 3}, {2, 7, 2}, {2, 8, 2}, {3, 0, 2}, {3, 1, 2}, {3, 2, 3},
    {3, 3, 2}, {3, 4, 1}, {3, 5, 2}, {3, 6, 2}, {3, 7, 2}, {3, 8, 1}, {3, 9, 2},
    {4, 0, 2}, {4, 1, 2}, {4, 2, 2}, {4, 3, 2}, {4, 4, 0},
});

/// Reads `3.9.1`, or `3.9` for the newest release of that line. Nothing if it is not known.
std::optional<Release> release_from(std::string_view text);

/// `3.9.1`, or `3.9` for the newest release of that line.
std::string to_string(Release release);

/// `1.0, 1.1, 2.0, …`
std::string list_release_lines();

}  // namespace brokerscope::core
