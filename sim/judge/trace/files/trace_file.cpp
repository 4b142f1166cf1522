#include "sim/judge/trace/files/trace_file.h"

#include "core/base/crc32c.h"
#include "core/base/varint.h"
#include "sim/judge/trace/files/schema_bridge.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

namespace brokerscope::sim {

namespace {

constexpr std::string_view magic = "brktrace";
constexpr std::size_t block_head = 9;
/// A block's length has 32 bits, and a reader checks a block at a time.
constexpr std::size_t inputs_block_max = 16 << 20;
/// By this number format 1 named the only events that were ever written in it.
constexpr std::uint64_t schema_hash_of_format_1 = 0x5355cfbf34291602;

enum BlockType : std::uint8_t {
    header = 'H',
    schema_text = 'S',
    names = 'N',
    events = 'E',
    short_events = 'e',
    more_pairs = 'h',
    inputs = 'i',
    footer = 'F'
};
bool may_be_passed_over(std::uint8_t type) { return 'a' <= type && type <= 'z'; }

class Writer {
public:
    void number(std::uint64_t value) { core::append_unsigned_varint(bytes_, value); }
    void word(std::uint64_t value) {
        std::byte buffer[sizeof value];
        core::store_big_endian<std::uint64_t>(buffer, value);
        bytes_.insert(bytes_.end(), buffer, buffer + sizeof value);
    }
    void text(std::string_view value) {
        number(value.size());
        raw(core::as_bytes(value));
    }
    void raw(core::BytesView value) { bytes_.insert(bytes_.end(), value.begin(), value.end()); }
    core::BytesView view() const { return bytes_; }

private:
    core::Bytes bytes_;
};

/// Reads a block's content; after the first failure everything reads as zero and `good` is false.
class Reader {
public:
    explicit Reader(core::BytesView bytes) : bytes_(bytes) {}

    std::uint64_t number() {
        const auto read = core::load_unsigned_varint<std::uint64_t>(bytes_);
        if (!read) return fail();
        bytes_ = bytes_.subspan(read.size);
        return read.value;
    }
    std::uint64_t word() {
        if (bytes_.size() < sizeof(std::uint64_t)) return fail();
        const auto value = core::load_big_endian<std::uint64_t>(bytes_.data());
        bytes_ = bytes_.subspan(sizeof value);
        return value;
    }
    std::string text() {
        const std::uint64_t size = number();
        if (size > bytes_.size()) {
            fail();
            return {};
        }
        const std::string value(core::as_text(bytes_.first(size)));
        bytes_ = bytes_.subspan(size);
        return value;
    }
    /// A count of things that take at least one byte each.
    std::uint64_t count() {
        const std::uint64_t value = number();
        return value > bytes_.size() ? fail() : value;
    }
    core::BytesView rest() const { return bytes_; }
    bool good() const { return good_; }
    bool done() const { return good_ && bytes_.empty(); }

private:
    std::uint64_t fail() {
        good_ = false;
        bytes_ = {};
        return 0;
    }
    core::BytesView bytes_;
    bool good_ = true;
};

core::Bytes block_of(BlockType type, core::BytesView content) {
    core::Bytes block(block_head);
    block[0] = static_cast<std::byte>(type);
    core::store_big_endian(block.data() + 1, static_cast<std::uint32_t>(content.size()));
    block.insert(block.end(), content.begin(), content.end());
    core::Bytes covered(block.begin(), block.begin() + 5);
    covered.insert(covered.end(), content.begin(), content.end());
    core::store_big_endian(block.data() + 5, core::crc32c(covered));
    return block;
}

void write_pairs(Writer& content, const HeaderPairs& pairs) {
    content.number(pairs.size());
    for (const auto& [key, value] : pairs) {
        content.text(key);
        content.text(value);
    }
}

/// They are the last thing of their block.
bool read_pairs(Reader& content, HeaderPairs& into) {
    for (std::uint64_t i = content.count(); i > 0; --i) {
        std::string key = content.text();
        std::string value = content.text();
        into.emplace_back(std::move(key), std::move(value));
    }
    return content.done();
}

core::Bytes chunk_block(BlockType type, const TraceChunk& chunk) {
    Writer content;
    content.number(chunk.count);
    content.word(chunk.first.value);
    content.word(chunk.last.value);
    content.word(static_cast<std::uint64_t>(chunk.from.ns));
    content.word(static_cast<std::uint64_t>(chunk.until.ns));
    content.raw(chunk.bytes());
    return block_of(type, content.view());
}

core::Bytes schema_block() { return block_of(schema_text, core::as_bytes(to_text(own_schema()))); }

core::Bytes header_block(const TraceHeader& described) {
    Writer content;
    content.number(trace_format);
    content.text(described.product);
    content.text(described.codecs);
    content.text(described.scenario);
    content.text(described.variant);
    content.word(described.seed);
    content.number(described.edits.size());
    for (const std::string& edit : described.edits) content.text(edit);
    write_pairs(content, described.more);
    return block_of(header, content.view());
}

core::Bytes footer_block(const TraceHash& hash, const std::vector<std::uint64_t>& offsets) {
    Writer content;
    content.number(hash.events);
    content.word(hash.value);
    content.number(hash.checkpoints.size());
    for (const std::uint64_t checkpoint : hash.checkpoints) content.word(checkpoint);
    content.number(offsets.size());
    for (const std::uint64_t offset : offsets) content.number(offset);
    return block_of(footer, content.view());
}

bool read_header(core::BytesView bytes, TraceHeader& into, std::uint64_t& version,
                 std::string& reason) {
    Reader content(bytes);
    version = content.number();
    if (!content.good() || version < 1 || version > trace_format) {
        reason =
            fmt::format("it has format version {}, but this Brokerscope reads versions 1 to {}",
                        version, trace_format);
        return false;
    }
    const bool is_known = version > 1 || content.word() == schema_hash_of_format_1;
    into.product = content.text();
    if (!is_known) {
        reason = fmt::format("it was written by {} with an unknown event schema", into.product);
        return false;
    }
    into.codecs = content.text();
    into.scenario = content.text();
    into.variant = content.text();
    into.seed = content.word();
    for (std::uint64_t i = content.count(); i > 0; --i) into.edits.push_back(content.text());
    reason = "its header is damaged";
    return read_pairs(content, into.more);
}

bool read_footer(core::BytesView bytes, TraceHash& hash) {
    Reader content(bytes);
    hash.events = content.number();
    hash.value = content.word();
    for (std::uint64_t i = content.count(); i > 0; --i) hash.checkpoints.push_back(content.word());
    for (std::uint64_t i = content.count(); i > 0; --i) content.number();
    return content.done();
}

/// Does the next event of a chunk come behind the one before, within the chunk's bounds?
bool follows(const TraceChunk& chunk, std::uint32_t index, trace::EventId before, trace::EventId id,
             core::Instant time) {
    if (id == trace::no_event || (index == 0 ? id != chunk.first : id <= before)) return false;
    return chunk.from <= time && time <= chunk.until;
}

/// Decodes all events of a chunk, so that later readers need not expect damage.
bool verify(const TraceChunk& chunk, std::size_t names) {
    EventDecoder decoder;
    core::BytesView bytes = chunk.bytes();
    trace::Event event;
    for (std::uint32_t i = 0; i < chunk.count; ++i) {
        const trace::EventId before = event.id;
        if (!decoder.decode(bytes, names, event)) return false;
        if (!follows(chunk, i, before, event.id, event.time)) return false;
    }
    return bytes.empty() && event.id == chunk.last;
}

/// The events of a chunk of another schema, as far as this product knows them; nothing if one of
/// them makes no sense.
std::optional<std::vector<Row>> translate(const TraceChunk& chunk, const SchemaBridge& bridge,
                                          std::size_t names) {
    EventDecoder decoder(bridge.codings());
    core::BytesView bytes = chunk.bytes();
    std::vector<Row> rows;
    Row row;
    trace::Payload payload;
    for (std::uint32_t i = 0; i < chunk.count; ++i) {
        const trace::EventId before = row.id;
        if (!decoder.decode(bytes, row)) return std::nullopt;
        if (!follows(chunk, i, before, row.id, row.time)) return std::nullopt;
        const auto outcome = bridge.translate(row);
        if (outcome == SchemaBridge::Outcome::unknown) continue;
        if (outcome == SchemaBridge::Outcome::invalid) return std::nullopt;
        if (!from_words(row.kind, row.words, names, payload) ||
            row.words[schema(row.kind).words.size()] >= names)
            return std::nullopt;
        rows.push_back(row);
    }
    if (!bytes.empty() || row.id != chunk.last) return std::nullopt;
    return rows;
}

class FileReader {
public:
    explicit FileReader(core::BytesView file) : file_(file) {}

    std::expected<LoadedTrace, std::string> read();

private:
    /// Takes the block at `at_`; nothing (and `reason_`) if there is no good one.
    std::optional<BlockType> next_block(core::BytesView& content);
    bool take(BlockType type, core::BytesView content);
    bool take_schema(core::BytesView bytes);
    void set_schema(StoredSchema schema);
    bool take_names(core::BytesView bytes);
    bool take_events(core::BytesView bytes);

    core::BytesView file_;
    std::size_t at_ = 0;
    std::string reason_;
    LoadedTrace loaded_;
    /// From the file's events to ours, where they are not the same.
    std::optional<SchemaBridge> bridge_;
    // Of the last chunk.
    bool was_full_ = true;
    std::optional<trace::EventId> last_id_;
    core::Instant last_time_;
    bool complete_ = false;
};

std::optional<BlockType> FileReader::next_block(core::BytesView& content) {
    const core::BytesView rest = file_.subspan(at_);
    if (rest.size() < block_head) {
        reason_ = rest.empty() ? "the end of the trace is missing" : "a block is truncated";
        return std::nullopt;
    }
    const auto type = std::to_integer<std::uint8_t>(rest[0]);
    const auto size = core::load_big_endian<std::uint32_t>(rest.data() + 1);
    if (type != header && type != schema_text && type != names && type != events &&
        type != footer && !may_be_passed_over(type)) {
        reason_ = "expected the start of a block";
        return std::nullopt;
    }
    if (size > rest.size() - block_head) {
        reason_ = "a block is truncated";
        return std::nullopt;
    }
    content = rest.subspan(block_head, size);
    core::Bytes covered(rest.begin(), rest.begin() + 5);
    covered.insert(covered.end(), content.begin(), content.end());
    if (core::crc32c(covered) != core::load_big_endian<std::uint32_t>(rest.data() + 5)) {
        reason_ = "a block has a bad checksum";
        return std::nullopt;
    }
    return static_cast<BlockType>(type);
}

void FileReader::set_schema(StoredSchema schema) {
    if (schema != own_schema()) bridge_.emplace(schema);
    loaded_.schema = std::move(schema);
}

bool FileReader::take_schema(core::BytesView bytes) {
    auto schema = parse_schema(core::as_text(bytes));
    if (!schema || !loaded_.schema.kinds.empty()) return false;
    set_schema(std::move(*schema));
    return true;
}

bool FileReader::take_names(core::BytesView bytes) {
    Reader content(bytes);
    const std::uint64_t first = content.number();
    if (first != loaded_.names->size()) return false;
    for (std::uint64_t i = content.count(); i > 0; --i) {
        const std::size_t before = loaded_.names->size();
        loaded_.names->intern(content.text());
        if (!content.good() || loaded_.names->size() == before) return false;
    }
    return content.done();
}

bool FileReader::take_events(core::BytesView bytes) {
    Reader content(bytes);
    TraceChunk chunk;
    const std::uint64_t count = content.number();
    if (count == 0 || count > TraceStore::chunk_events) return false;
    chunk.count = static_cast<std::uint32_t>(count);
    chunk.first = trace::EventId{content.word()};
    chunk.last = trace::EventId{content.word()};
    chunk.from = core::Instant{static_cast<std::int64_t>(content.word())};
    chunk.until = core::Instant{static_cast<std::int64_t>(content.word())};
    if (!content.good() || loaded_.schema.kinds.empty() || !was_full_) return false;
    if (last_id_ && (chunk.first <= *last_id_ || chunk.from < last_time_)) return false;
    const core::BytesView coded = content.rest();
    chunk.room.assign(coded.begin(), coded.end());
    chunk.size = coded.size();
    was_full_ = count == TraceStore::chunk_events;
    last_id_ = chunk.last;
    last_time_ = chunk.until;
    if (bridge_) {
        const auto rows = translate(chunk, *bridge_, loaded_.names->size());
        if (!rows) return false;
        for (const Row& row : *rows) loaded_.store->append(row);
        return true;
    }
    if (!verify(chunk, loaded_.names->size())) return false;
    loaded_.store->append_chunk(std::move(chunk));
    return true;
}

bool FileReader::take(BlockType type, core::BytesView content) {
    switch (type) {
        case header: return false;
        case schema_text: return take_schema(content);
        case names: return take_names(content);
        case events: return take_events(content);
        case short_events:
            // The store has only full chunks, so these events are coded again.
            if (loaded_.schema.kinds.empty() || (!bridge_ && last_id_)) return false;
            if (!bridge_) bridge_.emplace(loaded_.schema);
            was_full_ = true;
            return take_events(content);
        case more_pairs: {
            Reader pairs(content);
            return read_pairs(pairs, loaded_.header.more);
        }
        case inputs:
            loaded_.inputs.insert(loaded_.inputs.end(), content.begin(), content.end());
            return true;
        case footer: {
            TraceHash hash;
            if (!read_footer(content, hash)) return false;
            loaded_.store->set_hash(std::move(hash));
            complete_ = true;
            return true;
        }
    }
    return may_be_passed_over(type);
}

std::expected<LoadedTrace, std::string> FileReader::read() {
    if (file_.size() < magic.size() || core::as_text(file_.first(magic.size())) != magic)
        return std::unexpected("not a trace file. Create one with run --trace or serve --trace.");
    at_ = magic.size();
    core::BytesView content;
    const auto first = next_block(content);
    if (!first)
        return std::unexpected(fmt::format("not a readable trace: at byte {}: {}", at_, reason_));
    if (*first != header || !read_header(content, loaded_.header, loaded_.format, reason_))
        return std::unexpected(fmt::format("not a readable trace: {}", reason_));
    if (loaded_.format == 1) set_schema(schema_of_format_1());
    loaded_.names = std::make_unique<trace::NameTable>();
    loaded_.store = std::make_unique<TraceStore>(*loaded_.names);
    at_ += block_head + content.size();
    reason_.clear();
    while (!complete_) {
        const auto type = next_block(content);
        if (type && !take(*type, content)) reason_ = "a block has invalid contents";
        if (!type || !reason_.empty()) {
            loaded_.damage = TraceDamage{at_, reason_};
            return std::move(loaded_);
        }
        at_ += block_head + content.size();
    }
    if (at_ != file_.size())
        loaded_.damage = TraceDamage{at_, "unexpected data follows the end of the trace"};
    return std::move(loaded_);
}

struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
};
using HostFile = std::unique_ptr<std::FILE, CloseFile>;

}  // namespace

core::Bytes events_block(const TraceChunk& chunk) { return chunk_block(events, chunk); }

core::Bytes short_events_block(const TraceChunk& chunk) { return chunk_block(short_events, chunk); }

core::Bytes names_block(const trace::NameTable& table, std::size_t first) {
    Writer texts;
    texts.number(first);
    texts.number(table.size() - first);
    for (std::size_t i = first; i < table.size(); ++i)
        texts.text(table.text(trace::Name{static_cast<std::uint32_t>(i)}));
    return block_of(names, texts.view());
}

core::Bytes pairs_block(const HeaderPairs& pairs) {
    Writer content;
    write_pairs(content, pairs);
    return block_of(more_pairs, content.view());
}

bool write_trace(const TraceHeader& described, const TraceStore& store, const ByteSink& out,
                 core::BytesView came) {
    return write_trace(described, [](const ByteSink&) { return true; }, store, out, came);
}

bool write_trace(const TraceHeader& described, const BlockSource& earlier, const TraceStore& store,
                 const ByteSink& out, core::BytesView came) {
    std::uint64_t at = magic.size();
    std::vector<std::uint64_t> offsets;
    const auto put = [&](core::BytesView block) {
        if (block.front() == std::byte{events}) offsets.push_back(at);
        at += block.size();
        return out(block);
    };
    if (!out(core::as_bytes(magic)) || !put(header_block(described))) return false;
    // The empty name is always there.
    if (!put(schema_block()) || !put(names_block(store.names(), 1))) return false;
    if (!earlier(put)) return false;
    for (std::size_t i = 0; i < store.chunk_count(); ++i)
        if (!put(events_block(store.chunk(i)))) return false;
    for (; !came.empty(); came = came.subspan(std::min(came.size(), inputs_block_max)))
        if (!put(block_of(inputs, came.first(std::min(came.size(), inputs_block_max)))))
            return false;
    return put(footer_block(store.hash(), offsets));
}

core::Bytes trace_beginning(const TraceHeader& described) {
    Writer bytes;
    bytes.raw(core::as_bytes(magic));
    bytes.raw(header_block(described));
    bytes.raw(schema_block());
    return {bytes.view().begin(), bytes.view().end()};
}

core::Bytes inputs_block(core::BytesView came) { return block_of(inputs, came); }

std::expected<LoadedTrace, std::string> read_trace(core::BytesView file) {
    return FileReader(file).read();
}

std::expected<void, std::string> save_trace(const std::string& path, const TraceHeader& described,
                                            const TraceStore& store, core::BytesView inputs) {
    // The inputs of real clients include their payloads.
    WholeFile file(path,
                   inputs.empty() ? WholeFile::Access::by_umask : WholeFile::Access::owner_only);
    // If it fails, the file knows why.
    (void)write_trace(
        described, store, [&](core::BytesView bytes) { return file.write(bytes); }, inputs);
    return file.finish();
}

std::expected<std::string, std::string> read_trace_bytes(const std::string& path) {
    // A trace can have any size. Of another file, the start is enough to reject it.
    std::error_code ignored;
    const bool is_other = std::filesystem::is_regular_file(path, ignored) && !is_trace_file(path);
    return read_input_start(path, is_other ? magic.size() : SIZE_MAX);
}

std::expected<LoadedTrace, std::string> load_trace(const std::string& path) {
    const auto bytes = read_trace_bytes(path);
    if (!bytes) return std::unexpected("cannot read: " + bytes.error());
    return read_trace(core::as_bytes(*bytes));
}

bool is_trace_file(const std::string& path) {
    // Reading from a pipe would consume the start of a scenario.
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return false;
    const HostFile file(std::fopen(path.c_str(), "rb"));
    char begin[magic.size()] = {};
    return file && std::fread(begin, 1, magic.size(), file.get()) == magic.size() &&
           std::string_view(begin, magic.size()) == magic;
}

}  // namespace brokerscope::sim
