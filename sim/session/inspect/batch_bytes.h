#pragma once
// One batch byte for byte in three places: in its producer's request, in a broker's segment, in the
// answer to a reader. Nobody on the way unpacks it: the leader stamps offset and epoch, which the
// checksum does not cover, and hands the same bytes on. Only where its topic wants another codec
// (compression.type) does it compress the records anew.
//
// A trace holds no bytes: the scenario runs again up to the moment asked for, with a capture on.

#include "core/base/bytes.h"
#include "core/base/types.h"
#include "core/trace/events.h"
#include "sim/session/recording.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// A batch in a broker's log.
struct BatchPlace {
    std::string node;
    core::TopicPartition partition;
    core::Offset base;
    core::ContentHash content;
    friend bool operator==(const BatchPlace&, const BatchPlace&) = default;
};

struct BatchCopy {
    enum class Where : std::uint8_t { request, segment, response };
    Where where = Where::request;
    std::string node;  ///< who sent it, on whose disk it lies, who got it
    core::Bytes bytes;
};

/// The copies that there were behind the event `until`, in the order of a batch's way; of several
/// requests and answers with it the first. `go_on` is asked now and then; empty if it said no.
std::vector<BatchCopy> copies_of(const Recording& recording, const BatchPlace& batch,
                                 core::trace::EventId until,
                                 const std::function<bool()>& go_on = {});

/// A field of the format under Kafka's name for it.
struct BatchField {
    std::string_view name;
    std::size_t at = 0;
    std::size_t size = 0;
    std::string value;
    bool stamped = false;  ///< the leader writes it
};

/// The header's fields, and the records as the last one. Empty if `bytes` is no batch.
std::vector<BatchField> fields_of(core::BytesView bytes);

}  // namespace brokerscope::sim
