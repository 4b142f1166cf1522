#pragma once
// Which input record each item of a result has come from. A program that is compared only with
// itself can lose the same records in every run.

#include "sim/crash_test/results/result_check.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// A record that the program did not write, in a partition that it reads.
struct InputRecord {
    std::string topic;
    std::int64_t offset = 0;
    StoredRecord record;
    bool is_fetched = false;
    bool is_committed = false;
    int part = 0;  ///< see Fault
};

/// For each item, the place of the one input record whose `field` it contains as a whole word.
/// Nothing if there is none, or more than one.
std::vector<std::optional<std::size_t>> inputs_of(const Items& items,
                                                  std::span<const InputRecord> inputs,
                                                  const std::string& field);

/// A field that tells the input records apart, and leads from every item to one of them. Empty if
/// there is none, as for sums.
std::string matching_field(const Items& items, std::span<const InputRecord> inputs);

/// Each item that has an input record is replaced by that record's `field`.
Items named_by_input(Items items, std::span<const InputRecord> inputs, const std::string& field);

/// The `missing` items that no dead letter stands for. One does if it names the same input record,
/// or without a `field`, if it contains the item.
Items without_dead_letters(Items missing, const Items& letters, std::span<const InputRecord> inputs,
                           const std::string& field);

/// The input records that no item has come from.
std::vector<InputRecord> without_result(const Items& items, std::span<const InputRecord> inputs,
                                        const std::string& field);

}  // namespace brokerscope::sim::crash_test
