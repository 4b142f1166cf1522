#include "sim/scenario/format/shaped_value.h"

#include "core/base/assert.h"

namespace brokerscope::sim::scenario {

bool ShapedValue::is_scalar() const {
    return node_ != nullptr ? node_->kind == Node::Kind::scalar : !fallback_.empty();
}

ShapedValue ShapedValue::operator[](std::string_view name) const {
    const Key* key = shape_->key(name);
    // Readers run after validation has failed, too: a file may have a map where none is allowed.
    if (key == nullptr && !shape_->takes_map()) return {nullptr, any_shape, place()};
    ASSERT(key != nullptr, "the format has no such key");
    return (*this)[*key];
}

ShapedValue ShapedValue::operator[](const Key& key) const {
    if (present() && !is_map() && key.name == shape_->word_key)
        return {node_, *key.shape, outer_, fallback_};
    return {is_map() ? node_->find(key.name) : nullptr, *key.shape, place(), key.fallback};
}

std::vector<ShapedValue> ShapedValue::items() const {
    std::vector<ShapedValue> views;
    if (!is_list() || shape_->item == nullptr) return views;
    views.reserve(node_->items.size());
    for (const Node& item : node_->items) views.emplace_back(&item, *shape_->item, item.place);
    return views;
}

std::vector<ShapedValue> ShapedValue::items_or_self() const {
    if (is_list()) return items();
    if (present())
        return {{node_, shape_->item != nullptr ? *shape_->item : *shape_, outer_, fallback_}};
    return {};
}

std::vector<NamedValue> ShapedValue::own_entries() const {
    std::vector<NamedValue> named;
    if (!is_map() || shape_->value == nullptr) return named;
    for (const Entry& entry : node_->entries)
        if (shape_->key(entry.key) == nullptr)
            named.push_back(
                {&entry.key, entry.place, ShapedValue(&entry.value, *shape_->value, entry.place)});
    return named;
}

std::string_view ShapedValue::text() const {
    if (node_ == nullptr) return fallback_;
    return node_->kind == Node::Kind::scalar ? std::string_view(node_->scalar) : std::string_view{};
}

std::int64_t ShapedValue::integer() const { return parse_integer(text()).value_or(0); }

bool ShapedValue::boolean() const { return parse_boolean(text()).value_or(false); }

std::int32_t ShapedValue::small_integer() const {
    const std::int64_t value = integer();
    return value < INT32_MIN || value > INT32_MAX ? 0 : static_cast<std::int32_t>(value);
}

core::Duration ShapedValue::duration() const {
    return parse_duration(text()).value_or(core::Duration{});
}
core::Instant ShapedValue::instant() const {
    return parse_instant(text()).value_or(core::Instant{});
}
Latency ShapedValue::latency() const { return parse_latency(text()).value_or(Latency{}); }
std::int64_t ShapedValue::bandwidth() const { return parse_bandwidth(text()).value_or(0); }
core::TopicPartition ShapedValue::partition() const {
    return parse_partition(text()).value_or(core::TopicPartition{});
}

}  // namespace brokerscope::sim::scenario
