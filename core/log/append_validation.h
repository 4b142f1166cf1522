#pragma once
// May a client's bytes enter a log? (LogValidator.java, ProduceRequest.validateRecords of Kafka)
//
// A Produce request carries exactly one batch of format 2 for a partition. Everything that a reader
// of the log relies on is checked here, once, on the leader: the log takes only what passed.
// Followers copy what the leader took.

#include "core/base/error_code.h"
#include "core/config/topic_config.h"
#include "core/record/batch.h"

#include <cstdint>
#include <expected>
#include <string_view>
#include <vector>

namespace brokerscope::core {

struct AppendRules {
    std::int16_t produce_version = 0;  ///< of the request: zstd needs 7
    const TopicConfig& topic;
    WallTime now{0};
};

/// A record that makes its batch invalid (KIP-467).
struct InvalidRecord {
    std::int32_t index = 0;
    std::string_view reason;
};

/// Why a batch is refused. All reasons are static strings.
struct Refusal {
    ErrorCode error;
    std::string_view reason;
    std::vector<InvalidRecord> records = {};
    /// The request does not hold one batch of its version (ProduceRequest.validateRecords).
    bool is_malformed = false;
};

/// A client's batch that may enter a log: only `validate_client_append` makes one. A view, which
/// its bytes outlive, and the scratch that it was read with.
class ValidatedBatch {
public:
    const BatchView& view() const { return view_; }
    /// Its records, not compressed.
    BytesView records() const { return records_; }
    /// The latest time of a record. Not every client writes it into the header.
    WallTime latest() const { return latest_; }

private:
    friend std::expected<ValidatedBatch, Refusal> validate_client_append(BytesView,
                                                                         const AppendRules&,
                                                                         Bytes&);
    ValidatedBatch(const BatchView& view, BytesView records, WallTime latest)
        : view_(view), records_(records), latest_(latest) {}

    BatchView view_;
    BytesView records_;
    WallTime latest_;
};

/// The one batch in `records`, or why it is refused: INVALID_RECORD, CORRUPT_MESSAGE,
/// MESSAGE_TOO_LARGE, UNSUPPORTED_COMPRESSION_TYPE, INVALID_TIMESTAMP,
/// UNKNOWN_SERVER_ERROR.
/// `scratch` is room to decompress in, kept by the caller to be used again.
std::expected<ValidatedBatch, Refusal> validate_client_append(BytesView records,
                                                              const AppendRules& rules,
                                                              Bytes& scratch);

}  // namespace brokerscope::core
