#pragma once
// The languages of the product, and the translations of its messages. Each language other than
// English is a gettext catalog in this folder, such as zh.po, which the build compiles in.

#include <cstddef>
#include <span>
#include <string_view>

namespace brokerscope::sim {

/// A message in English that the catalogs translate. `msg` makes one.
struct Translatable {
    /// Tells apart messages that have the same English text but different meanings.
    std::string_view context;
    std::string_view english;

    constexpr Translatable() = default;
    constexpr explicit Translatable(std::string_view meaning, std::string_view text)
        : context(meaning), english(text) {}

    /// In English if `language` has no translation of it. Its placeholders are not filled in.
    std::string_view in(std::string_view language) const;
};

/// Marks a literal for `./dev messages`, which collects the messages with xgettext.
template <std::size_t size>
constexpr Translatable msg(const char (&english)[size]) {
    return Translatable({}, {english, size - 1});
}
template <std::size_t size>
constexpr Translatable msg(std::string_view context, const char (&english)[size]) {
    return Translatable(context, {english, size - 1});
}

/// `en`, followed by the code of each catalog.
std::span<const std::string_view> languages();

/// The one of `languages()` that suits a locale such as `zh_CN` or `zh-Hans`; `en` if none does.
std::string_view language_for(std::string_view locale);

/// The one that follows `language` in `languages()`, which a language button switches to.
std::string_view next_language(std::string_view language);

/// What a language calls itself: `English`.
std::string_view name_of_language(std::string_view language);

struct CatalogEntry {
    const char* context;
    const char* english;
    const char* translation;
};

struct CompiledCatalog {
    std::string_view language;
    std::span<const CatalogEntry> entries;
};

/// Entries that are fuzzy or have no translation are left out, as msgfmt does.
std::span<const CompiledCatalog> compiled_catalogs();

}  // namespace brokerscope::sim
