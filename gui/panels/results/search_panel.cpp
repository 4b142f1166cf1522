#include "gui/panels/results/search_panel.h"

#include "sim/platform/crew.h"

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// A search starts processes, which the system may refuse. A job must not throw.
template <class Work>
auto caught(const Work& work) -> decltype(work()) {
    try {
        return work();
    } catch (const std::exception& error) {
        return std::unexpected(std::string(error.what()));
    }
}

}  // namespace

SearchPanel::SearchPanel(Workspace& workspace, QWidget* parent) : PageView(workspace, parent) {
    setObjectName(u"searchPanel"_s);
    state_.question.workers = sim::workers_of_this_machine();
    connect(&workspace_, &Workspace::opened, this, [this] {
        state_.question.guarantee = sim::usual_guarantee(workspace_.recording().scenario());
        state_.has_chosen = false;
        forget();
    });
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double, const QString& runs) {
                if (job != job_) return;
                state_.status =
                    workspace_.speech()(msg("Minimizing the run: {} runs so far"), runs);
                refresh();
            });
}

ui::Block SearchPanel::describe() {
    const auto document = workspace_.document();
    state_.is_running = job_ != 0;
    state_.is_stale = searched_.lock() != workspace_.sharedRecording();
    state_.shows_minimized = document != nullptr && document->subject != nullptr;
    return ui::search_page(state_, workspace_.speech());
}

void SearchPanel::perform(const ui::Action& action) {
    switch (action.verb) {
        case ui::Verb::start_search: return start();
        case ui::Verb::stop_search: return stop();
        case ui::Verb::minimize: return minimize(action.number());
        case ui::Verb::leave_view: return Q_EMIT subjectWanted();
        default: state_.choose(action);
    }
}

void SearchPanel::forget() {
    search_.reset();
    state_.report.reset();
    searched_.reset();
    stop();
}

void SearchPanel::search() {
    if (searched_.lock() != workspace_.sharedRecording()) start();
}

void SearchPanel::stop() {
    workspace_.engine().cancel(std::exchange(job_, 0));
    state_.status.clear();
    refresh();
}

void SearchPanel::start() {
    if (!workspace_.isOpen()) return;
    forget();
    searched_ = workspace_.sharedRecording();
    state_.searched_branch =
        workspace_.branches().at(static_cast<std::size_t>(workspace_.currentBranch())).name;
    state_.status = workspace_.speech()(msg("Listing the protocol steps…"));
    job_ = workspace_.engine().postAside(
        [run = workspace_.sharedRecording(), document = workspace_.document(),
         question = state_.question, language = workspace_.language()](const JobControl& control) {
            return caught([&] {
                return sim::RunSearch::start(*run, document.get(), question, language,
                                             control.asker());
            });
        },
        [this](std::expected<sim::RunSearch, std::string> started) {
            job_ = 0;
            state_.status = started ? "" : started.error();
            if (!started) return refresh();
            search_ = std::make_shared<sim::RunSearch>(*std::move(started));
            advance();
        });
    refresh();
}

void SearchPanel::advance() {
    using Result = std::expected<sim::SearchReport, std::string>;
    job_ = workspace_.engine().postAside(
        [search = search_, language = workspace_.language()](const JobControl& control) {
            return caught([&]() -> Result {
                search->advance(control.asker());
                return search->report(language);
            });
        },
        [this](const Result& report) {
            job_ = 0;
            if (!report) state_.status = report.error();
            if (report) state_.report = *report;
            report && !report->is_finished ? advance() : refresh();
        });
    refresh();
}

void SearchPanel::minimize(std::uint64_t seed) {
    stop();
    state_.status = workspace_.speech()(msg("Minimizing the run…"));
    job_ = workspace_.engine().postAside(
        [search = search_, seed](const JobControl& control) {
            return caught([&] {
                return search->minimized(seed,
                                         [&, told = std::uint64_t{0}](std::uint64_t runs) mutable {
                                             if (std::exchange(told, runs) != runs)
                                                 control.report(-1, QString::number(runs));
                                             return control.goOn();
                                         });
            });
        },
        [this](const std::expected<std::string, std::string>& text) {
            job_ = 0;
            state_.status = text ? "" : text.error();
            refresh();
            if (text) Q_EMIT minimized(*text);
        });
    refresh();
}

}  // namespace brokerscope::gui
