#include "gui/home/card_pictures.h"

#include "gui/canvas/painter.h"
#include "gui/widgets/style.h"
#include "sim/picture/stage/headline.h"
#include "sim/picture/stage/stage.h"
#include "sim/scenario/load.h"
#include "sim/screen/playback/marks.h"
#include "sim/session/library.h"

#include <QPainter>

namespace brokerscope::gui {

namespace {

constexpr sim::scene::Size picture_size{860, 400};

sim::scene::DrawList pictureOfScenario(const std::string& id, const sim::scene::Look& look,
                                       const JobControl& control) {
    const auto path = sim::find_scenario(id);
    if (!path) return {};
    auto story = scenario::load_file(*path);
    const RecordingPtr run =
        story ? sim::Recording::make(*std::move(story), {}, control.asker()) : nullptr;
    if (run == nullptr) return {};
    sim::Playhead playhead(run);
    const auto harm = std::ranges::find_if(run->harms(), &sim::Harm::is_on_a_card);
    if (harm != run->harms().end()) {
        playhead.seek(harm->since);
    } else {
        playhead.to_end();
        playhead.step_to([](const trace::Event& event) { return sim::is_activity(event); }, false);
    }
    return sim::stage::draw(playhead.moment(), look, {.hidden = {sim::stage::Layer::score}});
}

class CardPicture final : public QWidget {
public:
    CardPicture(CardPictures& pictures, std::string scenario)
        : pictures_(&pictures), scenario_(std::move(scenario)) {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        setFixedHeight(19 * grid);
    }

private:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.fillRect(rect(), palette().color(QPalette::Window));
        const sim::scene::DrawList* list = pictures_ ? pictures_->ask(scenario_, this) : nullptr;
        if (list == nullptr || list->items.empty()) return;
        const double top = sim::stage::headline_height({}, picture_size.width) - grid;
        const double scale =
            std::min(width() / picture_size.width, height() / (picture_size.height - top));
        painter.translate((width() - picture_size.width * scale) / 2, -top * scale);
        painter.scale(scale, scale);
        paint(painter, *list);
    }

    QPointer<CardPictures> pictures_;
    std::string scenario_;
};

}  // namespace

CardPictures::~CardPictures() { workspace_.engine().cancel(job_); }

QWidget* CardPictures::widgetFor(const std::string& scenario) {
    return new CardPicture(*this, scenario);
}

const sim::scene::DrawList* CardPictures::ask(const std::string& scenario, QWidget* widget) {
    if (const auto found = made_.find(scenario); found != made_.end()) return &found->second;
    wanted_.emplace_back(scenario, widget);
    if (job_ == 0) makeNext();
    return nullptr;
}

void CardPictures::makeNext() {
    std::erase_if(wanted_, [this](const auto& one) {
        const auto& [scenario, widget] = one;
        if (widget && made_.contains(scenario)) widget->update();
        return !widget || made_.contains(scenario) || widget->visibleRegion().isEmpty();
    });
    if (wanted_.empty()) return;
    const std::string id = wanted_.front().first;
    job_ = workspace_.engine().postAside(
        [id, theme = &workspace_.theme(),
         language = workspace_.language()](const JobControl& control) {
            return pictureOfScenario(id, {*theme, language, picture_size}, control);
        },
        [this, id](sim::scene::DrawList list) {
            job_ = 0;
            made_[id] = std::move(list);
            makeNext();
        });
}

}  // namespace brokerscope::gui
