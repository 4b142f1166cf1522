#include "sim/session/recording.h"

#include "sim/judge/view/records/batch_records.h"
#include "sim/judge/view/records/program_account.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/session/action_time.h"
#include "sim/session/journal.h"
#include "sim/session/open_run.h"
#include "sim/session/portable_actions.h"
#include "sim/session/replay.h"
#include "sim/session/served_run.h"
#include "sim/session/session.h"
#include "sim/session/stored_run.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <variant>

namespace brokerscope::sim {

namespace {

/// Does the scenario know as many instances as the action wants?
bool has_instances_for(const scenario::Scenario& story, const scenario::Action& action) {
    const auto* scale = std::get_if<scenario::Scale>(&action.what);
    return scale == nullptr || std::ranges::count(story.clients, scale->client,
                                                  &scenario::Client::family) >= scale->instances;
}

}  // namespace

std::shared_ptr<const Recording> Recording::of(StoredRun stored) {
    return std::shared_ptr<const Recording>(new Recording(std::move(stored)));
}

std::shared_ptr<const Recording> Recording::make(scenario::Scenario scenario,
                                                 std::vector<scenario::Fault> edits,
                                                 const std::function<bool()>& go_on) {
    return finish(std::make_unique<Session>(std::move(scenario), std::move(edits)), go_on);
}

std::shared_ptr<const Recording> Recording::act(const Recording& base, core::Instant moment,
                                                scenario::Action action, scenario::End end,
                                                const std::function<bool()>& go_on) {
    moment = before_arrival(base, moment, action);
    std::vector<scenario::Fault> kept;
    for (const scenario::Fault& edit : base.edits())
        if (std::get<scenario::AtInstant>(edit.trigger).at <= moment) kept.push_back(edit);
    auto session = std::make_unique<Session>(base.scenario(), std::move(kept));
    session->run_until(moment);
    std::string notice;
    if (base.file() != nullptr)
        if (const auto other = deviation(*base.file(), session->reader(), moment))
            notice = sentence(base.file()->header, *other);
    const bool is_known = has_instances_for(base.scenario(), action);
    session->edit(std::move(action), std::move(end));
    if (!is_known) {
        // Who reads the act in a file knows of the new ones from the start, and lets them wait.
        auto grown = scenario::load(session->save(), "the same run",
                                    {.variant = {}, .sets = {}, .seed = base.scenario().seed});
        if (grown) {
            grown->variant = base.scenario().variant;
            grown->variants = base.scenario().variants;
            session = std::make_unique<Session>(std::move(*grown));
        }
    }
    return finish(std::move(session), go_on, std::move(notice));
}

std::shared_ptr<const Recording> Recording::finish(std::unique_ptr<Session> session,
                                                   const std::function<bool()>& go_on,
                                                   std::string notice) {
    session->run().finish(go_on);
    if (!session->run().has_ended()) return nullptr;
    const std::shared_ptr<Recording> made(new Recording(std::move(session)));
    made->notice_ = std::move(notice);
    return made;
}

Recording::Recording(std::unique_ptr<Session> ended)
    : session_(std::move(ended)),
      complaint_(session_->complaint()),
      store_(&session_->run().recorder().store()),
      report_(session_->run().report(records_)) {
    session_->run().recorder().finish();
    read();
}

Recording::Recording(StoredRun stored)
    : stored_(std::make_unique<StoredRun>(std::move(stored))),
      store_(stored_->trace.store.get()),
      report_(judge(*stored_, &records_)) {
    if (const auto& damage = stored_->trace.damage)
        notice_ = fmt::format(
            "the trace is damaged at byte {} ({}). Only the events before that point are shown, so "
            "the verdict is not reliable.",
            damage->offset, damage->reason);
    else
        notice_ = unfinished_notice(stored_->trace.header);
    if (auto account = read_program_account(stored_->trace.header)) {
        // The scenario describes only the cluster that the program was tested on.
        stored_->scenario.title = {{{"", "crash-test: " + account->program}}};
        program_ = std::make_unique<ProgramAccount>(*std::move(account));
    }
    read();
}

std::shared_ptr<Recording> Recording::begin(scenario::Scenario scenario) {
    const std::shared_ptr<Recording> made(
        new Recording(std::make_unique<OpenRun>(std::move(scenario))));
    made->open_->run_until(core::Instant{});
    return made;
}

Recording::Recording(std::unique_ptr<OpenRun> open)
    : open_(std::move(open)), store_(&open_->store()) {
    read();
}

void Recording::count() {
    AccountSoFar so_far = open_->account();
    records_ = std::move(so_far.records);
    report_.account = std::move(so_far.entries);
}

core::Instant Recording::end() const { return open_ ? open_->run().now() : end_; }

std::optional<RecordId> Recording::record_in(trace::Partition partition, const LogBatch& batch,
                                             core::Offset offset) const {
    if (!open_) return sim::record_in(*index_, partition, batch, offset);
    if (batch.control) return std::nullopt;
    return open_->records().record_at(partition, batch.base, batch.content,
                                      static_cast<std::int32_t>(offset - batch.base));
}

void Recording::read() {
    TraceReader reader(*store_);
    index_ = std::make_unique<TraceIndex>(reader);
    graph_ = std::make_unique<CausalGraph>(*index_);
    flights_ = Flights(reader);
    if (reader.size() == 0) return;
    end_ = reader.at(reader.size() - 1).time;
    records_.date_harms(reader.at(reader.size() - 1).id, [&](trace::EventId event) {
        return reader.at(reader.lower_bound(event)).time;
    });
}

Recording::~Recording() = default;

const scenario::Scenario& Recording::scenario() const {
    if (open_) return open_->run().scenario();
    return session_ ? session_->scenario() : stored_->scenario;
}

const std::vector<scenario::Fault>& Recording::edits() const {
    static const std::vector<scenario::Fault> none;  // a trace file holds them among its faults
    if (open_) return open_->added_faults();
    return session_ ? session_->edits() : none;
}

std::vector<scenario::Fault> Recording::portable_edits() const {
    return portable(edits(), scenario(), TraceReader(store()));
}

const LoadedTrace* Recording::file() const { return stored_ ? &stored_->trace : nullptr; }

std::string Recording::save(const scenario::Text& title) const {
    scenario::Scenario saved = scenario();
    std::ranges::move(portable_edits(), std::back_inserter(saved.faults));
    if (!title.by_language.empty()) saved.title = title;
    return scenario::to_yaml(saved);
}

std::expected<void, std::string> Recording::save_served(const std::string& path) const {
    ASSERT(was_served());
    if (stored_) return save_trace(path, stored_->trace.header, store(), stored_->trace.inputs);
    TraceHeader header = this_product();
    header.scenario = scenario::to_yaml(before_anybody_came(scenario()));
    header.seed = scenario().seed;
    return save_recording(path, std::move(header), session_->run());
}

}  // namespace brokerscope::sim
