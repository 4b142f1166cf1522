// Any bytes as a trace file: read, then every entry looked at, printed and joined. The header and
// the checksums are made right first, so that the fuzzer reaches the decoder: once with our own
// events, once with a schema of events that the fuzzer makes up too.

#include "core/base/crc32c.h"
#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/files/trace_file.h"

#include <cstdint>

namespace {

using namespace brokerscope;

/// Magic, header and, if wanted, the schema of our events.
core::Bytes beginning(bool with_schema) {
    core::Bytes file;
    const core::trace::NameTable names;
    const sim::TraceStore empty(names);
    int parts = with_schema ? 3 : 2;
    (void)sim::write_trace({}, empty, [&](core::BytesView part) {
        if (parts-- > 0) file.insert(file.end(), part.begin(), part.end());
        return true;
    });
    return file;
}

void put_block(core::Bytes& file, char type, core::BytesView content) {
    const std::size_t at = file.size();
    file.resize(at + 9);
    file[at] = static_cast<std::byte>(type);
    core::store_big_endian(file.data() + at + 1, static_cast<std::uint32_t>(content.size()));
    file.insert(file.end(), content.begin(), content.end());
}

/// `file` and `tail`, whose blocks get the checksums that they should have.
core::Bytes with_good_checksums(core::Bytes file, std::size_t blocks, core::BytesView tail) {
    file.insert(file.end(), tail.begin(), tail.end());
    for (std::size_t at = blocks; at + 9 <= file.size();) {
        const auto size = core::load_big_endian<std::uint32_t>(file.data() + at + 1);
        if (size > file.size() - at - 9) break;
        const auto begin = file.begin() + static_cast<std::ptrdiff_t>(at);
        core::Bytes covered(begin, begin + 5);
        covered.insert(covered.end(), begin + 9, begin + 9 + size);
        core::store_big_endian(file.data() + at + 5, core::crc32c(covered));
        at += 9 + size;
    }
    return file;
}

/// The first half of `bytes` is a schema, the rest are blocks.
core::Bytes with_other_events(core::BytesView bytes) {
    core::Bytes file = beginning(false);
    const std::size_t blocks = file.size();
    put_block(file, 'S', bytes.first(bytes.size() / 2));
    return with_good_checksums(std::move(file), blocks, bytes.subspan(bytes.size() / 2));
}

void read_all(core::BytesView file) {
    const auto loaded = sim::read_trace(file);
    if (!loaded) return;
    sim::TraceReader reader(*loaded->store);
    std::size_t printed = 0;
    for (std::size_t i = 0; i < reader.size(); ++i)
        printed += sim::format_event(reader.at(i), reader.names()).size() +
                   sim::json_event(reader.at(i), reader.names()).size();
    const sim::TraceIndex index(reader);
    if (printed > 0 && index.size() == 0) __builtin_trap();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const core::BytesView bytes{reinterpret_cast<const std::byte*>(data), size};
    read_all(bytes);
    core::Bytes own = beginning(true);
    const std::size_t blocks = own.size();
    read_all(with_good_checksums(std::move(own), blocks, bytes));
    read_all(with_other_events(bytes));
    return 0;
}
