#include "sim/scenario/format/binding.h"

#include "sim/scenario/input/scalar_source.h"
#include "sim/scenario/read/readers.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

namespace {

std::size_t index_of(const Shape& shape, std::string_view name) {
    const Key* key = shape.key(name);
    ASSERT(key != nullptr, "the format has no such key");
    return static_cast<std::size_t>(key - shape.keys.data());
}

std::string read_words(const ShapedValue& view) {
    return view.in_file() ? without_cjk_folds(view.text(), view.node()->folds) : view.string();
}

}  // namespace

Text read_text(const ShapedValue& view) {
    Text text;
    if (view.is_scalar()) text.by_language.emplace("", read_words(view));
    for (const NamedValue& entry : view.own_entries())
        text.by_language.emplace(*entry.name, read_words(entry.value));
    return text;
}

namespace binding_detail {

void read_keys(const ShapedValue& view, const void* type, void* owner, const Reading& reading) {
    for (const Key& key : view.shape().keys) {
        const Binding& binding = key.binding;
        if (binding.owner != type) continue;
        const ShapedValue value = view[key];
        binding.read(value, owner, reading);
        if (value.in_file() && !binding.companion.empty() && !view[binding.companion].in_file())
            reading.diagnostics.add(
                value.place(), fmt::format(R"("{}" requires "{}")", key.name, binding.companion));
    }
}

/// A malformed value, which `validate` has reported, reads as one within the shape's bounds.
std::int64_t read_number(const ShapedValue& view) {
    const Shape& shape = view.shape();
    const std::string_view text = view.text();
    if (const auto word = std::ranges::find(shape.words, text); word != shape.words.end())
        return word - shape.words.begin();
    switch (shape.scalar) {
        case Form::none: return 0;
        case Form::boolean: return view.boolean() ? 1 : 0;
        case Form::integer: return std::clamp(view.integer(), shape.least, shape.most);
        case Form::duration: return view.duration().ns;
        case Form::size: return parse_size(text).value_or(0);
        case Form::bandwidth: return view.bandwidth();
        case Form::rate: return parse_rate(text).value_or(0);
        case Form::share: return parse_share(text).value_or(0);
        case Form::factor: return parse_factor(text).value_or(0);
        default: UNREACHABLE("this form is no number");
    }
}

std::string write_number(std::int64_t value, const Shape& shape) {
    if (value >= 0 && value < std::ssize(shape.words))
        return std::string(shape.words[static_cast<std::size_t>(value)]);
    switch (shape.scalar) {
        case Form::boolean: return value != 0 ? "true" : "false";
        case Form::integer: return std::to_string(value);
        case Form::duration: return to_string(core::Duration{value});
        case Form::size: return size_to_string(value);
        case Form::bandwidth: return size_to_string(value) + "/s";
        case Form::rate: return std::to_string(value) + "/s";
        case Form::share: return std::to_string(value) + "%";
        case Form::factor: return factor_to_string(value);
        default: UNREACHABLE("this value has no word, and its form is no number");
    }
}

void read_scalar(const ShapedValue& view, std::string& value) {
    const Shape& shape = view.shape();
    const bool is_word =
        shape.scalar != Form::none && std::ranges::contains(shape.words, view.text());
    value = is_word ? "" : view.text();
}
void read_scalar(const ShapedValue& view, core::Duration& value) {
    value =
        view.shape().scalar == Form::instant ? view.instant() - core::Instant{} : view.duration();
}
void read_scalar(const ShapedValue& view, core::Offset& value) { value.value = view.integer(); }
void read_scalar(const ShapedValue& view, core::BrokerId& value) {
    value.value = view.small_integer();
}
void read_scalar(const ShapedValue& view, core::ErrorCode& value) {
    value = core::error_code_from(view.text()).value_or(core::ErrorCode::none);
}
void read_scalar(const ShapedValue& view, core::TopicPartition& value) { value = view.partition(); }
void read_scalar(const ShapedValue& view, Latency& value) { value = view.latency(); }
void read_scalar(const ShapedValue& view, RecordName& value) {
    value = parse_record(view.text()).value_or(RecordName{});
}
void read_scalar(const ShapedValue& view, Text& value) { value = read_text(view); }
void read_scalar(const ShapedValue& view, std::optional<Template>& value) {
    std::string why;
    if (!view.is_null()) value = Template::parse(view.text(), why);
}
void read_scalar(const ShapedValue& view, std::optional<Expression>& value) {
    std::string why;
    value = Expression::parse(view.text(), why);
}

}  // namespace binding_detail

void read_value(const ShapedValue& view, NodeRefs& nodes, const Reading& reading) {
    ASSERT(reading.names != nullptr, "nodes are read when all names are known");
    nodes = read_nodes(view, *reading.names);
}

std::string write_value(const std::string& value, const Shape& shape) {
    const bool is_word = value.empty() && shape.scalar != Form::none && !shape.words.empty();
    return is_word ? std::string(shape.words[0]) : yaml_scalar(value);
}
std::string write_value(core::Duration value, const Shape&) {
    return yaml_scalar(to_string(value));
}
std::string write_value(core::Offset value, const Shape&) { return std::to_string(value.value); }
std::string write_value(core::BrokerId value, const Shape&) { return std::to_string(value.value); }
std::string write_value(core::ErrorCode value, const Shape&) {
    return std::string(core::to_string(value));
}
std::string write_value(const core::TopicPartition& value, const Shape&) {
    return yaml_scalar(core::to_string(value));
}
std::string write_value(const Latency& value, const Shape&) {
    return yaml_scalar(to_string(value));
}
std::string write_value(const RecordName& value, const Shape&) {
    return yaml_scalar(to_string(value));
}
std::string write_value(const Template& value, const Shape&) { return yaml_scalar(value.text()); }
std::string write_value(const Expression& value, const Shape&) { return yaml_scalar(value.text()); }

std::string write_value(const Text& value, const Shape&) {
    if (value.by_language.size() == 1 && value.by_language.begin()->first.empty())
        return yaml_scalar(value.by_language.begin()->second);
    FlowMap map;
    for (const auto& [language, words] : value.by_language) map.add(language, yaml_scalar(words));
    return map.text();
}

std::string write_value(const NodeRefs& value, const Shape&) {
    std::vector<std::string> names;
    names.reserve(value.size());
    for (const NodeRef& node : value) names.push_back(yaml_scalar(to_string(node)));
    return names.empty() ? "" : names.size() == 1 ? names[0] : flow_list(names);
}

WrittenMap& WrittenMap::set(std::string_view key, std::string yaml) {
    values_[index_of(*shape_, key)] = std::move(yaml);
    return *this;
}

void WrittenMap::set_all(const void* type, const void* owner, const void* unchanged) {
    for (std::size_t i = 0; i < values_.size(); ++i) {
        const Key& key = shape_->keys[i];
        const Binding& binding = key.binding;
        if (binding.owner != type) continue;
        if (!binding.companion.empty() && values_[index_of(*shape_, binding.companion)].empty())
            continue;
        std::string yaml = binding.write(owner, *key.shape);
        const bool is_always_shown =
            binding.shown == Shown::always ||
            (binding.shown == Shown::usually && (key.required || !key.fallback.empty()));
        if (is_always_shown || (!yaml.empty() && yaml != binding.write(unchanged, *key.shape)))
            values_[i] = std::move(yaml);
    }
}

FlowMap WrittenMap::flow() const {
    FlowMap map;
    for (std::size_t i = 0; i < values_.size(); ++i)
        if (!values_[i].empty()) map.add(shape_->keys[i].name, values_[i]);
    return map;
}

std::string WrittenMap::text() const {
    if (shape_->is_shown_short && std::ranges::count(values_, "") + 1 == std::ssize(values_))
        return values_[index_of(*shape_, shape_->word_key)];
    return flow().text();
}

BlockMap WrittenMap::block() const {
    BlockMap map;
    for (std::size_t i = 0; i < values_.size(); ++i)
        if (!values_[i].empty()) map.add(shape_->keys[i].name, values_[i]);
    return map;
}

}  // namespace brokerscope::sim::scenario
