#pragma once
// What programs from outside did, as a trace file keeps it: whoever has it can make the same run
// again, on any machine and without them.
//
//   an input   nanoseconds since the one before · a number that is ignored · kind · link
//     open     the broker's place · the program's name
//     frame    its bytes
//     act      its text
//
// Numbers are Kafka's unsigned varints; texts and bytes have their length in front.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/run/guests/guests.h"

#include <expected>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// The key of the header's pair which says that no real client ever connected.
inline constexpr std::string_view no_client_key = "no_client_connected";

core::Bytes encode(const std::vector<StampedGuestInput>& inputs);
/// What follows the encoding of the first `from` inputs.
core::Bytes encode_from(const std::vector<StampedGuestInput>& inputs, std::size_t from);

/// Puts into a trace's header what `outside` is and who came, as `whole` (Run::whole_scenario)
/// knows them.
void describe_guests(const Outside& outside, const scenario::Scenario& whole, TraceHeader& header);

/// Removes what `describe_guests` has added.
void forget_guests(TraceHeader& header);

/// What a trace tells of them; null if nobody could come. What acts mean is left to whoever knows
/// the scenario. Error: a sentence.
std::expected<std::shared_ptr<Outside>, std::string> outside_of(const LoadedTrace& trace);
/// Adds the programs, the topics that they made, and when it all began.
void add_guests(const TraceHeader& header, scenario::Scenario& scenario);

}  // namespace brokerscope::sim
