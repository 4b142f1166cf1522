#include "sim/crash_test/trial/input_writer.h"

#include "sim/crash_test/storms.h"
#include "sim/serve/control/record_writer.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace brokerscope::sim::crash_test {

namespace {

/// Longer than the longest usual fetch.max.wait.ms, which is 5 s in KafkaJS.
constexpr Seconds next_fetch_max = 6;
/// For a consumer that fetches only some partitions of a late topic.
constexpr Seconds late_input_wait = 2;

}  // namespace

void InputWriter::write_input() {
    Run& run = trial_.server.run();
    const auto skip_to_rest = [&] {
        const core::Instant limit = run.now() + trial_.spec.scenario.duration;
        do trial_.server.skip(core::milliseconds(100));
        while (!run.is_at_rest() && run.now() < limit && !trial_.is_cancelled());
    };
    skip_to_rest();
    for (const auto& [topic, records] : trial_.spec.inputs)
        if (trial_.plan.parts > 0 && topic == divided_topic(trial_.spec))
            divide_input();
        else if (!unwritten_.contains(topic))
            write_file_input(topic);
    const scenario::Scenario whole = run.whole_scenario();
    for (const std::string& group : trial_.plan.rewound_groups)
        for (const scenario::Topic& topic : whole.cluster.topics) {
            if (topic.name.starts_with("__") || trial_.plan.share_groups.contains(group)) continue;
            trial_.act({{"do",
                         {{"reset-offsets",
                           {{"group", group}, {"topic", topic.name}, {"to", "earliest"}}}}}});
            skip_to_rest();
        }
}

void InputWriter::write_file_input(const std::string& topic) {
    // Its leader may be cut off right now. It is still due afterward.
    if (aim_.target() && aim_.is_injected() && aim_.is_fault(FaultKind::failover)) return;
    std::vector<StoredRecord> records = trial_.spec.inputs.at(topic);
    if (const auto written = produce(trial_.server, topic, records); !written)
        trial_.end_early(Ending::cannot_serve, written.error());
    unwritten_.erase(topic);
}

void InputWriter::note_late_fetch(const std::string& topic, std::int64_t partitions) {
    const scenario::Topic* declared = trial_.spec.scenario.topic(topic);
    unwritten_[topic] = clock_now() + late_input_wait;
    if (declared != nullptr && partitions >= declared->partitions) write_file_input(topic);
}

void InputWriter::write_overdue_topics() {
    for (const auto& [topic, due] : std::map(unwritten_))
        if (due && clock_now() > *due) write_file_input(topic);
}

void InputWriter::divide_input() {
    const std::string name = divided_topic(trial_.spec);
    const std::vector<StoredRecord>& records = trial_.spec.inputs.at(name);
    const scenario::Topic* topic = trial_.spec.scenario.topic(name);
    parts_.resize(static_cast<std::size_t>(trial_.plan.parts));
    std::int32_t turn = 0;
    for (std::size_t i = 0; i < records.size(); ++i) {
        StoredRecord& record = parts_[i * parts_.size() / records.size()].emplace_back(records[i]);
        // As if all were written at once.
        if (record.partition < 0 && !record.key && topic != nullptr)
            record.partition = turn++ % topic->partitions;
    }
}

void InputWriter::begin_part() {
    ASSERT(has_next_part());
    ++part_;
    if (aim_.is_fault_at("Fetch") && part_ > 1)
        part_due_ = clock_now() + next_fetch_max;
    else
        write_part();
}

void InputWriter::write_part_for(const ClientRequest& fetch) {
    const std::string topic = divided_topic(trial_.spec);
    const auto is_asked_for = [&](const StoredRecord& record) {
        return std::ranges::any_of(fetch.partitions, [&](const auto& one) {
            return one.first.topic == topic &&
                   (record.partition < 0 || record.partition == one.first.partition);
        });
    };
    if (std::ranges::any_of(parts_[static_cast<std::size_t>(part_ - 1)], is_asked_for))
        write_part();
}

void InputWriter::write_overdue_part() {
    if (part_due_ && clock_now() > *part_due_) write_part();
}

void InputWriter::write_part() {
    part_due_.reset();
    aim_.await_step();
    processing_.restart();
    // The signature of the folder must be taken before the program can have the records.
    processing_.look_for_processing(nullptr);
    if (!produce(trial_.server, divided_topic(trial_.spec),
                 parts_[static_cast<std::size_t>(part_ - 1)])) {
        trial_.outcome.is_cut_short = true;
        trial_.end_early(Ending::stalled);
    }
    // These have completed the Fetch requests that were waiting.
    for (const Instance& instance : instances_)
        for (const auto& [partition, position] : instance.life.positions)
            if (!aim_.is_fault_at("Fetch")) history_.remember_fetch(instance, partition);
    trial_.clock.restart();
}

std::map<std::pair<core::TopicPartition, core::Offset>, int> InputWriter::parts_by_offset() const {
    std::map<std::pair<core::TopicPartition, core::Offset>, int> parts;
    for (int part = 1; part <= part_; ++part)
        for (const StoredRecord& record : parts_[static_cast<std::size_t>(part - 1)])
            parts[{{divided_topic(trial_.spec), record.partition}, record.offset}] = part;
    return parts;
}

}  // namespace brokerscope::sim::crash_test
