#pragma once
// The scenario format as a table, with one row for each key. Validation, defaults, reading and
// writing (binding.h), the paths of `set`, completion, the JSON Schema and the manual's list of
// keys are all derived from it.
//
// A place takes a scalar, a list, a map, or several of these; the file's own shape decides which is
// meant. `pending` marks what the format has and the product does not model yet.

#include "sim/scenario/format/forms.h"

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

struct Shape;
class ShapedValue;
struct Reading;

/// When `show` prints a key that has a value.
enum class Shown : std::uint8_t {
    usually,  ///< always if it is required or has a fallback, and otherwise if changed
    always,
    if_changed,  ///< if it differs from that of a default-constructed owner
};

/// Where a key's value is stored. Made by `member` and its relatives in binding.h.
struct Binding {
    const void* owner = nullptr;  ///< identifies the struct; null: a reader handles the key itself
    void (*read)(const ShapedValue& view, void* owner, const Reading& reading) = nullptr;
    /// Returns YAML, or nothing if the owner has no value for the key.
    std::string (*write)(const void* owner, const Shape& shape) = nullptr;
    Shown shown = Shown::usually;
    std::string_view companion = {};

    constexpr Binding always() const { return {owner, read, write, Shown::always}; }
    constexpr Binding if_changed() const { return {owner, read, write, Shown::if_changed}; }
    /// The key is an error without `other`, and is shown exactly when `other` is.
    constexpr Binding only_with(std::string_view other) const {
        return {owner, read, write, Shown::always, other};
    }
};

enum class Need : std::uint8_t { required, pending };
inline constexpr Need required = Need::required;

struct Key {
    constexpr Key() = default;
    constexpr Key(std::string_view key, const Shape* value, std::string_view otherwise = {},
                  std::string_view line = {}, Binding stored = {})
        : name(key), shape(value), fallback(otherwise), help(line), binding(stored) {}
    /// A template, so that `{}` in a row stands for an empty fallback.
    constexpr Key(std::string_view key, const Shape* value, std::same_as<Need> auto need,
                  std::string_view line = {}, Binding stored = {})
        : name(key),
          shape(value),
          help(line),
          binding(stored),
          required(need == Need::required),
          pending(need == Need::pending) {}

    std::string_view name;
    const Shape* shape = nullptr;
    std::string_view fallback;  ///< what holds if it is left out, as a scalar; empty: nothing
    std::string_view help;      ///< one line for editors and the manual
    Binding binding;
    bool required = false;
    bool pending = false;
};

/// Names that a map takes beside `keys`, from a table of another room.
enum class Names : std::uint8_t {
    none,
    broker_settings,
    topic_settings,
    producer_settings,
    consumer_settings,
    event,           ///< exactly one kind of event, with conditions on its fields
    maybe_event,     ///< at most one
    message_fields,  ///< conditions on the fields of a message
    apis,            ///< `Fetch`
    languages,       ///< `en`, `zh`
    set_paths,       ///< paths into the whole format, with a value of the shape found there
    metrics,         ///< `produce.latency.p99`, `unavailable.orders/0`
};

struct Shape {
    std::string_view what;  ///< "a broker"; for messages

    // As a scalar: one of `words`, or of the form.
    Form scalar = Form::none;
    std::span<const std::string_view> words = {};
    std::span<const std::string_view> pending_words = {};
    std::int64_t least = INT64_MIN;  ///< bounds of Form::integer
    std::int64_t most = INT64_MAX;
    bool may_be_null = false;  ///< `null` has a meaning of its own

    // As a list.
    const Shape* item = nullptr;
    std::size_t items_least = 0;
    std::size_t items_most = SIZE_MAX;

    // As a map: a closed set of keys, names from elsewhere, or names that the file makes up.
    std::span<const Key> keys = {};
    Names names = Names::none;
    Form own_names = Form::none;
    const Shape* value = nullptr;    ///< of `own_names`, apis, languages and metrics
    std::string_view word_key = {};  ///< of `keys`: a value that is no map is this key's
    bool is_shown_short = false;     ///< `show` uses that form if no other key is printed
    bool exactly_one = false;        ///< of `keys`
    bool pending_map = false;        ///< a map here has a meaning that is not modelled yet

    bool takes_scalar() const { return scalar != Form::none || !words.empty(); }
    bool takes_map() const {
        return !keys.empty() || names != Names::none || own_names != Form::none;
    }
    const Key* key(std::string_view name) const;
};

/// The whole file.
extern const Shape scenario_shape;

// Parts of it that are also read alone.
extern const Shape fault_list_shape;
extern const Shape expect_shape;
extern const Shape cluster_shape;
extern const Shape client_list_shape;
extern const Shape create_topic_shape;
extern const Shape send_more_shape;
extern const Shape set_quota_shape;
extern const Shape topic_name_shape;  ///< a topic that the scenario declares
extern const Shape partitions_shape;  ///< how many
extern const Shape event_shape;       ///< one event, nothing beside it
extern const Shape nodes_shape;       ///< a node or a list of nodes
extern const Shape latency_shape;
extern const Shape duration_shape;
extern const Shape instant_shape;
extern const Shape integer_shape;
extern const Shape count_shape;  ///< an integer from 1
extern const Shape boolean_shape;
extern const Shape id_shape;
extern const Shape text_shape;   ///< with languages
extern const Shape words_shape;  ///< a text without languages
extern const Shape any_shape;
extern const Shape until_shape;  ///< an event with nth
extern const Shape stop_shape;   ///< the same, or `end`
extern const Shape right_shape;  ///< true, an event with nth, or expectations
extern const Shape lesson_shape;
extern const Shape one_lesson_shape;
extern const Shape bandwidth_shape;
extern const Shape service_name_shape;
extern const Shape topic_shape;
extern const Shape disk_shape;
extern const Shape action_shape;
extern const Shape client_shape;
extern const Shape send_entry_shape;
extern const Shape partition_shape;
extern const Shape broker_number_shape;
extern const Shape replica_list_shape;
extern const Shape broker_settings_shape;
extern const Shape record_shape;
extern const Shape pending_shape;  ///< of keys that are not modelled yet
extern const Shape size_shape;
extern const Shape rate_shape;
extern const Shape include_shape;

inline constexpr Key include_keys[] = {
    {"include", &include_shape, {}, "real configuration files, relative to the scenario file"},
};

}  // namespace brokerscope::sim::scenario
