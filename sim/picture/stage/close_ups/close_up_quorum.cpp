// The controller quorum: a row for each voter. See close_ups.h.

#include "sim/picture/stage/close_ups/close_ups.h"
#include "sim/picture/stage/routes.h"

#include <charconv>
#include <cmath>
#include <numbers>

namespace brokerscope::sim::stage {
namespace {

/// A follower that has not heard from its leader for this long starts an election.
core::Duration fetch_timeout(const scenario::Cluster& cluster) {
    const scenario::Settings& config =
        cluster.controller_config ? *cluster.controller_config : cluster.config;
    std::int64_t milliseconds = 2000;
    if (const auto own = config.find("controller.quorum.fetch.timeout.ms"); own != config.end())
        std::from_chars(own->second.data(), own->second.data() + own->second.size(), milliseconds);
    return core::milliseconds(milliseconds);
}

class QuorumPicture {
    using VoterState = trace::VoterState;
    using MetadataLog = std::map<core::Offset, History::MetadataBatch>;

public:
    QuorumPicture(Pad& pad, Rect area)
        : pad_(pad), source_(pad.source), area_(area), is_wide_(area.width >= 1000) {
        const double lane = is_wide_ ? 130 : 26;
        const double pitch = std::min(
            (area.height - heading + 8) / static_cast<double>(source_.cast.controllers.size()),
            140.0);
        for (double y = area.y + heading; const std::string& node : source_.cast.controllers) {
            rows_[node] = {area.x + lane, y, area.width - lane, pitch - 8};
            y += pitch;
            for (const auto& entry : source_.history.metadata.of(source_.name(node), source_.now()))
                add(logs_[node], entry.value);
            for (const auto& [base, batch] : logs_[node]) bases_.insert(base);
        }
        name_x_ = area.x + lane + (is_wide_ ? 120 : 84);
        epoch_x_ = name_x_ + (is_wide_ ? 170 : 112);
        votes_x_ = epoch_x_ + (is_wide_ ? 90 : 48);
        log_x_ = votes_x_ + (is_wide_ ? 190 : 126);
        while (!bases_.empty() &&
               static_cast<double>(bases_.size()) * card_pitch > area.right() - log_x_ - 6)
            bases_.erase(bases_.begin());
    }

    void draw() {
        const auto head = [&](double from, double to, const std::string& text, Align align) {
            pad_.write({from, area_.y, to - from, heading - 4}, {text}, pad_.quiet(14, align));
        };
        head(rows_.begin()->second.x + 8, epoch_x_, pad_.say("Time without the leader"),
             Align::left);
        head(epoch_x_, votes_x_, "Epoch", Align::centre);
        head(votes_x_, log_x_, pad_.say("Votes collected"), Align::centre);
        head(log_x_, area_.right(), pad_.say("Metadata log, by offset"), Align::left);
        for (const auto& [node, rect] : rows_) draw_voter(node, rect);
        const Router router = [this](const std::string& from, const std::string& to,
                                     const Cargo*) -> Path {
            if (!rows_.contains(from) || !rows_.contains(to) || from == to) return {};
            const Point a{rows_.at(from).x, rows_.at(from).centre().y};
            const Point b{a.x, rows_.at(to).centre().y};
            const double x =
                a.x - (a.x - area_.x) * (0.3 + 0.5 * std::abs(b.y - a.y) / area_.height);
            return {a, {x, a.y}, {x, b.y}, b};
        };
        draw_links(pad_, router);
        draw_parcels(pad_, router, area_, true);
    }

private:
    static constexpr double heading = 24;
    static constexpr double card_pitch = 62;

    /// A batch of a later epoch replaces what a former leader could not commit.
    static void add(MetadataLog& log, const History::MetadataBatch& batch) {
        while (!log.empty() && !log.rbegin()->second.is_committed &&
               log.rbegin()->second.epoch < batch.epoch)
            log.erase(log.rbegin()->first);
        log[batch.base] = batch;
    }

    std::string role_of(const NodeView& node) const {
        switch (node.voter.value_or(VoterState::unattached)) {
            case VoterState::leader:
                return &node == source_.view.active_controller() ? pad_.say("Active")
                                                                 : pad_.say("Deposed");
            case VoterState::follower: return "Follower";
            case VoterState::candidate: return pad_.say("Candidate");
            case VoterState::prospective: return pad_.say("Pre-vote");
            case VoterState::resigned: return pad_.say("Resigned");
            case VoterState::unattached: break;
        }
        return vote_of(node.name, node.quorum_epoch) != core::no_broker ? pad_.say("Voted")
                                                                        : pad_.say("No leader");
    }

    core::BrokerId vote_of(trace::Name voter, core::LeaderEpoch epoch) const {
        for (const auto& entry : source_.history.votes.of(voter, source_.now()))
            if (entry.value.epoch == epoch) return entry.value.candidate;
        return core::no_broker;
    }

    void draw_voter(const std::string& name, Rect rect) {
        const NodeView* node = source_.node(name);
        const std::string wrong = source_.condition(name);
        const double middle = rect.centre().y;
        const auto moving = pad_.frame(rect, sprite_id("node", name));
        pad_.node_card(rect, name);
        pad_.node_title({name_x_, middle - 24, epoch_x_ - name_x_, 20}, name, Icon::none, false);
        const bool leads = node != nullptr && node == source_.view.active_controller();
        const std::string role = wrong.empty() && node != nullptr ? role_of(*node) : wrong;
        pad_.pill({name_x_, middle, pad_.pill_width(role), 22}, role,
                  !wrong.empty() ? pad_.theme.ink
                  : leads        ? pad_.theme.leader
                                 : pad_.theme.follower);
        if (node == nullptr) return;
        draw_timer(*node, {(rect.x + name_x_) / 2, middle},
                   std::min(rect.height / 2 - 6, is_wide_ ? 38.0 : 31.0));
        if (node->quorum_epoch != core::no_leader_epoch)
            pad_.write({epoch_x_, middle - 16, votes_x_ - epoch_x_, 32},
                       {fmt::to_string(node->quorum_epoch.value)}, pad_.bold(26, Align::centre));
        if (const auto all = source_.history.quorum_leaders.of({}, source_.now());
            leads && is_wide_ && rect.height >= 72 && all.size() > 1 &&
            all[all.size() - 2].value.second.value + 1 < node->quorum_epoch.value)
            pad_.write({epoch_x_ - 40, middle + 16, votes_x_ - epoch_x_ + 80, 18},
                       {pad_.say("nobody won epoch {}", node->quorum_epoch.value - 1)},
                       pad_.quiet(14, Align::centre));
        draw_votes(name, *node, {votes_x_, middle, log_x_ - votes_x_ - 8, 20});
        draw_log(logs_[name], middle,
                 !wrong.empty() ? scene::idle_card(pad_.theme)
                 : leads        ? scene::leader_card(pad_.theme)
                                : scene::follower_card(pad_.theme));
    }

    /// The trace has no timers, so this counts from the moment when the last leader went down.
    void draw_timer(const NodeView& node, Point center, double radius) {
        pad_.sketch.circle(center, radius, {}, {pad_.theme.hairline, 6});
        if (node.state != ProcessState::up) return;
        const NodeView* active = source_.view.active_controller();
        if (active == &node)
            return pad_.crown({center.x - 13, center.y - 10, 26, 20}, pad_.accented().colour,
                              "quorum");
        const auto* last = source_.history.quorum_leaders.latest({}, source_.now());
        const NodeView* former = last != nullptr ? source_.view.node(last->value.first) : nullptr;
        if (former == nullptr || former->state == ProcessState::up) return;
        const core::Duration silence = source_.time - former->since;
        const double part =
            std::min(static_cast<double>(silence.ns) /
                         static_cast<double>(fetch_timeout(source_.scenario.cluster).ns),
                     1.0);
        Path arc;
        for (int step = 0; step <= 32; ++step) {
            const double angle = 2 * std::numbers::pi * part * step / 32;
            arc.push_back(
                {center.x + radius * std::sin(angle), center.y - radius * std::cos(angle)});
        }
        pad_.sketch.polyline(std::move(arc), {pad_.theme.leader, 6});
        if (radius >= 24)
            pad_.write({center.x - radius + 4, center.y - 10, 2 * radius - 8, 20},
                       {duration_text(silence)}, pad_.bold(16, Align::centre));
    }

    void draw_votes(const std::string& name, const NodeView& node, Rect line) {
        const auto& voters = source_.scenario.cluster.controllers;
        const auto own = std::ranges::find(voters, name, &scenario::Controller::id);
        if (node.voter != VoterState::leader && node.voter != VoterState::candidate) {
            const auto chosen = std::ranges::find(voters, vote_of(node.name, node.quorum_epoch),
                                                  &scenario::Controller::node_id);
            if (node.voter && chosen != voters.end())
                pad_.write({line.x, line.y - 10, line.width, 20},
                           {pad_.say("voted for {}", chosen->id),
                            pad_.say("voted for {}", short_name(chosen->id))},
                           pad_.quiet(14, Align::centre));
            return;
        }
        const double pitch = std::min(line.width / static_cast<double>(voters.size()), 34.0);
        int granted = 0;
        for (double x = line.centre().x - pitch * static_cast<double>(voters.size() - 1) / 2;
             const scenario::Controller& voter : voters) {
            const bool grants = voter.id == name ||
                                (own != voters.end() && vote_of(source_.name(voter.id),
                                                                node.quorum_epoch) == own->node_id);
            granted += grants ? 1 : 0;
            pad_.pill(Rect{x, line.y - 13, 0, 0}.inset(-pitch * 0.42), short_name(voter.id),
                      grants ? pad_.theme.leader : pad_.theme.panel,
                      {pad_.theme.leader, 1.4, grants ? scene::Dash::solid : scene::Dash::dashed});
            x += pitch;
        }
        // How many are needed is a cause, which a question may ask for.
        pad_.write({line.x, line.y + 4, line.width, 18},
                   {pad_.shows(Layer::causes) ? pad_.say("{} of {}, {} needed", granted,
                                                         voters.size(), voters.size() / 2 + 1)
                                              : pad_.say("{} of {}", granted, voters.size())},
                   pad_.bold(14, Align::centre));
    }

    void draw_log(const MetadataLog& log, double middle, const scene::CardStyle& committed) {
        for (double x = log_x_ - card_pitch; const core::Offset base : bases_) {
            x += card_pitch;
            const auto batch = log.find(base);
            if (batch == log.end()) continue;
            const scene::CardStyle style =
                batch->second.is_committed
                    ? committed
                    : scene::CardStyle{pad_.theme.panel,
                                       {pad_.theme.leader, 1.5, scene::Dash::dashed},
                                       pad_.theme.ink};
            const double width = card_pitch - 6;
            scene::draw_card(pad_.sketch, {x, middle - 22, width, Pad::two_lines}, "", style);
            pad_.write({x, middle - 19, width, 20}, {fmt::to_string(base.value)},
                       {.size = 16, .bold = true, .align = Align::centre, .colour = style.ink});
            pad_.write({x + 1, middle + 1, width - 2, 16},
                       {fmt::format("epoch {}", batch->second.epoch.value)},
                       {.size = 14, .align = Align::centre, .colour = style.ink});
        }
    }

    Pad& pad_;
    const Source& source_;
    Rect area_;
    bool is_wide_;
    std::map<std::string, Rect> rows_;
    std::map<std::string, MetadataLog> logs_;
    std::set<core::Offset> bases_;  // of the batches in view
    double name_x_ = 0, epoch_x_ = 0, votes_x_ = 0, log_x_ = 0;
};

}  // namespace

void draw_quorum(Pad& pad, Rect area) { QuorumPicture(pad, area).draw(); }

}  // namespace brokerscope::sim::stage
