#include "sim/lessons/model/read_lesson.h"

#include "sim/judge/check/checks.h"
#include "sim/lessons/model/lab.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/metric_names.h"

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <algorithm>
#include <array>

namespace brokerscope::sim::lesson {

namespace {

using scenario::Diagnostics;
using scenario::ShapedValue;

constexpr std::array<std::string_view, 10> count_names = {
    "sent",      "acked",  "failed",  "unknown",   "polled",
    "processed", "alarms", "retries", "elections", "rebalances"};

std::vector<std::string_view> countable() {
    std::vector<std::string_view> names(count_names.begin(), count_names.end());
    names.insert(names.end(), check_names.begin(), check_names.end());
    return names;
}

std::vector<std::string> strings(const ShapedValue& list) {
    std::vector<std::string> all;
    for (const ShapedValue& item : list.items_or_self()) all.push_back(item.string());
    return all;
}

/// A summary begins with the question that the scenario answers.
scenario::Text first_question(const scenario::Text& summary) {
    scenario::Text question;
    for (const auto& [language, words] : summary.by_language)
        for (const std::string_view stop : {"?", "？"})
            if (const auto at = words.find(stop); at != std::string::npos && at < 200)
                question.by_language.try_emplace(language, words.substr(0, at + stop.size()));
    return question;
}

class Reader {
public:
    Reader(const scenario::Scenario& scenario, const VariantOf& variant_of,
           Diagnostics& diagnostics)
        : scenario_(scenario), variant_of_(variant_of), diagnostics_(diagnostics) {}

    Lesson read(const ShapedValue& view) {
        Lesson lesson;
        lesson.place = view.place();
        lesson.scenario = scenario_.id;
        lesson.id = view["id"].in_file() ? view["id"].string() : scenario_.id;
        lesson.title = scenario::read_text(view["title"]);
        lesson.summary = scenario_.summary;
        lesson.question = view["question"].in_file() ? scenario::read_text(view["question"])
                                                     : first_question(scenario_.summary);
        lesson.variant = variant(view["variant"]);
        variant_ = lesson.variant;
        told_ = judged_ = &variant_of_(variant_);
        lesson.minutes = view["minutes"].small_integer();
        lesson.needs = strings(view["needs"]);
        lesson.terms = strings(view["terms"]);
        show(view["show"], lesson);
        lesson.has_table = view["table"].boolean();
        is_lab_ = view["lab"].in_file();
        if (is_lab_) lesson.lab = lab(view["lab"]);
        for (const ShapedValue& step : view["steps"].items())
            lesson.steps.push_back(this->step(step));
        if (lesson.lab) add_cases(view["lab"]["cases"], lesson.steps, *lesson.lab);
        lesson.takeaway = text(view["takeaway"]);
        lesson.practice = {strings(view["practice"]["settings"]), text(view["practice"]["signs"]),
                           strings(view["practice"]["says"])};
        lesson.simplified = text(view["simplified"]);
        lesson.notes = text(view["notes"]);
        if (const std::string mistake = lab_mistake(lesson); !mistake.empty())
            add(lesson.place, mistake);
        return lesson;
    }

private:
    void add(Place place, std::string message) { diagnostics_.add(place, std::move(message)); }

    void show(const ShapedValue& view, Lesson& lesson) {
        lesson.views = strings(view["views"]);
        lesson.layering = {strings(view["layers"]), strings(view["hide"])};
        lesson.metrics = strings(view["metrics"]);
        for (const scenario::NodeRef& node : scenario::read_nodes(view["nodes"], told())) {
            if (node.kind == scenario::NodeRef::Kind::id)
                lesson.nodes.push_back(node.name);
            else
                add(view["nodes"].place(),
                    "\"nodes\" needs node names such as broker-1, not roles");
        }
    }

    Lab lab(const ShapedValue& view) {
        Lab read;
        for (const scenario::NamedValue& one : view["vary"].own_entries())
            read.varied.push_back({*one.name, strings(one.value)});
        for (const ShapedValue& item : view["symptoms"].items_or_self())
            read.symptoms.push_back(figure(item));
        return read;
    }

    void add_cases(const ShapedValue& list, const std::vector<Step>& steps, Lab& lab) {
        const Try* task = steps.empty() ? nullptr : std::get_if<Try>(&steps.back().what);
        for (const ShapedValue& view : list.items()) {
            if (task == nullptr)
                return add(list.place(), "\"cases\" needs a lab that ends with try");
            LabCase one{.sets = {}, .task = *task};
            for (const scenario::NamedValue& setting : view["set"].own_entries())
                one.sets.emplace_back(*setting.name, setting.value.text());
            if (view["try"].in_file()) one.task.text = text(view["try"]);
            if (view["goal"].in_file()) one.task.goal = goal(view["goal"]);
            if (view["solution"].in_file() || view["solution.set"].in_file())
                read_solution(view, one.task);
            lab.cases.push_back(std::move(one));
        }
    }

    Search search(const ShapedValue& view) {
        const auto models = scenario::parse_fault_models(
            fmt::format("{}", fmt::join(strings(view["faults"]), ",")));
        if (!models) add(view.place(), models.error());
        Search read{models.value_or(std::vector<scenario::FaultModel>{}),
                    static_cast<std::uint64_t>(view["runs"].integer()),
                    {}};
        if (view["expect"].in_file()) read.expect = expect(view["expect"]);
        if (!read.expect.compare.empty() || !read.expect.reaches.empty())
            add(view.place(), "a search can expect only checks, counts and metrics");
        return read;
    }

    /// `story` is the file's story without a variant.
    std::string variant(const ShapedValue& view) {
        std::string name = view.string();
        std::vector<std::string_view> known;
        for (const scenario::VariantInfo& info : scenario_.variants) known.push_back(info.name);
        if (name.empty() || (name == "story" && std::ranges::find(known, name) == known.end()))
            return "";
        if (std::ranges::find(known, name) == known.end())
            add(view.place(), fmt::format("there is no variant \"{}\"{}", name,
                                          scenario::did_you_mean(name, known)));
        return name;
    }

    Text text(const ShapedValue& view) {
        Text text;
        text.place = view.place();
        if (!view.in_file()) return text;
        for (const auto& [language, words] : scenario::read_text(view).by_language) {
            Place place = view.place();
            if (view.is_map())
                if (const scenario::Node* node = view.node()->find(language)) place = node->place;
            auto caption = parse_caption(words);
            if (!caption) {
                add(place, caption.error());
                continue;
            }
            for (const Piece& piece : *caption)
                if (piece.value)
                    check(*piece.value, place, piece.value->beside ? judged() : told());
            text.by_language.emplace(language, std::move(*caption));
        }
        return text;
    }

    void check(const Value& value, Place place, const scenario::DeclaredNames& names) {
        if (value.kind == Value::Kind::count) {
            const std::vector<std::string_view> known = countable();
            if (std::ranges::find(known, value.name) == known.end())
                add(place, fmt::format("count: there is no count or check \"{}\"{}", value.name,
                                       scenario::did_you_mean(value.name, known)));
            return;
        }
        if (value.kind == Value::Kind::figure) {
            if (const auto fault = scenario::find_metric_fault(value.name)) add(place, *fault);
            return;
        }
        if (!value.group.empty()) names.check_group(value.group, place);
        if (value.kind == Value::Kind::lag) return;
        if (value.kind == Value::Kind::offset) {
            names.check_record(value.record, place);
            return;
        }
        names.check_partition(value.partition, place);
        if (!value.node.empty()) names.check_node({.name = value.node}, place);
    }

    Step step(const ShapedValue& view) {
        static constexpr std::array<std::string_view, 4> kinds = {"say", "compare", "try", "ask"};
        Step step;
        step.place = view.place();
        std::vector<std::string_view> found;
        for (const std::string_view kind : kinds)
            if (view.is_map() && view[kind].in_file()) found.push_back(kind);
        const bool asks_beside = found.size() == 2 && found[0] == "compare" && found[1] == "ask";
        if (found.size() != 1 && !asks_beside) {
            add(view.place(),
                "a step needs exactly one of say, ask, compare or try (compare can be combined "
                "with ask)");
            return step;
        }
        set_stage(view, found[0]);
        if (view["until"].in_file()) step.until = stop(view["until"]);
        step.is_recap = view["recap"].boolean();
        step.focus = things(view["focus"], told());
        step.views = strings(view["show"]["views"]);
        if (view["show"]["layers"].in_file() || view["show"]["hide"].in_file())
            step.layering = {strings(view["show"]["layers"]), strings(view["show"]["hide"])};
        step.kept = things(view["show"]["keep"], told());
        if (view["chart"].in_file()) step.chart = chart(view["chart"]);
        const std::string_view pace = view["pace"].text();
        step.pace = pace == "slow" ? Pace::slow : pace == "express" ? Pace::express : Pace::normal;
        for (const ShapedValue& hint : view["hints"].items()) step.hints.push_back(text(hint));
        refuse_strangers(view, found);
        if (found[0] == "say") step.what = Say{text(view["say"])};
        if (found[0] == "ask") step.what = Ask{question(view), text(view["reveal"])};
        if (found[0] == "compare") step.what = compare(view, asks_beside);
        if (found[0] == "try") step.what = attempt(view);
        return step;
    }

    /// Of which runs the step tells, and on which it is judged: a variant may have other nodes.
    void set_stage(const ShapedValue& view, std::string_view kind) {
        told_ = judged_ = &variant_of_(variant_);
        if (kind == "try" && view["in"].in_file())
            told_ = judged_ = &variant_of_(variant(view["in"]));
        if (kind != "compare") return;
        const std::vector<ShapedValue> variants = view["compare"].items_or_self();
        if (variants.size() == 2) told_ = &variant_of_(variant(variants[0]));
        if (!variants.empty()) judged_ = &variant_of_(variant(variants.back()));
    }
    scenario::DeclaredNames told() const { return {*told_, diagnostics_}; }
    scenario::DeclaredNames judged() const { return {*judged_, diagnostics_}; }

    /// Keys that mean nothing in this kind of step.
    void refuse_strangers(const ShapedValue& view, const std::vector<std::string_view>& kinds) {
        const bool asks = std::ranges::find(kinds, "ask") != kinds.end();
        const auto refuse = [&](bool fits, std::string_view with,
                                std::initializer_list<std::string_view> keys) {
            for (const std::string_view key : keys)
                if (!fits && view[key].in_file())
                    add(view[key].place(),
                        fmt::format("\"{}\" is allowed only with {}", key, with));
        };
        const std::string_view kind = kinds.front();
        refuse(asks, "ask", {"kind", "answers", "answer", "within"});
        refuse(asks || kind == "compare", "ask or compare", {"reveal"});
        refuse(asks || kind == "try", "ask or try", {"hints"});
        refuse(kind == "compare", "compare", {"look"});
        refuse(kind == "compare" && asks, "compare and ask", {"from"});
        refuse(
            kind == "try", "try",
            {"in", "search", "goal", "acts", "solution", "solution.set", "debrief", "impossible"});
        refuse(kind != "try", "say, ask or compare", {"until", "pace", "chart", "recap"});
    }

    StopAt stop(const ShapedValue& view) {
        StopAt stop;
        stop.place = view.place();
        if (view.is_scalar()) return stop;
        stop.event = scenario::read_event(view, judged());
        stop.nth = nth(view["nth"]);
        return stop;
    }

    std::int64_t nth(const ShapedValue& view) {
        const scenario::Nth nth = scenario::read_nth(view);
        if (nth.all || nth.matches.size() != 1)
            add(view.place(), "\"nth\" must be a single number in a lesson");
        return nth.matches.empty() ? 1 : nth.matches.front();
    }

    std::vector<Thing> things(const ShapedValue& view, const scenario::DeclaredNames& names) {
        std::vector<Thing> things;
        for (const ShapedValue& item : view.items_or_self())
            if (auto one = thing(item, names)) things.push_back(std::move(*one));
        return things;
    }

    /// `broker-1`, `leader(orders/0)`; `orders/0` of a topic, `shop/3` of a client.
    std::optional<Thing> thing(const ShapedValue& view, const scenario::DeclaredNames& names) {
        if (const auto record = scenario::parse_record(view.text());
            record && scenario_.client(record->client) != nullptr)
            return *record;
        if (const auto partition = scenario::parse_partition(view.text())) {
            names.check_partition(*partition, view.place());
            return *partition;
        }
        std::string why;
        const auto node = scenario::parse_node(view.text(), why);
        if (!node) {
            add(view.place(), fmt::format("\"{}\" is not a node, a partition such as orders/0 or a "
                                          "record such as shop/3",
                                          view.text()));
            return std::nullopt;
        }
        names.check_node(*node, view.place());
        return *node;
    }

    Question question(const ShapedValue& view) {
        Question question;
        question.place = view["ask"].place();
        question.text = text(view["ask"]);
        const std::string_view kind = view["kind"].text();
        if (kind == "several") question.kind = QuestionKind::several;
        if (kind == "number") question.kind = QuestionKind::number;
        if (kind == "point") question.kind = QuestionKind::point;
        for (const ShapedValue& item : view["answers"].items())
            question.answers.push_back(answer(item));
        question.within = view["within"].integer();
        const bool from_list =
            question.kind == QuestionKind::choice || question.kind == QuestionKind::several;
        const bool no_kind = from_list && view["answer"].in_file();
        if (from_list != view["answers"].in_file() && !no_kind)
            add(question.place,
                from_list ? "a multiple-choice question needs \"answers\""
                          : fmt::format("`kind: {}` takes \"answer\", not \"answers\"", kind));
        if (from_list == view["answer"].in_file())
            add(question.place, from_list ? "\"answer\" needs `kind: number` or `kind: point`"
                                          : fmt::format("`kind: {}` needs \"answer\"", kind));
        if (question.kind == QuestionKind::number) question.number = number(view["answer"]);
        if (question.kind == QuestionKind::point)
            question.points = things(view["answer"], judged());
        return question;
    }

    std::optional<Value> number(const ShapedValue& view) {
        if (!view.in_file()) return std::nullopt;
        auto value = parse_value(view.text());
        if (!value) {
            add(view.place(), value.error());
            return std::nullopt;
        }
        check(*value, view.place(), judged());
        if (value->kind == Value::Kind::leader || value->kind == Value::Kind::isr)
            add(view.place(), "the answer must be a number, but leader and isr are broker names");
        return std::move(*value);
    }

    Answer answer(const ShapedValue& view) {
        return {text(view["text"]), right(view["right"]), text(view["why"]), view.place(),
                variant(view["variant"])};
    }

    Right right(const ShapedValue& view) {
        if (!view.in_file()) return {};
        if (view.is_scalar()) return view.boolean() ? Right(Always{}) : Right();
        if (!view.is_map()) return {};
        const bool names_event =
            std::ranges::any_of(view.node()->entries, [](const scenario::Entry& entry) {
                return scenario::event_kind(entry.key) != nullptr;
            });
        if (names_event) return Occurs{scenario::read_event(view, judged()), nth(view["nth"])};
        return ComesOut{expect(view)};
    }

    /// `compare` in it: the names of its variants as a lesson has them.
    scenario::Expect expect(const ShapedValue& view) {
        const ShapedValue as_expect(view.node(), scenario::expect_shape, view.place());
        scenario::Expect expect = scenario::read_expect(as_expect, *judged_, diagnostics_);
        const std::vector<ShapedValue> compared = as_expect["compare"].items();
        for (std::size_t i = 0; i < expect.compare.size() && i < compared.size(); ++i)
            expect.compare[i].variant = variant(compared[i]["variant"]);
        return expect;
    }

    Compare compare(const ShapedValue& view, bool asks) {
        Compare compare;
        compare.place = view.place();
        const std::vector<ShapedValue> variants = view["compare"].items_or_self();
        compare.first = variants.size() == 2 ? variant(variants[0]) : variant_;
        if (!variants.empty()) compare.second = variant(variants.back());
        if (compare.first == compare.second)
            add(compare.place, "\"compare\" needs two different variants");
        if (asks) compare.question = question(view);
        for (const ShapedValue& item : view["look"].items_or_self())
            compare.look.push_back(figure(item));
        if (view["from"].in_file()) compare.from = stop(view["from"]);
        compare.reveal = text(view["reveal"]);
        return compare;
    }

    std::string figure(const ShapedValue& view) {
        const std::vector<std::string_view> known = countable();
        const auto fault = scenario::find_metric_fault(view.text());
        if (fault && std::ranges::find(known, view.text()) == known.end())
            add(view.place(), fmt::format("there is no check, count or metric \"{}\"{}",
                                          view.text(), scenario::did_you_mean(view.text(), known)));
        return view.string();
    }

    Chart chart(const ShapedValue& view) {
        Chart chart{.figure = figure(view["figure"]), .of = {}};
        for (const ShapedValue& one : view["of"].items()) chart.of.push_back(variant(one));
        return chart;
    }

    /// `billing` stands for each of its instances.
    std::vector<std::string> node_ids(const ShapedValue& list) {
        std::vector<std::string> ids;
        if (!list.in_file()) return ids;
        for (const ShapedValue& item : list.items_or_self()) {
            const std::string name = item.string();
            const std::size_t before = ids.size();
            for (const scenario::Client& client : judged_->clients)
                if (client.family == name) ids.push_back(client.id);
            if (ids.size() > before) continue;
            judged().check_node({.name = name}, item.place());
            ids.push_back(name);
        }
        return ids;
    }

    scenario::Expect goal(const ShapedValue& view) {
        scenario::Expect read = expect(view);
        if (!read.compare.empty())
            add(view.place(), "a goal is checked on a single run, so it cannot use \"compare\"");
        return read;
    }

    void read_solution(const ShapedValue& view, Try& attempt) {
        attempt.solution = scenario::read_faults(view["solution"], judged(), diagnostics_);
        attempt.solution_sets.clear();
        for (const scenario::NamedValue& setting : view["solution.set"].own_entries())
            attempt.solution_sets.push_back(
                fmt::format("{}={}", *setting.name, setting.value.text()));
    }

    Try attempt(const ShapedValue& view) {
        Try attempt;
        attempt.place = view.place();
        attempt.text = text(view["try"]);
        attempt.variant = view["in"].in_file() ? variant(view["in"]) : variant_;
        for (const std::string_view key : {"goal", "acts"})
            if (!view[key].in_file())
                add(view.place(), fmt::format("a try step needs \"{}\"", key));
        if (view["goal"].in_file()) attempt.goal = goal(view["goal"]);
        attempt.allowed = strings(view["acts"]["allow"]);
        attempt.on = node_ids(view["acts"]["on"]);
        for (const scenario::NamedValue& setting : view["acts"]["set"].own_entries())
            attempt.settings.push_back({*setting.name, strings(setting.value)});
        if (attempt.allowed.empty() && attempt.settings.empty())
            add(view["acts"].place(), "\"acts\" needs \"allow\" or \"set\"");
        attempt.acts_max = view["acts"]["at.most"].small_integer();
        read_solution(view, attempt);
        if (view["search"].in_file()) attempt.search = search(view["search"]);
        attempt.debrief = text(view["debrief"]);
        attempt.impossible = text(view["impossible"]);
        // The search for a way goes through acts, not through settings.
        if (view["acts"]["set"].in_file() && view["impossible"].in_file())
            add(view["impossible"].place(),
                "\"impossible\" cannot be combined with \"set\" in \"acts\", because the proof "
                "does not search settings");
        const bool solved = view["solution"].in_file() || view["solution.set"].in_file();
        // A published lab has no solution.
        if (!is_lab_ && solved == view["impossible"].in_file())
            add(view.place(),
                "a try step needs either \"solution\" or \"impossible\", but not both");
        return attempt;
    }

    const scenario::Scenario& scenario_;
    const VariantOf& variant_of_;
    Diagnostics& diagnostics_;
    bool is_lab_ = false;
    std::string variant_;                  // the lesson's
    const scenario::Scenario* told_ = {};  // of this step
    const scenario::Scenario* judged_ = {};
};

}  // namespace

Lesson read_lesson(const ShapedValue& view, const scenario::Scenario& scenario,
                   const VariantOf& variant_of, Diagnostics& diagnostics) {
    return Reader(scenario, variant_of, diagnostics).read(view);
}

}  // namespace brokerscope::sim::lesson
