#include "sim/screen/inspector/followed_record.h"

#include "sim/judge/trace/causes/carriers.h"
#include "sim/judge/view/records/batch_records.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/screen/inspector/entity_ref.h"

namespace brokerscope::sim::ui {

void FollowedRecord::follow(std::string_view name, const Playhead& run) {
    // A name that is typed or pasted may have spaces around it.
    while (name.starts_with(' ')) name.remove_prefix(1);
    while (name.ends_with(' ')) name.remove_suffix(1);
    name_ = name;
    lit_.clear();
    recording_.reset();
    move_to(run);
}

void FollowedRecord::move_to(const Playhead& run) {
    if (name_.empty()) return;
    const trace::NameTable& names = run.recording().names();
    const TraceIndex& index = run.recording().index();
    if (recording_ != run.shared()) {
        recording_ = run.shared();
        lit_place_ = SIZE_MAX;
        messages_.clear();
        batches_.clear();
        if (const auto record = parse_record(name_, names)) {
            TraceReader reader(recording_->store());
            messages_ = messages_of(*record, index, reader);
            batches_ = index.batches_of(*record);
        }
    }
    if (std::exchange(lit_place_, run.place()) == run.place()) return;
    lit_.clear();
    for (const trace::MessageId message : messages_)
        if (run.view().message(message) != nullptr) lit_.insert(messageId(message));
    if (batches_.empty()) return;
    for (const ReplicaView& replica : run.view().replicas())
        for (std::size_t i = 0; i < replica.log.size(); ++i) {
            const LogBatch& batch = replica.log[i];
            const trace::ContentHash sent = identity_of(index, replica.partition, batch);
            for (const RecordInBatch& held : batches_)
                if (held.content == sent && held.index < batch.count)
                    lit_.insert(recordId(textOf(replica.partition, names), names.text(replica.node),
                                         batch.base + held.index));
        }
}

Block FollowedRecord::page(Playhead& run, const Speech& say) const {
    using Kind = Block::Kind;
    const scene::Teller teller{run.recording().names(), run.recording().index(), say.language()};
    std::vector<Row> rows;
    if (const auto record = parse_record(name_, teller.names))
        for (const Place place : run.recording().index().life_of(*record)) {
            if (place >= run.place()) break;
            const trace::Event& event = run.reader().at(place);
            const std::string sentence = scene::sentence_of(event, teller);
            rows.push_back(
                {{{scene::clock_text(event.time)}, {sentence}}, seek_to(event.id), sentence});
        }

    Block page;
    Block& head = page.add(Kind::row);
    Block& field =
        head.add(Kind::field, "followed", say("Follow a record, such as shop/3"), {Verb::follow});
    field.label = say("Record to follow");
    field.value = name_;
    if (!name_.empty()) {
        Block& stop = head.add(Kind::button, "stopFollowing", "×", {Verb::follow});
        stop.tone = Tone::flat;
        stop.label = say("Stop following");
    }
    if (rows.empty()) {
        if (!name_.empty()) page.add_text(say("This record has no events yet."), Tone::quiet);
        return page;
    }
    Block& history = page.add(Kind::table, "life");
    history.label = say("Record history");
    history.value = name_;
    history.table.style = Table::Style::history;
    history.table.columns = {{say("Time"), "000.000 s"}, {say("History")}};
    history.table.set_rows(std::move(rows));
    return page;
}

}  // namespace brokerscope::sim::ui
