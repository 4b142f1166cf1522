#include "sim/lessons/play/search_index.h"

#include "sim/lessons/model/written_text.h"
#include "sim/lessons/play/search_tokens.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

using Terms = std::set<std::string>;

/// What a term is worth in each part of a lesson.
namespace weight {
constexpr int title = 30;
constexpr int search_term = 24;
constexpr int question = 16;
constexpr int takeaway = 12;  // and its glossary terms, settings and error messages
constexpr int summary = 7;    // and its module
constexpr int step = 4;
}  // namespace weight

constexpr int optional_percent = 90;
constexpr int shown_fraction = 6;  // a lesson needs a sixth of the best score
constexpr int vocabulary_likelihood = 1000;
constexpr std::size_t phrase_tokens_max = 8;
constexpr std::size_t completed_least = 2;  // letters
constexpr std::size_t corrected_least = 5;

std::vector<std::string> stems_of(std::string_view text) {
    std::vector<std::string> stems = tokens_of(text);
    for (std::string& stem : stems) stem = stem_of(std::move(stem));
    return stems;
}

/// The longest phrase of the vocabulary that starts at `at`: its number of stems, and its term.
std::pair<std::size_t, std::string> phrase_at(const SearchIndex& index,
                                              const std::vector<std::string>& stems,
                                              std::size_t at) {
    std::pair<std::size_t, std::string> longest;
    std::string key;
    for (std::size_t count = 1; count <= phrase_tokens_max && at + count <= stems.size(); ++count) {
        if (count > 1) key += ' ';
        key += stems[at + count - 1];
        const auto next = index.vocabulary.lower_bound(key);
        if (next == index.vocabulary.end() || !next->first.starts_with(key)) break;
        if (next->first == key) longest = {count, next->second};
    }
    return longest;
}

Terms terms_in(const SearchIndex& index, const std::vector<std::string>& stems) {
    Terms terms;
    std::vector<std::string_view> run;  // of ideographs that the vocabulary does not have
    const auto end_run = [&] {
        if (run.size() == 1) terms.emplace(run.front());
        for (std::size_t i = 1; i < run.size(); ++i)
            terms.insert(std::string(run[i - 1]).append(run[i]));
        run.clear();
    };
    for (std::size_t at = 0; at < stems.size();) {
        const auto [count, term] = phrase_at(index, stems, at);
        if (count == 0 && is_ideograph(stems[at])) {
            run.emplace_back(stems[at++]);
            continue;
        }
        end_run();
        if (count == 0 || !term.empty()) terms.insert(count == 0 ? stems[at] : term);
        at += std::max<std::size_t>(count, 1);
    }
    end_run();
    return terms;
}

/// The known stem that a typed word most likely means. The last word may be unfinished.
std::string meant_by(const SearchIndex& index, const std::string& word, bool is_last) {
    std::string stem = stem_of(word);
    if (is_ideograph(word) || index.stems.contains(stem)) return stem;
    const bool completes = is_last && word.size() >= completed_least;
    const bool corrects = stem.size() >= corrected_least;
    const std::pair<const std::string, int>* best = nullptr;
    for (auto at = index.stems.lower_bound(word.substr(0, 1));
         at != index.stems.end() && at->first.front() == word.front(); ++at) {
        const std::string& known = at->first;
        const bool lacks_ending = known.size() >= corrected_least && word.starts_with(known) &&
                                  word.size() <= known.size() + 3;
        const bool fits = (completes && known.starts_with(word)) || lacks_ending ||
                          (corrects && is_one_typo_apart(stem, known));
        if (fits && (best == nullptr || at->second > best->second)) best = &*at;
    }
    if (best != nullptr) stem = best->first;
    return stem;
}

int score_of(const SearchIndex& index, const SearchIndex::Entry& entry, const Terms& asked) {
    int score = 0;
    for (const std::string& term : asked)
        if (const auto at = entry.weights.find(term); at != entry.weights.end())
            score += at->second * index.rarity.at(term);
    // A term earns the bonus once, however many phrases have it.
    std::map<std::string, int> bonus;
    for (const SearchIndex::Phrase& phrase : entry.phrases)
        if (std::ranges::includes(asked, phrase.terms))
            for (const std::string& term : phrase.terms)
                bonus[term] = std::max(bonus[term], phrase.weight);
    for (const auto& [term, worth] : bonus) score += worth * index.rarity.at(term);
    return score * entry.percent;
}

/// 10 ln(x), rounded up. Without libm, whose results differ between machines.
int ten_logs_of(double x) {
    constexpr double tenth_root_of_e = 1.10517;
    int steps = 0;
    while (x > 1) {
        x /= tenth_root_of_e;
        ++steps;
    }
    return steps;
}

class Indexer {
public:
    Indexer(const Library& library, const SearchWords& words) : library_(library), words_(words) {
        for (const std::string& phrase : words.ignore) learn(phrase, "");
        for (const std::vector<std::string>& group : words.synonyms)
            for (const std::string& phrase : group) learn(phrase, "#" + group.front());
    }

    SearchIndex index() {
        std::set<std::string> seen;
        for (const Module& module : library_.course.modules)
            for (const auto* ids : {&module.lessons, &module.further})
                for (const std::string& id : *ids)
                    if (const Lesson* lesson = library_.find(id);
                        lesson != nullptr && seen.insert(id).second)
                        add(*lesson, module, ids == &module.further);
        rate_terms();
        return std::move(index_);
    }

private:
    void learn(std::string_view phrase, std::string term) {
        std::string key;
        for (const std::string& stem : noted_stems(phrase, vocabulary_likelihood))
            key.append(key.empty() ? "" : " ").append(stem);
        index_.vocabulary[key] = std::move(term);
    }

    std::vector<std::string> noted_stems(std::string_view text, int likelihood) {
        std::vector<std::string> stems = stems_of(text);
        for (const std::string& stem : stems)
            if (!is_ideograph(stem)) index_.stems[stem] += likelihood;
        return stems;
    }

    Terms add_text(std::string_view text, int worth) {
        Terms terms = terms_in(index_, noted_stems(text, worth));
        for (const std::string& term : terms) fields_[term].insert(worth);
        return terms;
    }

    void add_phrase(SearchIndex::Entry& entry, std::string_view text, int worth, int bonus) {
        const Terms terms = add_text(text, worth);
        entry.phrases.push_back({{terms.begin(), terms.end()}, bonus});
    }

    void add_texts(const Lesson& lesson, const Module& module, std::string_view language) {
        add_text(lesson.question.in(language), weight::question);
        add_text(text_of(lesson.takeaway.in(language)), weight::takeaway);
        for (const std::string& id : lesson.terms)
            if (const Term* term = library_.glossary.find(id))
                add_text(term->short_name(language), weight::takeaway);
        add_text(lesson.summary.in(language), weight::summary);
        add_text(module.title.in(language), weight::summary);
        add_text(module.question.in(language), weight::summary);
        add_text(text_of(lesson.practice.signs.in(language)), weight::step);
        for (const Step& step : lesson.steps)
            if (const Question* question = step.question())
                add_text(text_of(question->text.in(language)), weight::step);
    }

    void add(const Lesson& lesson, const Module& module, bool is_optional) {
        SearchIndex::Entry entry{.lesson = lesson.id};
        if (is_optional) entry.percent = optional_percent;
        add_phrase(entry, lesson.id, weight::step, weight::summary);
        for (const std::string_view language : course_languages) {
            add_phrase(entry, lesson.title.in(language), weight::title, weight::title);
            add_texts(lesson, module, language);
        }
        if (const auto at = words_.lessons.find(lesson.id); at != words_.lessons.end())
            for (const std::string& phrase : at->second)
                add_phrase(entry, phrase, weight::search_term, 2 * weight::search_term);
        for (const auto* names : {&lesson.practice.settings, &lesson.practice.says})
            for (const std::string& name : *names)
                add_phrase(entry, name, weight::summary, weight::takeaway);
        // The best field counts in full, and the others add a little.
        for (const auto& [term, worths] : std::exchange(fields_, {})) {
            int sum = 0;
            for (const int worth : worths) sum += worth;
            entry.weights[term] = *worths.rbegin() + (sum - *worths.rbegin()) / 5;
        }
        index_.entries.push_back(std::move(entry));
    }

    /// Inverse document frequency. A passing mention counts as a fraction of a lesson, and a word
    /// that the vocabulary lacks is less likely to be the topic of a question.
    void rate_terms() {
        std::map<std::string, double> lessons_with;
        for (const SearchIndex::Entry& entry : index_.entries)
            for (const auto& [term, worth] : entry.weights)
                lessons_with[term] += static_cast<double>(worth) / weight::title;
        const auto all = static_cast<double>(index_.entries.size());
        for (const auto& [term, count] : lessons_with) {
            const int rarity = ten_logs_of(1 + all / (count + 2));
            index_.rarity[term] = term.starts_with('#') ? rarity : (rarity * 6 + 9) / 10;
        }
        for (const std::string& word : words_.broad)
            for (const std::string& term : terms_in(index_, stems_of(word)))
                if (const auto at = index_.rarity.find(term); at != index_.rarity.end())
                    at->second = (at->second + 1) / 2;
    }

    const Library& library_;
    const SearchWords& words_;
    SearchIndex index_;
    std::map<std::string, std::set<int>> fields_;  // of the lesson being added, by term
};

}  // namespace

std::vector<std::string> SearchIndex::find(std::string_view asked) const {
    std::vector<std::string> typed = tokens_of(asked);
    if (typed.empty()) return {};
    for (std::string& word : typed) word = meant_by(*this, word, &word == &typed.back());
    const Terms terms = terms_in(*this, typed);
    std::vector<std::pair<int, const Entry*>> scored;
    for (const Entry& entry : entries)
        if (const int score = terms.empty() ? 1 : score_of(*this, entry, terms); score > 0)
            scored.emplace_back(score, &entry);
    std::ranges::stable_sort(scored, std::ranges::greater(), &std::pair<int, const Entry*>::first);
    std::vector<std::string> ids;
    for (const auto& [score, entry] : scored)
        if (score >= scored.front().first / shown_fraction) ids.push_back(entry->lesson);
    return ids;
}

SearchIndex index_of(const Library& library, const SearchWords& words) {
    return Indexer(library, words).index();
}

}  // namespace brokerscope::sim::lesson
