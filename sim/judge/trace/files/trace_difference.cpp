#include "sim/judge/trace/files/trace_difference.h"

#include <algorithm>
#include <array>
#include <vector>

namespace brokerscope::sim {

namespace {

/// Numbers that are given out one after another: they say which, not what.
constexpr std::array<std::string_view, 3> counted_names{"message", "connection", "correlation_id"};

/// A field that both products know.
struct CommonField {
    const FieldSchema* field = nullptr;
    std::size_t words = 1;
    const StoredField* recorded = nullptr;
};

struct CommonKind {
    bool is_known = false;
    std::vector<CommonField> fields;
};

CommonKind common_kind(trace::KindIndex index, const StoredSchema& recorded) {
    const KindSchema& own = schema(index);
    const StoredKind* kind = recorded.kind(own.kind);
    if (kind == nullptr) return {};
    CommonKind common{.is_known = true, .fields = {}};
    for (const FieldSchema& field : own.fields) {
        const StoredField* known = kind->field(field.name);
        const StoredField* stored = own_schema().kinds[index].field(field.name);
        if (known == nullptr || known->type != stored->type || field.type == FieldType::event ||
            field.type == FieldType::hash ||
            std::ranges::find(counted_names, field.name) != counted_names.end())
            continue;
        common.fields.push_back({&field, stored->words.size(), known});
    }
    return common;
}

bool is_periodic(const trace::Event& event) {
    return trace::visit_fact(
        []<class T>(const T& fact) {
            if constexpr (std::is_same_v<T, trace::Idle>)
                return true;
            else if constexpr (requires { fact.quiet; })
                return fact.quiet;
            else
                return false;
        },
        event.payload);
}

/// One of the two traces, as a row of the events that count.
struct Side {
    TraceReader& reader;
    const std::vector<CommonKind>& kinds;
    core::Instant until;
    std::size_t place = 0;

    /// The next one that counts, from `place` on; null behind the last.
    const trace::Event* next() {
        for (; place < reader.size(); ++place) {
            const trace::Event& event = reader.at(place);
            if (event.time > until) break;
            if (kinds[event.payload.index()].is_known && !is_periodic(event)) return &event;
        }
        return nullptr;
    }
    std::optional<std::size_t> here() {
        return next() != nullptr ? std::optional(place) : std::nullopt;
    }
};

bool same_name(const Side& a, std::uint64_t left, const Side& b, std::uint64_t right) {
    return a.reader.names().text(trace::Name{static_cast<std::uint32_t>(left)}) ==
           b.reader.names().text(trace::Name{static_cast<std::uint32_t>(right)});
}

/// What differs between two events of one kind; nothing: they mean the same.
std::optional<std::string_view> differing(const Side& a, const trace::Event& left, const Side& b,
                                          const trace::Event& right) {
    if (left.time != right.time) return "time";
    if (!same_name(a, left.node.value, b, right.node.value)) return "node";
    PackedFields ours{};
    PackedFields theirs{};
    to_words(left.payload, ours);
    to_words(right.payload, theirs);
    for (const CommonField& common : a.kinds[left.payload.index()].fields) {
        const FieldSchema& field = *common.field;
        std::size_t word = field.word;
        const std::size_t end = word + common.words;
        if (field.type == FieldType::name || field.type == FieldType::partition) {
            if (!same_name(a, ours[word], b, theirs[word])) return field.name;
            ++word;
        }
        // A value that the other product had no word for.
        if (field.type == FieldType::enumerator &&
            std::ranges::find(common.recorded->enumerators, field.enumerators[theirs[word]]) ==
                common.recorded->enumerators.end())
            continue;
        for (; word < end; ++word)
            if (ours[word] != theirs[word]) return field.name;
    }
    return std::nullopt;
}

}  // namespace

TraceComparison compare(TraceReader& recorded, const StoredSchema& schema, TraceReader& repeated,
                        ComparisonLimits limits) {
    std::vector<CommonKind> kinds;
    for (trace::KindIndex kind = 0; kind < trace::kind_count; ++kind)
        kinds.push_back(common_kind(kind, schema));
    Side was{recorded, kinds, limits.until};
    Side is{repeated, kinds, limits.until};
    TraceComparison result;
    for (;; ++result.same, ++was.place, ++is.place) {
        const trace::Event* left = was.next();
        const trace::Event* right = is.next();
        if (left == nullptr && (right == nullptr || limits.recorded_is_partial)) return result;
        std::optional<std::string_view> field = "";
        if (left != nullptr && right != nullptr && left->payload.index() == right->payload.index())
            field = differing(was, *left, is, *right);
        if (!field) continue;
        result.difference = TraceDifference{was.here(), is.here(), *field};
        return result;
    }
}

}  // namespace brokerscope::sim
