#include "sim/lessons/play/subject.h"

#include <algorithm>

namespace brokerscope::sim::lesson {

namespace {

/// Whatever lies on a node or is it: `broker-2` of `record:orders/0@broker-2#3`.
std::string_view node_of(std::string_view entity) {
    const std::size_t at = entity.find('@');
    if (at == std::string_view::npos)
        return entity.starts_with("node:") ? entity.substr(5) : std::string_view();
    return entity.substr(at + 1, entity.find('#', at) - at - 1);
}

bool names_any(const Text& text, const std::vector<std::string>& nodes) {
    std::string words;
    for (const Piece& piece : text.in("en")) words += piece.text;
    return std::ranges::any_of(nodes,
                               [&](const std::string& node) { return words.contains(node); });
}

/// Would a frame round these things tell the right answer from the others?
bool tells_the_answer(const Question& question, const PreparedStep& prepared,
                      const std::vector<std::string>& framed) {
    std::vector<std::string> nodes;
    for (const std::string& one : framed)
        if (one.starts_with("node:")) nodes.emplace_back(node_of(one));
    if (question.kind == QuestionKind::point)
        return std::ranges::any_of(prepared.points, [&](const std::string& right) {
            // A partition's frame is drawn around its leader.
            const auto is_partition = [](const auto& id) { return id.starts_with("partition:"); };
            return std::ranges::contains(framed, right) ||
                   std::ranges::contains(nodes, node_of(right)) ||
                   (right.starts_with("node:") && std::ranges::any_of(framed, is_partition));
        });
    bool of_right = false;
    bool of_wrong = false;
    for (std::size_t i = 0; i < question.answers.size(); ++i)
        (prepared.right[i] ? of_right : of_wrong) |= names_any(question.answers[i].text, nodes);
    return of_right && !of_wrong;
}

}  // namespace

Subject subject_of(const PreparedLesson& prepared, std::size_t step, bool asking,
                   const Cursor& cursor) {
    const Step& what = prepared.lesson.steps[step];
    Subject subject{.pointed_at = entities_of(what.focus, cursor.recording, cursor.view)};
    const Question* question = what.question();
    if (asking && question != nullptr &&
        tells_the_answer(*question, prepared.steps[step], subject.pointed_at))
        std::swap(subject.pointed_at, subject.kept);
    if (const auto* attempt = std::get_if<Try>(&what.what);
        attempt != nullptr && what.focus.empty())
        for (const std::string& target : attempt->on)
            subject.pointed_at.push_back("node:" + target);
    if (what.focus.empty())
        for (const std::string& node : prepared.lesson.nodes)
            subject.kept.push_back("node:" + node);
    return subject;
}

}  // namespace brokerscope::sim::lesson
