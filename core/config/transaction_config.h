#pragma once
// A broker's settings for transactions (TransactionLogConfig.java,
// TransactionStateManagerConfig.java, AddPartitionsToTxnConfig.java).

#include "core/base/time.h"

#include <cstdint>

namespace brokerscope::core {

struct TransactionConfig {
    Duration abort_timed_out_interval = milliseconds(10'000);
    Duration add_partitions_retry_backoff = milliseconds(20);
    Duration add_partitions_retry_backoff_max = milliseconds(100);
    Duration id_expiration = milliseconds(604'800'000);
    Duration max_timeout = milliseconds(900'000);
    bool partition_verification_enable = true;
    Duration remove_expired_interval = milliseconds(3'600'000);
    std::int32_t state_log_min_isr = 2;
    std::int32_t state_log_num_partitions = 50;
    std::int16_t state_log_replication_factor = 3;
    std::int32_t state_log_segment_bytes = 104'857'600;

    bool operator==(const TransactionConfig&) const = default;
};

}  // namespace brokerscope::core
