#include "sim/lessons/lint/sight.h"

#include "sim/judge/view/records/batch_records.h"
#include "sim/lessons/lint/mentions.h"
#include "sim/lessons/play/staging.h"
#include "sim/picture/scene/camera.h"
#include "sim/picture/stage/stage.h"
#include "sim/screen/playback/views.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

namespace brokerscope::sim::lesson {

namespace {

/// One picture held against what has to be in it.
class Inspection {
public:
    Inspection(const scene::DrawList& picture, const Cursor& cursor)
        : picture_(picture), cursor_(cursor) {}

    void look_for(const std::string& id) {
        if (id.starts_with("node:")) node(id.substr(5));
        if (id.starts_with("partition:")) partition(id.substr(id.find(':') + 1));
    }

    void look_for(const scenario::RecordName& record) {
        const std::string name = scenario::to_string(record);
        const auto is_its_card = [&](const scene::Entity& one) {
            return one.name.starts_with(name + " @ ") && is_whole(one);
        };
        if (std::ranges::any_of(picture_.entities, is_its_card)) return;
        // Retention and compaction leave a mark in its place.
        const std::vector<std::string> cells =
            entities_of({record}, cursor_.recording, cursor_.view);
        const auto is_marked = [&](const std::string& id) {
            return picture_.find("mark:deleted" + id.substr(id.find(':'))) != nullptr;
        };
        if (!cells.empty() && std::ranges::none_of(cells, is_marked))
            missing_.insert(name + " is not visible");
    }

    std::vector<std::string> missing() const { return {missing_.begin(), missing_.end()}; }

private:
    /// It is inside the picture, no text in it is cut, and no message covers a record's label.
    bool is_whole(const scene::Entity& one) const {
        const auto is_cut = [&](const scene::Item& item) {
            return item.text.ends_with("…") && one.bounds.contains(item.rect.centre());
        };
        const auto covers = [&](const scene::Entity& other) {
            return other.kind == scene::EntityKind::message &&
                   other.bounds.contains(one.bounds.centre());
        };
        return scene::Rect{0, 0, picture_.size.width + 0.5, picture_.size.height + 0.5}.contains(
                   one.bounds) &&
               std::ranges::none_of(picture_.items, is_cut) &&
               (one.kind != scene::EntityKind::record ||
                std::ranges::none_of(picture_.entities, covers));
    }

    void entity(const std::string& id) {
        const scene::Entity* found = picture_.find(id);
        if (found == nullptr)
            missing_.insert(id + " is not visible");
        else if (!is_whole(*found))
            missing_.insert(id + " is cut off");
    }

    std::string name_of(trace::Partition partition) const {
        return fmt::format("{}/{}", cursor_.view.names().text(partition.topic), partition.index);
    }

    void node(const std::string& name) {
        entity("node:" + name);
        const trace::Name* known = cursor_.view.names().find(name);
        const NodeView* state = known != nullptr ? cursor_.view.node(*known) : nullptr;
        // A layer that takes the place of the logs draws no records.
        if (state == nullptr || std::ranges::count(picture_.entities, scene::EntityKind::partition,
                                                   &scene::Entity::kind) == 0)
            return;
        for (const ReplicaView& one : cursor_.view.replicas())
            if (one.node == *known) replica(one);
        // Of a few side effects, all are seen.
        constexpr std::int64_t few = 6;
        std::int64_t all = 0;
        for (const NodeView& one : cursor_.view.nodes()) all += one.effects;
        const auto cards = std::ranges::count_if(picture_.entities, [&](const scene::Entity& one) {
            return one.id.starts_with("record:") && one.id.contains("@" + name + "#");
        });
        if (all <= few && cards < state->effects)
            missing_.insert(fmt::format("only {} of the {} side effects of {} are visible", cards,
                                        state->effects, name));
    }

    /// False: it is not drawn.
    bool replica(const ReplicaView& one) {
        const std::string where =
            fmt::format("{}@{}", name_of(one.partition), cursor_.view.names().text(one.node));
        if (picture_.find("replica:" + where) == nullptr) return false;
        const auto cell = [&](core::Offset offset) {
            if (one.log_start <= offset && offset < one.log_end)
                entity(fmt::format("record:{}#{}", where, offset.value));
        };
        cell(one.log_end - 1);
        for (const Harm& harm : cursor_.recording.harms())
            if (harm.kind == Harm::Kind::written_twice && harm.other == harm.record &&
                harm.partition == one.partition && harm.holds_at(cursor_.view.last_event())) {
                cell(harm.offset);
                cell(harm.other_offset);
            }
        return true;
    }

    void partition(const std::string& name) {
        bool exists = false;
        bool has_log = false;
        for (const ReplicaView& one : cursor_.view.replicas()) {
            if (name_of(one.partition) != name) continue;
            exists = cursor_.view.partition(one.partition) != nullptr;
            has_log |= replica(one);
        }
        if (exists) entity("partition:" + name);
        if (exists && !has_log) missing_.insert("the log of " + name + " is not visible");
    }

    const scene::DrawList& picture_;
    const Cursor& cursor_;
    std::set<std::string> missing_;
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

/// One moment of a step, on every display.
void look_at(const PreparedLesson& prepared, std::size_t step, std::size_t run, const Stop& stop,
             bool asking, std::vector<Unseen>& unseen) {
    const Recording& recording = *prepared.runs[run];
    const Step& own = prepared.lesson.steps[step];
    const StandingRun standing(recording, stop.event);
    const Subject subject = subject_of(prepared, step, asking, standing.cursor);
    stage::Options options = staging_of(prepared.lesson, step, asking);
    options.has_controls = true;
    std::vector<scenario::RecordName> records = records_named(own, !asking, recording.scenario());
    for (const Thing& thing : own.focus)
        if (const auto* record = std::get_if<scenario::RecordName>(&thing))
            records.push_back(*record);
    scene::Camera camera(recording.scenario(), recording.store(), recording.index(),
                         recording.flights(), recording.harms());
    const scene::Moment moment =
        camera.behind(camera.reader().lower_bound(trace::EventId{stop.event.value + 1}), stop.time);
    for (const Display& display : displays())
        for (const std::string_view language : course_languages) {
            const scene::DrawList picture =
                stage::draw(moment,
                            {.theme = scene::theme_named(display.theme),
                             .language = language,
                             .size = prepared.steps[step].beside ? display.half : display.stage,
                             .focus = {subject.pointed_at.begin(), subject.pointed_at.end()},
                             .kept = {subject.kept.begin(), subject.kept.end()}},
                            options);
            std::vector<std::string> missing =
                missing_from(picture, subject, records, standing.cursor);
            if (asking && own.question() != nullptr && asks_for_offset(*own.question()) &&
                !has_offsets(picture))
                missing.emplace_back("the question asks for an offset, but no offsets are shown");
            for (const std::string& what : missing)
                unseen.push_back(
                    {step, fmt::format("{}, {}, {}: {}", asking ? "at the question" : "at the stop",
                                       display.name, language, what)});
        }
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
    static constexpr Display all[] = {
        {"1366x650", "light", {1366, 390}, {682, 362}},
        {"960x540", "light", {960, 290}, {479, 266}},
        {"390x844", "light", {390, 420}, {390, 188}},
        {"presenter 1920x1080", "projector", {1920, 715}, {959, 680}},
    };
    return all;
}

std::vector<std::string> missing_from(const scene::DrawList& picture, const Subject& subject,
                                      std::span<const scenario::RecordName> records,
                                      const Cursor& cursor) {
    Inspection inspection(picture, cursor);
    // A variant may do without a node that the lesson is about.
    const std::vector<std::string> nodes = cursor.recording.scenario().node_ids();
    for (const auto* ids : {&subject.pointed_at, &subject.kept})
        for (const std::string& id : *ids)
            if (!id.starts_with("node:") || std::ranges::count(nodes, id.substr(5)) > 0)
                inspection.look_for(id);
    for (const scenario::RecordName& record : records) inspection.look_for(record);
    return inspection.missing();
}

std::vector<Unseen> unseen_in(const PreparedLesson& prepared) {
    std::vector<Unseen> unseen;
    for (std::size_t i = 0; i < prepared.steps.size(); ++i) {
        const Step& own = prepared.lesson.steps[i];
        const PreparedStep& step = prepared.steps[i];
        if (view_of(prepared.lesson.views_at(i)) != View::stage) continue;
        const bool tries = std::holds_alternative<Try>(own.what);
        if (own.question() != nullptr || tries) {
            look_at(prepared, i, step.run, step.beside ? step.opening : step.begin, true, unseen);
            if (step.beside) look_at(prepared, i, *step.beside, step.opening_beside, true, unseen);
        }
        // A chart takes the place of the stage.
        if (tries || own.chart || (prepared.lesson.has_table && step.beside)) continue;
        if (step.stop) look_at(prepared, i, step.run, *step.stop, false, unseen);
        if (step.beside && step.stop_beside)
            look_at(prepared, i, *step.beside, *step.stop_beside, false, unseen);
    }
    return unseen;
}

}  // namespace brokerscope::sim::lesson
