#include "sim/teach/lesson/lint/sight.h"

#include "sim/judge/view/batch_records.h"
#include "sim/tell/scene/camera.h"
#include "sim/tell/scene/stage.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

namespace brokerscope::sim::lesson {

namespace {

/// One picture held against what has to be in it.
class Inspection {
public:
    Inspection(const scene::DrawList& picture, const Cursor& cursor)
        : picture_(picture), view_(cursor.view), recording_(cursor.recording) {}

    void look_for(const std::string& id) {
        if (id.starts_with("node:")) return node(id.substr(5));
        if (id.starts_with("record:")) return entity(id);
        for (const ReplicaView& one : view_.replicas())
            if ("partition:" + name_of(one.partition) == id) replica(one);
    }
    std::vector<std::string> missing() && { return std::move(missing_); }

private:
    std::string text(trace::Name name) const { return std::string(view_.names().text(name)); }
    std::string name_of(trace::Partition partition) const {
        return fmt::format("{}/{}", text(partition.topic), partition.index);
    }
    void complain(std::string what) {
        if (std::ranges::find(missing_, what) == missing_.end())
            missing_.push_back(std::move(what));
    }

    const scene::Entity* seen(const std::string& id) const {
        const scene::Entity* found = picture_.find(id);
        const scene::Rect all{0, 0, picture_.size.width + 0.5, picture_.size.height + 0.5};
        return found != nullptr && all.contains(found->bounds) ? found : nullptr;
    }
    /// It is there, and no text in it is cut.
    void entity(const std::string& id) {
        const scene::Entity* found = seen(id);
        if (found == nullptr) return complain(id + " is not visible");
        const auto index = found - picture_.entities.data();
        for (const scene::Item& item : picture_.items)
            if (item.entity == index && item.text.ends_with("…"))
                complain(fmt::format("{} has truncated text: {}", id, item.text));
    }

    void node(const std::string& name) {
        entity("node:" + name);
        const trace::Name* known = view_.names().find(name);
        const NodeView* process = known == nullptr ? nullptr : view_.node(*known);
        if (process == nullptr || process->state == ProcessState::unknown) return;
        for (const ReplicaView& one : view_.replicas())
            if (one.node == *known &&
                recording_.scenario().topic(text(one.partition.topic)) != nullptr)
                replica(one);
        effects(name, *known);
        const bool lives = process->state == ProcessState::up && !process->gave_up;
        for (const GroupView& group : view_.groups())
            for (const GroupPartitionView& given : group.partitions)
                if (lives && given.assigned == *known && group.state != GroupState::rebalancing)
                    reads(name, given.partition);
    }

    /// Of a few effects all are seen.
    void effects(const std::string& node, trace::Name name) {
        constexpr std::int64_t few = 6;
        std::map<std::string, std::int64_t> done;
        for (const ConsumedView& read : view_.consumed())
            if (read.node == name)
                for (const EffectRange& range : read.effects)
                    done[text(range.effect)] += range.to - range.from;
        for (const auto& [effect, count] : done)
            if (count <= few) all_of(fmt::format("effect:{}@{}", effect, node), count);
    }
    void all_of(const std::string& id, std::int64_t done) {
        entity(id);
        const scene::Entity* found = seen(id);
        if (found == nullptr) return;
        const auto index = found - picture_.entities.data();
        std::int64_t chips = 0;
        const auto is_chip = [&](const scene::Item& item) {
            return item.entity >= 0 && found->bounds.contains(item.rect.centre()) &&
                   picture_.entities[static_cast<std::size_t>(item.entity)].kind ==
                       scene::EntityKind::record;
        };
        for (const scene::Item& item : picture_.items) {
            if (item.kind != scene::Item::Kind::text || (item.entity != index && !is_chip(item)))
                continue;
            if (item.text.starts_with("+"))
                complain(id + " is too small to show all its records: " + item.text);
            chips += item.style.align == scene::Align::centre ? 1 : 0;
        }
        if (chips < done)
            complain(fmt::format("{}: only {} of {} records are visible", id, chips, done));
    }

    /// What a member reads stands in its box, and its colour at the partition.
    void reads(const std::string& node, trace::Partition partition) {
        const scene::Entity* box = seen("node:" + node);
        if (box == nullptr) return;
        const std::string topic = text(partition.topic) + "/";
        const std::string number = std::to_string(partition.index);
        const bool said = std::ranges::any_of(picture_.items, [&](const scene::Item& item) {
            const std::size_t at = item.text.find(topic);
            if (at == std::string::npos || !box->bounds.contains(item.rect.centre())) return false;
            // `orders/0, 2`
            std::string_view rest = std::string_view(item.text).substr(at + topic.size());
            while (true) {
                const std::size_t end = std::min(rest.find_first_not_of("0123456789"), rest.size());
                if (rest.substr(0, end) == number) return true;
                if (!rest.substr(end).starts_with(", ")) return false;
                rest.remove_prefix(end + 2);
            }
        });
        const std::string name = name_of(partition);
        if (!said) complain(fmt::format("node:{} does not show that it consumes {}", node, name));
        const PartitionView* decided = view_.partition(partition);
        for (const ReplicaView& one : view_.replicas())
            if (one.partition == partition && one.role == ReplicaRole::leader &&
                decided != nullptr && is_up(one.node) &&
                seen(fmt::format("replica:{}@{}", name, text(one.node))) != nullptr)
                entity(fmt::format("mark:reader:{}@{}", name, node));
    }
    bool is_up(trace::Name name) const {
        const NodeView* node = view_.node(name);
        return node != nullptr &&
               (node->state == ProcessState::up || node->state == ProcessState::paused);
    }

    void replica(const ReplicaView& one) {
        const std::string where = fmt::format("{}@{}", name_of(one.partition), text(one.node));
        entity("replica:" + where);
        const auto cell = [&](core::Offset offset) {
            entity(fmt::format("record:{}#{}", where, offset.value));
        };
        if (one.log_end > one.log_start) cell(one.log_end - 1);
        std::map<RecordId, core::Offset> first;
        for (std::size_t i = 0; i < one.log.size(); ++i) {
            const LogBatch& batch = one.log[i];
            for (std::int32_t n = 0; n < batch.count && !batch.control; ++n) {
                const auto record =
                    record_in(recording_.index(), one.partition, batch, batch.base + n);
                if (!record) continue;
                const auto [at, fresh] = first.try_emplace(*record, batch.base + n);
                if (fresh) continue;
                cell(at->second);
                cell(batch.base + n);
            }
        }
    }

    const scene::DrawList& picture_;
    const ClusterView& view_;
    const Recording& recording_;
    std::vector<std::string> missing_;
};

bool is_place(Value::Kind kind) {
    using enum Value::Kind;
    return kind == offset || kind == position || kind == committed || kind == hw || kind == leo;
}

bool has_offsets(const scene::DrawList& picture) {
    return std::ranges::any_of(picture.entities, [](const scene::Entity& entity) {
        return entity.id.starts_with("mark:offsets:");
    });
}

/// All pictures of one step.
class StepInSight {
public:
    StepInSight(const PreparedLesson& prepared, std::size_t step, std::vector<Unseen>& unseen)
        : prepared_(prepared), step_(step), unseen_(unseen) {}

    void look(const Recording& recording, const Stop& stop, bool asking, bool compared) {
        const StandingRun standing(recording, stop.event);
        const Subject subject = subject_of(prepared_, step_, asking, standing.cursor);
        scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                             recording.flights(), recording.harms());
        const std::size_t behind =
            camera.reader().lower_bound(trace::EventId{stop.event.value + 1});
        const scene::Moment moment = camera.behind(behind, stop.time);
        for (const Display& display : displays())
            for (const std::string_view language : {"en", "zh"}) {
                const scene::Size size = compared ? display.half
                                         : shows_logs(display, recording.scenario())
                                             ? display.above
                                             : display.stage;
                const scene::Look look{
                    .theme = scene::theme_named(display.theme),
                    .language = language,
                    .size = size,
                    .selected = {},
                    .focus = {subject.pointed_at.begin(), subject.pointed_at.end()},
                    .lit = {},
                    .kept = {subject.kept.begin(), subject.kept.end()}};
                const scene::DrawList picture = scene::stage(moment, look);
                std::vector<std::string> missing = missing_from(picture, subject, standing.cursor);
                // The presenter's layout has the logs alone then.
                const bool has_logs =
                    !compared && wants_logs() &&
                    (display.theme == "projector" || shows_logs(display, recording.scenario()));
                if (asking && asks_for_offset(*prepared_.lesson.steps[step_].question()) &&
                    !has_logs && !has_offsets(picture))
                    missing.emplace_back(
                        "the question asks for an offset, but no offsets are shown");
                for (const std::string& what : missing)
                    unseen_.push_back(
                        {step_,
                         fmt::format("{}, {}, {}: {}", asking ? "at the question" : "at the stop",
                                     display.name, language, what)});
            }
    }

private:
    bool wants_logs() const {
        const std::vector<std::string>& views = prepared_.lesson.views_at(step_);
        return views.empty() || std::ranges::find(views, "logs") != views.end();
    }
    bool shows_logs(const Display& display, const scenario::Scenario& story) const {
        return wants_logs() &&
               display.above.height >=
                   scene::stage_height_least(story, scene::theme_named(display.theme));
    }

    const PreparedLesson& prepared_;
    std::size_t step_;
    std::vector<Unseen>& unseen_;
};

/// The stage is what the lesson begins with: not the logs alone, nor a chart.
bool has_stage(const std::vector<std::string>& views) {
    return views.empty() || std::ranges::find(views, "stage") != views.end();
}

}  // namespace

bool asks_for_offset(const Question& question) {
    if (!question.number) return false;
    if (!is_place(question.number->kind)) return false;
    const auto counts = [&](std::string_view language, std::string_view word) {
        return std::ranges::any_of(question.text.in(language),
                                   [&](const Piece& piece) { return piece.text.contains(word); });
    };
    if (counts("en", "ow many") || counts("zh", "多少") || counts("zh", "几")) return false;
    // A question that tells one offset has told how they are counted.
    return std::ranges::none_of(question.text.in("en"), [](const Piece& piece) {
        return piece.value && is_place(piece.value->kind);
    });
}

std::span<const Display> displays() {
    static constexpr std::array<Display, 5> all{{
        {"1280x800", "light", {1280, 388}, {1280, 0}, {639, 366}},
        {"1366x768", "light", {1366, 356}, {1366, 0}, {682, 334}},
        {"1024x768", "light", {1024, 356}, {1024, 0}, {511, 334}},
        {"1920x1080", "light", {1920, 594}, {1920, 356}, {959, 343}},
        {"presenter 1920x1080", "projector", {1920, 574}, {1920, 0}, {959, 544}},
    }};
    return all;
}

std::vector<std::string> missing_from(const scene::DrawList& picture, const Subject& subject,
                                      const Cursor& cursor) {
    Inspection inspection(picture, cursor);
    for (const std::string& id : subject.pointed_at) inspection.look_for(id);
    // A variant may do without a node that the lesson is about.
    for (const std::string& id : subject.kept)
        if (!id.starts_with("node:") || cursor.view.names().find(id.substr(5)) != nullptr)
            inspection.look_for(id);
    return std::move(inspection).missing();
}

std::vector<Unseen> unseen_in(const PreparedLesson& prepared) {
    std::vector<Unseen> unseen;
    for (std::size_t i = 0; i < prepared.steps.size(); ++i) {
        const PreparedStep& step = prepared.steps[i];
        if (prepared.lesson.steps[i].question() == nullptr || !step.stop) continue;
        if (!has_stage(prepared.lesson.views_at(i))) continue;
        StepInSight sight(prepared, i, unseen);
        // Before a comparison the world stands as the step before left it: that one is looked at.
        const bool charted = i > 0 && prepared.lesson.steps[i - 1].chart;
        if (!step.beside && !charted) sight.look(*prepared.runs[step.run], step.begin, true, false);
        if (prepared.lesson.steps[i].chart) continue;  // it stands where the world was
        sight.look(*prepared.runs[step.run], *step.stop, false, step.beside.has_value());
        if (step.beside && step.stop_beside)
            sight.look(*prepared.runs[*step.beside], *step.stop_beside, false, true);
    }
    return unseen;
}

}  // namespace brokerscope::sim::lesson
