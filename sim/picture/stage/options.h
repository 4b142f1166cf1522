#pragma once
// What a lesson step or the user has chosen to see on the stage.

#include "sim/judge/view/records/scores.h"
#include "sim/language/catalog.h"
#include "sim/picture/stage/tools.h"
#include "sim/scenario/scenario.h"

#include <initializer_list>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope::sim {
struct ProgramAccount;
}

namespace brokerscope::sim::stage {

struct Live;

/// In the order of `scenario::layer_words`. Those from `quorum` to `locks`, and `flow`, each take
/// the place of the logs.
enum class Layer : std::uint8_t {
    replicas,
    watermarks,
    positions,
    epochs,
    keys,
    batches,
    sequences,
    buffers,
    acks,
    effects,
    transactions,
    coordinators,
    disks,
    requests,
    polling,
    causes,
    score,
    quorum,
    calls,
    copies,
    locks,
    leaders,
    consumer_code,
    producer_code,
    flow,
};

std::optional<Layer> layer_named(std::string_view word);
Translatable title_of(Layer layer);

class Layers {
public:
    Layers() = default;
    Layers(std::initializer_list<Layer> layers) {
        for (const Layer layer : layers) set(layer, true);
    }

    bool has(Layer layer) const { return (bits_ & bit(layer)) != 0; }
    void set(Layer layer, bool is_on) { bits_ = is_on ? bits_ | bit(layer) : bits_ & ~bit(layer); }
    Layers with(Layers shown, Layers hidden) const {
        shown.bits_ = (bits_ | shown.bits_) & ~hidden.bits_;
        return shown;
    }
    friend bool operator==(Layers, Layers) = default;

private:
    static std::uint32_t bit(Layer layer) { return 1U << std::to_underlying(layer); }

    std::uint32_t bits_ = 0;
};

/// Of the run while its picture is on the screen.
enum class Pace : std::uint8_t { still, playing, skipping };

struct Options {
    /// Both change the layers that suit the run.
    Layers shown = {};
    Layers hidden = {};
    std::vector<scenario::RecordName> records = {};  ///< that stay in view among newer ones
    std::vector<scenario::RecordName> focus = {};    ///< those of them that `Look::focus` points at
    std::string zoom = {};      ///< the only topic, or the only partition, as `orders/0`
    bool has_controls = false;  ///< false for a picture that takes no clicks
    bool is_menu_open = false;
    /// Those with a button. Nothing: the usual ones.
    std::optional<std::vector<Tool>> tools = {};
    std::optional<Tool> tool = {};
    std::set<std::string, std::less<>> targets = {};  ///< the nodes that `tool` can be used on
    std::vector<scenario::RecordName> marked = {};  ///< get a ring wherever a card shows their harm
    bool zoom_hides_clients = false;                ///< of other topics
    /// A document has the scoreboard, and the path to the zoomed partition. A lesson has neither.
    std::optional<Scores> scores = {};
    /// Of the recording that is drawn. It is shown in place of the cluster.
    const ProgramAccount* program = nullptr;
    /// Of the open problem. The latest is the caption while the run plays. With any, the problem is
    /// the picture's subject, and its cards are as large as they can be.
    std::vector<std::pair<core::trace::EventId, std::string>> steps = {};
    std::uint64_t steps_run = 0;          ///< the trace hash of the run that has those steps
    std::set<std::string> subjects = {};  ///< the nodes and partitions that those steps are about
    bool offers_layers = true;
    /// Of a fault that a tool starts. Nothing: it lasts until the run comes to rest.
    std::optional<core::Duration> fault_length = {};
    bool folds_controllers = false;  ///< unless something is wrong with one
    bool is_at_rest = false;  ///< it has not played yet, so a box need not keep room for records
    Pace pace = Pace::still;
    std::shared_ptr<const Live> live = {};  ///< only in the sandbox
    bool may_swap = false;  ///< a consumer's code has a button that swaps its work and its commit

    std::string zoomed_topic() const { return zoom.substr(0, zoom.rfind('/')); }
    void set(Layer layer, bool is_on);
    /// False: the entity is none of the stage's own controls.
    bool press(std::string_view entity);
    friend bool operator==(const Options&, const Options&) = default;
};

/// What the user has chosen, on top of what a lesson's step asks for.
class Choices {
public:
    const Options& options() const { return options_; }
    /// The user's layers stay from step to step.
    void follow(const Options& step);
    /// Like `Options::press`, and also picks or cancels a tool.
    bool press(std::string_view entity);

    void put_down_tool() { options_.tool.reset(); }

private:
    Options step_;
    Options own_;
    Options options_{.has_controls = true};
};

}  // namespace brokerscope::sim::stage
