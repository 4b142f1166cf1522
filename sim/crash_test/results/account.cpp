#include "sim/crash_test/results/account.h"

#include "core/base/printable.h"
#include "sim/crash_test/report/diagnosis.h"
#include "sim/crash_test/report/wording.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <map>

namespace brokerscope::sim::crash_test {

namespace {

/// On each side of the harmed record. No screen has room for more.
constexpr std::size_t neighbors = 12;

void keep_neighbors(ProgramAccount& account) {
    std::vector<ProgramAccount::Record>& records = account.records;
    records.resize(std::min(records.size(), account.harmed + neighbors + 1));
    const std::size_t before = account.harmed - std::min(account.harmed, neighbors);
    records.erase(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(before));
    account.harmed -= before;
    for (ProgramAccount::Record& one : records) one.name = shortened(one.name);
}

/// Each input record counts once, by how its items differ from those without faults.
bool account_by_input(TrialResult& trial, const ReferenceResult& expected,
                      const Difference& difference, const Items& found) {
    const std::vector<InputRecord>& inputs = trial.outcome.inputs;
    const std::string& field = expected.input_field;
    const auto count = [&](const Items& items) {
        std::vector<std::int64_t> counts(inputs.size());
        for (const auto place : inputs_of(items, inputs, field))
            if (place) ++counts[*place];
        return counts;
    };
    const auto missing = count(difference.missing);
    const auto usual = count(expected.items);
    const auto copies = count(found);
    std::vector<std::int64_t> lost(inputs.size());
    for (const std::size_t place :
         lost_among(inputs_of(difference.missing, inputs, field), inputs, field, trial))
        ++lost[place];
    const auto is_some = [](std::int64_t number) { return number > 0; };
    const auto harms = difference.missing.empty()           ? count(difference.duplicated)
                       : std::ranges::any_of(lost, is_some) ? lost
                                                            : missing;
    const auto harmed =
        static_cast<std::size_t>(std::ranges::find_if(harms, is_some) - harms.begin());
    if (harmed == inputs.size()) return false;

    const InputRecord& input = inputs[harmed];
    ProgramAccount& account = trial.account;
    account.partition = core::printable(fmt::format("{}/{}", input.topic, input.record.partition));
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const bool is_repeated = copies[i] > usual[i];
        ++(missing[i] > 0 ? (lost[i] > 0 ? account.lost : account.waiting)
           : is_repeated  ? account.repeated
                          : account.once);
        if (inputs[i].topic != input.topic || inputs[i].record.partition != input.record.partition)
            continue;
        if (i == harmed) account.harmed = account.records.size();
        account.records.push_back({item_of(inputs[i].record, field), inputs[i].offset,
                                   missing[i] > 0 ? 0 : copies[i] - usual[i] + 1});
    }
    RecordHistory& record = trial.record.emplace(
        RecordHistory{item_of(input.record, field), input, missing[harmed] > 0});
    follow(record, trial.outcome.history);
    if (const Happening* commit = record.next(Happening::Kind::commit))
        record.was_overtaken = std::ranges::any_of(account.records, [&](const auto& one) {
            return one.offset > input.offset && one.offset < commit->to && one.copies > 0;
        });
    return true;
}

void account_by_item(TrialResult& trial, const ReferenceResult& expected,
                     const Difference& difference, const Items& found) {
    // A value that has changed, such as a sum, is no record.
    const bool is_lost = difference.missing.size() > difference.unexpected.size();
    const Items& harmed = is_lost ? difference.missing : difference.duplicated;
    std::map<std::string, std::int64_t> surplus;
    for (const std::string& item : found) ++surplus[item];
    for (const std::string& item : expected.items) --surplus[item];
    ProgramAccount& account = trial.account;
    for (const std::string& item : expected.items) {
        std::int64_t& more = surplus[item];
        ++(more < 0   ? (trial.is_stall() ? account.waiting : account.lost)
           : more > 0 ? account.repeated
                      : account.once);
        if (!harmed.empty() && item == harmed.front() && more != 0)
            account.harmed = account.records.size();
        account.records.push_back({item, -1, std::max<std::int64_t>(more + 1, 0)});
        more = more < 0 ? more + 1 : 0;
    }
    if (harmed.empty()) return;
    follow(trial.record.emplace(RecordHistory{.name = harmed.front(), .is_lost = is_lost}),
           trial.outcome.history);
}

ProgramAccount::Step step_of(const Happening& one, const std::string& name, const Speech& say) {
    using Kind = Happening::Kind;
    using Shown = ProgramAccount::Step::Kind;
    const auto step = [&](Shown kind, std::string_view text) {
        return ProgramAccount::Step{kind, core::Instant{one.time_ns},
                                    one.kind == Kind::commit ? one.to : -1, std::string(text)};
    };
    const std::array fates{std::string(), say(", which fails"), say(", and gets no response"),
                           say(", but it never arrives")};
    switch (one.kind) {
        case Kind::start: return step(Shown::start, "");
        case Kind::end: return step(Shown::end, say("The program {}", one.text));
        case Kind::fault: return step(Shown::fault, say("Fault: {}", one.text));
        case Kind::join: return step(Shown::other, say("It rejoins its group"));
        case Kind::position: return step(Shown::other, say("It starts at offset {}", one.from));
        case Kind::fetch:
            return step(Shown::fetch, say("It fetches offsets {} to {}", one.from, one.to - 1));
        case Kind::send:
            return step(Shown::other, say("It sends {} to {}{}", name, one.text,
                                          fates[std::to_underlying(one.fate)]));
        case Kind::offsets_in_transaction:
            return step(Shown::other, say("It adds its offsets to a transaction"));
        case Kind::commit: return step(Shown::commit, say("It commits offset {}", one.to));
        case Kind::deduplicated:
            return step(Shown::other, say("The broker drops a batch as a duplicate"));
    }
    UNREACHABLE("a happening without words");
}

std::string headline_of(const TrialResult& trial, const Speech& say) {
    if (!trial.record || (trial.is_stall() && !trial.is_stall_with_loss()))
        return say("The trial failed: {}.", describe_harm(trial, say).front());
    const std::string name = shortened(trial.record->name);
    return trial.record->is_lost ? say("{} was never stored.", name)
                                 : say("{} was stored more than once.", name);
}

}  // namespace

std::vector<std::size_t> lost_among(const std::vector<std::optional<std::size_t>>& missing,
                                    std::span<const InputRecord> inputs, const std::string& field,
                                    const TrialResult& trial) {
    // Following a record takes a pass over the whole history.
    constexpr int followed_max = 100;
    int followed = 0;
    const auto is_lost = [&](const InputRecord& input) {
        if (!trial.is_stall()) return true;
        if (!input.is_committed || trial.is_unfinished()) return false;
        if (!trial.has_stages) return true;
        if (++followed > followed_max) return false;
        RecordHistory record{item_of(input.record, field), input};
        follow(record, trial.outcome.history);
        // Only a record that has not reached the next stage is known to be gone.
        return record.last(Happening::Kind::send) != nullptr &&
               std::ranges::none_of(record.steps, [](const Happening& one) {
                   return one.kind == Happening::Kind::send && one.has_arrived();
               });
    };
    std::vector<std::size_t> lost;
    for (const auto place : missing)
        if (place && is_lost(inputs[*place])) lost.push_back(*place);
    return lost;
}

void account_for(TrialResult& trial, const ReferenceResult& expected, const Difference& difference,
                 const Items& found) {
    trial.account.result = core::printable(expected.check.argument());
    if (expected.input_field.empty() || !account_by_input(trial, expected, difference, found))
        account_by_item(trial, expected, difference, found);
    keep_neighbors(trial.account);
}

std::vector<ProgramAccount::Step> story_of(const TrialResult& trial, const Spec& spec) {
    std::vector<ProgramAccount::Step> steps;
    if (trial.record)
        for (const Happening& one : trial.record->steps)
            steps.push_back(step_of(one, shortened(trial.record->name), Speech(spec.language)));
    return steps;
}

ProgramAccount account_of(const TrialResult& trial, const Spec& spec) {
    using Kind = Happening::Kind;
    const Speech say(spec.language);
    const Diagnosis diagnosis = diagnose(trial, spec);
    ProgramAccount account = trial.account;
    account.program = program_title(spec);
    account.headline = headline_of(trial, say);
    account.cause = diagnosis.why;
    account.fix = diagnosis.fix;
    account.steps = story_of(trial, spec);
    const bool has_story = !account.steps.empty();
    for (const Happening& one : trial.outcome.history) {
        const bool is_drawn =
            one.kind == Kind::start || one.kind == Kind::end ||
            (one.kind == Kind::commit &&
             core::printable(core::to_string(one.partition)) == account.partition);
        const bool is_told = !has_story && (one.kind == Kind::fault || one.kind == Kind::end);
        if (!is_drawn && !is_told) continue;
        account.steps.push_back(step_of(one, "", say));
        if (!is_told) account.steps.back().text.clear();
    }
    std::ranges::stable_sort(account.steps, {}, &ProgramAccount::Step::time);
    for (std::string* text :
         {&account.program, &account.result, &account.headline, &account.cause, &account.fix})
        *text = spec.secrets.hide(*text);
    for (ProgramAccount::Step& step : account.steps) step.text = spec.secrets.hide(step.text);
    for (ProgramAccount::Record& record : account.records)
        record.name = spec.secrets.hide(record.name);
    return account;
}

std::expected<void, std::string> add_account(const std::string& folder, const TrialResult& trial,
                                             const Spec& spec) {
    const std::string path = folder + "/" + recording_file;
    // Not `load_trace`, which protects the file as one of the user's inputs.
    std::ifstream file(path, std::ios::binary);
    if (!file) return {};
    const std::string bytes(std::istreambuf_iterator<char>(file), {});
    file.close();
    auto trace = read_trace(core::as_bytes(bytes));
    if (!trace) return std::unexpected(path + ": " + trace.error());
    add_program_account(account_of(trial, spec), trace->header);
    return save_trace(path, trace->header, *trace->store, trace->inputs);
}

}  // namespace brokerscope::sim::crash_test
