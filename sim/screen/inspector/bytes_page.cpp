#include "sim/screen/inspector/bytes_page.h"

#include "core/base/assert.h"
#include "sim/screen/inspector/entity_ref.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::ui {

namespace {

struct Meaning {
    std::string_view field;
    Translatable words;
};
constexpr std::array<Meaning, 14> meanings{{
    {"baseOffset", msg("offset of the first record")},
    {"batchLength", msg("number of bytes after this field")},
    {"partitionLeaderEpoch", msg("leader epoch when the batch was appended")},
    {"magic", msg("record format version")},
    {"crc", msg("checksum of the rest of the batch")},
    {"attributes", msg("compression codec and flags")},
    {"lastOffsetDelta", msg("last offset minus baseOffset")},
    {"baseTimestamp", msg("timestamp of the first record")},
    {"maxTimestamp", msg("largest timestamp in the batch")},
    {"producerId", msg("producer ID; -1 without idempotence")},
    {"producerEpoch", msg("epoch of the producer ID")},
    {"baseSequence", msg("first sequence number, used to detect duplicates")},
    {"recordsCount", msg("number of records")},
    {"records", msg("keys, values, headers")},
}};

std::string hex_of(core::BytesView bytes) {
    std::string text;
    for (const std::byte byte : bytes)
        text += fmt::format("{}{:02x}", text.empty() ? "" : " ", std::to_integer<int>(byte));
    return text;
}

/// Lines of sixteen, next to the letters among them.
std::string dump_of(core::BytesView bytes) {
    constexpr std::size_t shown_max = 512;
    constexpr std::size_t line_bytes = 16;
    const core::BytesView shown = bytes.first(std::min(bytes.size(), shown_max));
    std::string text;
    for (std::size_t at = 0; at < shown.size(); at += line_bytes) {
        const core::BytesView line = shown.subspan(at, std::min(line_bytes, shown.size() - at));
        text += fmt::format("{}{:<49}", at == 0 ? "" : "\n", hex_of(line));
        for (const std::byte byte : line) {
            const int letter = std::to_integer<int>(byte);
            text += letter >= ' ' && letter <= '~' ? static_cast<char>(letter) : '.';
        }
    }
    if (shown.size() < bytes.size()) text += fmt::format("\n… +{}", bytes.size() - shown.size());
    return text;
}

core::BytesView bytes_in(const BatchCopy& copy, const BatchField& field) {
    return core::BytesView(copy.bytes).subspan(field.at, field.size);
}

core::BytesView records_in(const BatchCopy& copy) {
    return bytes_in(copy, fields_of(copy.bytes).back());
}

void fill_fields(Table& table, std::span<const BatchCopy> copies, const Speech& say) {
    // In the order of `BatchCopy::Where`.
    constexpr std::array titles{msg("sent by {}"), msg("stored on {}"), msg("received by {}")};
    table.columns = {{say("Field")}};
    for (const BatchCopy& copy : copies)
        table.columns.push_back({say(titles.at(std::to_underlying(copy.where)), copy.node)});
    table.columns.emplace_back();
    const std::vector<BatchField> fields = fields_of(copies.front().bytes);
    std::vector<Row> rows;
    for (std::size_t i = 0; i + 1 < fields.size(); ++i) {
        ASSERT(meanings.at(i).field == fields[i].name);
        std::vector<Cell>& cells = rows.emplace_back().cells;
        cells.push_back({std::string(fields[i].name)});
        for (const BatchCopy& copy : copies) {
            const core::BytesView own = bytes_in(copy, fields[i]);
            const bool is_changed = !std::ranges::equal(own, bytes_in(copies.front(), fields[i]));
            cells.push_back({fmt::format("{} = {}{}", hex_of(own), fields_of(copy.bytes)[i].value,
                                         is_changed ? " ◀" : ""),
                             {},
                             is_changed ? Tone::harm : Tone::code});
        }
        cells.push_back({say(meanings[i].words), {}, Tone::quiet});
    }
    table.set_rows(std::move(rows));
}

}  // namespace

std::optional<BatchPlace> batch_of(const Playhead& run, std::string_view entity) {
    const trace::NameTable& names = run.recording().names();
    const auto ref = parseEntity(entity, names);
    if (!ref || ref->kind != scene::EntityKind::record) return std::nullopt;
    const ReplicaView* replica = run.view().log_at(ref->partition, ref->node);
    if (replica == nullptr) return std::nullopt;
    const std::size_t at = replica->log.lower_bound(ref->offset);
    if (at >= replica->log.size() || replica->log[at].base > ref->offset) return std::nullopt;
    return BatchPlace{
        .node = std::string(names.text(replica->node)),
        .partition = {std::string(names.text(ref->partition.topic)), ref->partition.index},
        .base = replica->log[at].base,
        .content = replica->log[at].content};
}

Block bytes_article(std::span<const BatchCopy> copies, const Speech& say) {
    ASSERT(!copies.empty());
    const core::BytesView sent = records_in(copies.front());
    const auto recompressed = std::ranges::find_if(
        copies, [&](const BatchCopy& copy) { return !std::ranges::equal(records_in(copy), sent); });
    Block article{.kind = Block::Kind::article, .id = "bytes", .label = say("Bytes")};
    article.add_text(
        say(recompressed != copies.end()
                ? msg("The topic's compression.type differs from the producer's, so "
                      "the leader recompressed the records. The marked fields changed.")
                : msg("The batch keeps one format from producer to consumer. The "
                      "leader sets only the marked fields, which the checksum does "
                      "not cover.")));
    fill_fields(article.add(Block::Kind::table).table, copies, say);
    const auto add_records = [&](const Translatable& heading, core::BytesView records) {
        article.add_text(say(heading, records.size()));
        article.add_text(dump_of(records), Tone::code);
    };
    if (recompressed == copies.end()) {
        add_records(msg("records: {} bytes, identical everywhere"), sent);
    } else {
        add_records(msg("records: {} bytes as sent"), sent);
        add_records(msg("records: {} bytes in the log"), records_in(*recompressed));
    }
    return article;
}

}  // namespace brokerscope::sim::ui
