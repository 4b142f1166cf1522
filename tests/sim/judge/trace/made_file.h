#pragma once
// Trace files made by hand: of products that never were, whose events are not ours.

#include "core/base/crc32c.h"
#include "core/base/varint.h"
#include "sim/judge/trace/codec.h"
#include "sim/judge/trace/files/stored_schema.h"
#include "sim/judge/trace/files/trace_file.h"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// Makes every checksum right again, so that a mutation reaches what lies behind it.
inline void repair_checksums(core::Bytes& file) {
    for (std::size_t at = 8; at + 9 <= file.size();) {
        const auto size = core::load_big_endian<std::uint32_t>(file.data() + at + 1);
        if (size > file.size() - at - 9) return;
        core::Bytes covered(file.begin() + static_cast<std::ptrdiff_t>(at),
                            file.begin() + static_cast<std::ptrdiff_t>(at + 5));
        covered.insert(covered.end(), file.begin() + static_cast<std::ptrdiff_t>(at + 9),
                       file.begin() + static_cast<std::ptrdiff_t>(at + 9 + size));
        core::store_big_endian(file.data() + at + 5, core::crc32c(covered));
        at += 9 + size;
    }
}

/// A file with a schema of its own. Every event is a millisecond behind the one before.
class MadeFile {
public:
    explicit MadeFile(std::string schema, std::vector<std::string> names = {})
        : schema_(std::move(schema)), names_(std::move(names)) {}

    /// `words`: all of the kind's, then its node.
    void event(std::uint8_t kind, std::initializer_list<std::uint64_t> words) {
        std::vector<WordClass> classes;
        const StoredSchema schema = *parse_schema(schema_);
        for (const StoredField& field : schema.kinds.at(kind).fields)
            classes.insert(classes.end(), field.words.begin(), field.words.end());
        const KindCoding coding = make_coding(classes);
        events_.push_back(std::byte{0x80});  // slot 0, from zeros
        events_.push_back(std::byte{kind});
        const std::uint64_t all = (std::uint64_t{1} << coding.count) - 1;
        core::append_unsigned_varint(events_, all << 3 | 2);  // time moved on
        core::append_unsigned_varint(events_, core::zigzag(std::int64_t{1'000'000}));
        for (std::size_t i = 0; i < coding.count; ++i) {
            const std::uint64_t word = words.begin()[coding.order[i]];
            if (coding.hashes_from <= i && i < coding.plain_from) {
                events_.push_back(std::byte{0xff});
                put_word(events_, word);
            } else {
                core::append_unsigned_varint(events_,
                                             core::zigzag(static_cast<std::int64_t>(word)));
            }
        }
        ++count_;
    }

    core::Bytes bytes(std::string_view further_block = {}) const {
        std::vector<core::Bytes> parts;
        const trace::NameTable none;
        const TraceStore empty(none);
        (void)write_trace({"brokerscope 9", "", "scenario: x\n", "", 7, {}, {}}, empty,
                          [&](core::BytesView part) {
                              parts.emplace_back(part.begin(), part.end());
                              return true;
                          });
        core::Bytes file = parts[0];
        append(file, parts[1]);
        put_block(file, 'S', core::as_bytes(schema_));
        if (!further_block.empty()) put_block(file, 'x', core::as_bytes(further_block));
        core::Bytes texts{std::byte{1}, static_cast<std::byte>(names_.size())};
        for (const std::string& name : names_) {
            texts.push_back(static_cast<std::byte>(name.size()));
            append(texts, core::as_bytes(name));
        }
        put_block(file, 'N', texts);
        core::Bytes chunk;
        core::append_unsigned_varint(chunk, count_);
        for (const std::uint64_t word :
             {std::uint64_t{0}, count_ - 1, std::uint64_t{1'000'000}, count_ * 1'000'000})
            put_word(chunk, word);
        append(chunk, events_);
        put_block(file, 'E', chunk);
        append(file, parts.back());
        repair_checksums(file);
        return file;
    }

private:
    static void append(core::Bytes& to, core::BytesView more) {
        to.insert(to.end(), more.begin(), more.end());
    }
    static void put_word(core::Bytes& to, std::uint64_t word) {
        std::byte buffer[sizeof word];
        core::store_big_endian<std::uint64_t>(buffer, word);
        append(to, buffer);
    }
    static void put_block(core::Bytes& to, char type, core::BytesView content) {
        core::Bytes head(9);
        head[0] = static_cast<std::byte>(type);
        core::store_big_endian(head.data() + 1, static_cast<std::uint32_t>(content.size()));
        append(to, head);
        append(to, content);
    }

    std::string schema_;
    std::vector<std::string> names_;
    core::Bytes events_;
    std::uint64_t count_ = 0;
};

}  // namespace brokerscope::sim
