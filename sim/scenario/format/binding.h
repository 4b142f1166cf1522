#pragma once
// Reads and writes the keys whose rows (shape.h) name the member that stores them:
//
//     {"queue", &queue_shape, "100", "maximum number of waiting calls", member<&Service::queue>},
//
// The member's type and the row's shape decide how the value is converted:
// - An enum or a bool is the position of its word among the shape's words.
// - The words of a number, such as `off`, stand for 0, 1 and so on. The word of a string stands for
//   the empty string.
// - An optional is set if the key is there, and a vector also takes a single item without brackets.
// - Any other struct is a map with rows of its own.

#include "core/base/error_code.h"
#include "sim/scenario/expression.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace brokerscope::sim::scenario {

class DeclaredNames;
class Diagnostics;

struct Reading {
    Diagnostics& diagnostics;
    const DeclaredNames* names = nullptr;  ///< needed for nodes
};

/// The keys of one map as YAML, in the order of the shape's rows.
class WrittenMap {
public:
    explicit WrittenMap(const Shape& shape) : shape_(&shape), values_(shape.keys.size()) {}

    /// Replaces the key's value. An empty one omits the key.
    WrittenMap& set(std::string_view key, std::string yaml);
    /// Sets the keys that are stored in `owner`.
    template <class Owner>
    WrittenMap& set_all(const Owner& owner);

    FlowMap flow() const;
    /// `{a: 1, b: 2}`, or the short form if the shape is shown so.
    std::string text() const;
    BlockMap block() const;

private:
    void set_all(const void* type, const void* owner, const void* unchanged);

    const Shape* shape_;
    std::vector<std::string> values_;
};

namespace binding_detail {

/// Its address identifies `T`. Not const, so that no linker merges two of them.
template <class T>
inline char type_tag = 0;

void read_keys(const ShapedValue& view, const void* type, void* owner, const Reading& reading);

std::int64_t read_number(const ShapedValue& view);
std::string write_number(std::int64_t value, const Shape& shape);

void read_scalar(const ShapedValue& view, std::string& value);
void read_scalar(const ShapedValue& view, core::Duration& value);
void read_scalar(const ShapedValue& view, core::Offset& value);
void read_scalar(const ShapedValue& view, core::BrokerId& value);
void read_scalar(const ShapedValue& view, core::ErrorCode& value);
void read_scalar(const ShapedValue& view, core::TopicPartition& value);
void read_scalar(const ShapedValue& view, Latency& value);
void read_scalar(const ShapedValue& view, RecordName& value);
void read_scalar(const ShapedValue& view, Text& value);
void read_scalar(const ShapedValue& view, std::optional<Template>& value);
void read_scalar(const ShapedValue& view, std::optional<Expression>& value);

template <class T>
concept Scalar = requires(const ShapedValue& view, T& value) { read_scalar(view, value); };
template <class T>
concept Number = !Scalar<T> && (std::integral<T> || std::is_enum_v<T>);

}  // namespace binding_detail

/// Reads the keys of `view` that are stored in `owner`. A key without a value or a fallback leaves
/// its member as it is.
template <class Owner>
void read_keys(const ShapedValue& view, Owner& owner, const Reading& reading) {
    binding_detail::read_keys(view, &binding_detail::type_tag<Owner>, &owner, reading);
}

template <class Owner>
WrittenMap& WrittenMap::set_all(const Owner& owner) {
    const Owner unchanged{};
    set_all(&binding_detail::type_tag<Owner>, &owner, &unchanged);
    return *this;
}

void read_value(const ShapedValue& view, NodeRefs& nodes, const Reading& reading);

template <class T>
void read_value(const ShapedValue& view, T& value, const Reading& reading) {
    if constexpr (binding_detail::Scalar<T>) {
        if (view.present()) binding_detail::read_scalar(view, value);
    } else if constexpr (binding_detail::Number<T>) {
        if (view.present()) value = static_cast<T>(binding_detail::read_number(view));
    } else if constexpr (requires { value.has_value(); }) {
        if (view.present()) read_value(view, value.emplace(), reading);
    } else if constexpr (requires { value.emplace_back(); }) {
        for (const ShapedValue& item : view.items_or_self())
            read_value(item, value.emplace_back(), reading);
    } else {
        read_keys(view, value, reading);
    }
}

std::string write_value(const std::string& value, const Shape& shape);
std::string write_value(core::Duration value, const Shape& shape);
std::string write_value(core::Offset value, const Shape& shape);
std::string write_value(core::BrokerId value, const Shape& shape);
std::string write_value(core::ErrorCode value, const Shape& shape);
std::string write_value(const core::TopicPartition& value, const Shape& shape);
std::string write_value(const Latency& value, const Shape& shape);
std::string write_value(const RecordName& value, const Shape& shape);
std::string write_value(const Text& value, const Shape& shape);
std::string write_value(const Template& value, const Shape& shape);
std::string write_value(const Expression& value, const Shape& shape);
std::string write_value(const NodeRefs& value, const Shape& shape);

/// Empty if there is no value to write.
template <class T>
std::string write_value(const T& value, const Shape& shape) {
    if constexpr (binding_detail::Number<T>) {
        return binding_detail::write_number(static_cast<std::int64_t>(value), shape);
    } else if constexpr (requires { value.has_value(); }) {
        return value ? write_value(*value, shape) : std::string();
    } else if constexpr (requires { value.begin(); }) {
        std::vector<std::string> items;
        items.reserve(value.size());
        for (const auto& item : value) items.push_back(write_value(item, *shape.item));
        return items.empty() ? std::string() : flow_list(items);
    } else {
        return WrittenMap(shape).set_all(value).text();
    }
}

/// For a key that a `Converter` stores, which has the members of `Member` below.
template <class Converter>
inline constexpr Binding converted{
    &binding_detail::type_tag<typename Converter::Owner>,
    [](const ShapedValue& view, void* owner, const Reading& reading) {
        Converter::read(view, *static_cast<Converter::Owner*>(owner), reading);
    },
    [](const void* owner, const Shape& shape) -> std::string {
        return Converter::write(*static_cast<const Converter::Owner*>(owner), shape);
    }};

namespace binding_detail {

template <class Owner, class T>
Owner owner_of(T Owner::*);

template <auto pointer>
struct Member {
    using Owner = decltype(owner_of(pointer));
    static void read(const ShapedValue& view, Owner& owner, const Reading& reading) {
        read_value(view, owner.*pointer, reading);
    }
    static std::string write(const Owner& owner, const Shape& shape) {
        return write_value(owner.*pointer, shape);
    }
};

template <auto pointer>
struct Negated {
    using Owner = decltype(owner_of(pointer));
    static void read(const ShapedValue& view, Owner& owner, const Reading&) {
        if (view.present()) owner.*pointer = read_number(view) == 0;
    }
    static std::string write(const Owner& owner, const Shape& shape) {
        return write_value(!(owner.*pointer), shape);
    }
};

template <auto first, auto second>
struct Pair {
    using Owner = decltype(owner_of(first));
    static void read(const ShapedValue& view, Owner& owner, const Reading& reading) {
        const std::vector<ShapedValue> items = view.items();
        if (items.size() != 2) return;
        read_value(items[0], owner.*first, reading);
        read_value(items[1], owner.*second, reading);
    }
    static std::string write(const Owner& owner, const Shape& shape) {
        return flow_list(
            {write_value(owner.*first, *shape.item), write_value(owner.*second, *shape.item)});
    }
};

template <class Struct>
struct Nested {
    using Owner = Struct;
    static void read(const ShapedValue& view, Owner& owner, const Reading& reading) {
        read_value(view, owner, reading);
    }
    static std::string write(const Owner& owner, const Shape& shape) {
        return write_value(owner, shape);
    }
};

}  // namespace binding_detail

template <auto pointer>
inline constexpr Binding member = converted<binding_detail::Member<pointer>>;
/// A bool that is true for the first of two words.
template <auto pointer>
inline constexpr Binding negated = converted<binding_detail::Negated<pointer>>;
/// A list of two items that are stored in two members.
template <auto first, auto second>
inline constexpr Binding pair_of = converted<binding_detail::Pair<first, second>>;
/// A map whose keys are stored in the same struct as the keys around it.
template <class Owner>
inline constexpr Binding nested = converted<binding_detail::Nested<Owner>>;

}  // namespace brokerscope::sim::scenario
