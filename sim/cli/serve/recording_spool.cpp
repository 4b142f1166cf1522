#include "sim/cli/serve/recording_spool.h"

#include "sim/cli/output_files.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/run/guests/guest_recording.h"
#include "sim/session/stored_run.h"

#include <algorithm>
#include <cstdlib>

namespace brokerscope::sim::cli {

namespace {

constexpr std::size_t unspooled_bytes_max = 1 << 20;

}  // namespace

bool RecordingSpool::spool_if_due() {
    const std::vector<StampedGuestInput>& inputs = run_.inputs_from_outside();
    for (; counted_inputs_ < inputs.size(); ++counted_inputs_)
        input_bytes_ += sizeof(StampedGuestInput) + inputs[counted_inputs_].input.frame.size();
    TraceStore& store = run_.recorder().store();
    if (input_bytes_ + store.bytes() < unspooled_bytes_max) return false;
    for (const auto& chunk : store.take_sealed()) unwritten_.push_back(events_block(*chunk));
    unwritten_.push_back(inputs_block(encode_from(inputs, first_input_)));
    run_.forget_inputs();
    first_input_ = counted_inputs_ = inputs.size();
    input_bytes_ = 0;
    while (!unwritten_.empty() && write(unwritten_.front())) unwritten_.pop_front();
    return true;
}

bool RecordingSpool::write(const core::Bytes& block) {
    if (!file_ && is_ordinary_file(recording_)) {
        file_ = platform::File::temporary(recording_ + ".");
        file_.drop_name();
    }
    const std::int64_t size = std::ssize(block);
    constexpr std::int64_t head = sizeof size;
    if (!file_ || !file_.write(file_bytes_, std::as_bytes(std::span(&size, 1)), block))
        return false;
    file_bytes_ += head + size;
    return true;
}

bool RecordingSpool::read_all(const ByteSink& out) const {
    core::Bytes block;
    std::int64_t size = 0;
    constexpr std::int64_t head = sizeof size;
    for (std::int64_t at = 0; at < file_bytes_; at += head + size) {
        if (file_.read(at, std::as_writable_bytes(std::span(&size, 1))) != head) return false;
        block.resize(static_cast<std::size_t>(size));
        if (file_.read(at + head, block) != size || !out(block)) return false;
    }
    return std::ranges::all_of(unwritten_, out);
}

std::expected<void, std::string> RecordingSpool::save(TraceHeader header) {
    add_findings(run_, header);
    describe_guests(*run_.scenario().came.outside, run_.whole_scenario(), header);
    WholeFile file(recording_, WholeFile::Access::owner_only);
    const bool is_whole = write_trace(
        header, [this](const ByteSink& out) { return read_all(out); }, run_.recorder().store(),
        [&](core::BytesView bytes) { return file.write(bytes); },
        encode_from(run_.inputs_from_outside(), first_input_));
    if (!is_whole && file.is_good())
        return std::unexpected(recording_ + ": cannot read its temporary file");
    return file.finish();
}

}  // namespace brokerscope::sim::cli
