#pragma once
// A trace in a file.
//
//   magic    8 bytes   "brktrace"
//   blocks             type (1 byte) · length (4) · CRC-32C of type, length and content (4) ·
//   content
//     'H'  header      format version, the run's description as texts
//     'S'  schema      names and types of the events' fields (stored_schema.h); before any event
//     'N'  names       those that the blocks behind use first
//     'E'  events      one chunk: count, first and last id, from, until, coded events
//     'i'  inputs      what came from outside the run (sim/run/guests/guest_recording.h), in pieces
//     'e'  events      like 'E', but of any count; only in a journal (sim/session/journal.h)
//     'h'  header      more of the header's pairs; only in a journal
//     'F'  footer      events, hash, checkpoints, offset of each 'E' block
//
// Numbers are big-endian; the content's own integers are Kafka's varints. A file that was cut or
// damaged is read up to the last good block: the reader says at which offset it stopped being one.
// A block whose letter is a small one may be passed over by who does not know it.
//
// Events of another schema are put into this product's words as they are read (schema_bridge.h).
// Format 1 has no schema: it is that of `schema_of_format_1`.

#include "core/base/bytes.h"
#include "sim/judge/trace/files/stored_schema.h"
#include "sim/judge/trace/trace_store.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim {

using HeaderPairs = std::vector<std::pair<std::string, std::string>>;

/// What a run was made of: whoever has this can run it again.
struct TraceHeader {
    std::string product;   ///< `brokerscope 0.1.0`
    std::string codecs;    ///< versions of compression and SQLite; hashes hold for these
    std::string scenario;  ///< text of the scenario file
    std::string variant;   ///< empty: the story itself
    std::uint64_t seed = 0;
    std::vector<std::string> edits;  ///< each as YAML of the scenario file, in order
    /// Further pairs (a `--set`, a path); readers keep what they do not know.
    HeaderPairs more;
    friend bool operator==(const TraceHeader&, const TraceHeader&) = default;
};

/// What `write_trace` writes.
inline constexpr std::uint64_t trace_format = 2;

struct TraceDamage {
    std::uint64_t offset = 0;  ///< of the first byte that is not part of a good block
    std::string reason;
};

/// A trace as it came from a file.
struct LoadedTrace {
    TraceHeader header;
    std::uint64_t format = 0;  ///< its version
    /// Of the events as the file has them: what its product could tell.
    StoredSchema schema;
    std::unique_ptr<trace::NameTable> names;
    std::unique_ptr<TraceStore> store;
    core::Bytes inputs;  ///< empty: nobody took part from outside
    /// The file is damaged from there on; all before it is in `store`.
    std::optional<TraceDamage> damage;
};

/// Passes on bytes of a file; false if they could not be written.
using ByteSink = std::function<bool(core::BytesView)>;

/// Writes all that `store` holds (a recorder must have finished). False if `out` failed.
[[nodiscard]] bool write_trace(const TraceHeader& header, const TraceStore& store,
                               const ByteSink& out, core::BytesView inputs = {});
/// For a file that grows while its run lasts: how it begins, and the blocks that are appended.
core::Bytes trace_beginning(const TraceHeader& header);
core::Bytes inputs_block(core::BytesView inputs);
/// The names from number `first` on.
core::Bytes names_block(const trace::NameTable& table, std::size_t first);
core::Bytes pairs_block(const HeaderPairs& pairs);
/// Only the last `events_block` of a file may be short of a full chunk. Any of the others may be.
core::Bytes events_block(const TraceChunk& chunk);
core::Bytes short_events_block(const TraceChunk& chunk);

/// Passes such blocks to the sink, one at a time. False if that failed.
using BlockSource = std::function<bool(const ByteSink&)>;
/// Like `write_trace` above, with the `earlier` blocks before `store` and `inputs`.
[[nodiscard]] bool write_trace(const TraceHeader& header, const BlockSource& earlier,
                               const TraceStore& store, const ByteSink& out,
                               core::BytesView inputs);
/// Nothing good at the beginning: not a trace, or of a format that this product cannot read.
std::expected<LoadedTrace, std::string> read_trace(core::BytesView file);

/// The same with a file of the host. An error of writing names the file; of reading, the caller
/// does.
std::expected<void, std::string> save_trace(const std::string& path, const TraceHeader& header,
                                            const TraceStore& store, core::BytesView inputs = {});
std::expected<LoadedTrace, std::string> load_trace(const std::string& path);
/// The contents of a file, for `read_trace`.
std::expected<std::string, std::string> read_trace_bytes(const std::string& path);
/// Is there a file of this name that begins as a trace does?
bool is_trace_file(const std::string& path);

}  // namespace brokerscope::sim
