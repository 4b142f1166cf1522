#pragma once
// The rules of a classic group, told as plainly as possible: a list of members, everything counted
// anew at each step, and a clock that looks at every deadline every second.

#include "core/group/classic/classic_group.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::tests {

class NaiveGroup {
public:
    using Protocols = std::vector<std::string>;
    struct Answer {
        std::uint64_t to = 0;
        core::ErrorCode error = core::ErrorCode::none;
        std::int32_t generation = -1;  ///< of a join
        friend auto operator<=>(const Answer&, const Answer&) = default;
    };
    struct Member {
        std::string id;
        std::string instance;  ///< empty: dynamic
        Protocols protocols;
        long session = 0;
        long rebalance = 0;
        std::uint64_t joining = 0;  ///< 0: nothing waits
        std::uint64_t syncing = 0;
        bool is_new = false;
        bool has_synced = true;
        long end = 0;
        std::string part;
    };
    struct Write {
        core::GroupWrite::What what;
        std::int32_t generation = 0;
        std::map<std::string, std::string> parts;
        std::string id;
        Member before;
    };
    struct Join {
        std::string id;      ///< empty: none yet
        std::string new_id;  ///< then this is to be it
        std::string instance;
        Protocols protocols;
        long session = 0;
        long rebalance = 0;
        std::uint64_t ticket = 0;
    };
    using State = core::ClassicState;

    explicit NaiveGroup(long delay) : first_delay_(delay) {}

    State state = State::empty;
    std::int32_t generation = 0;
    std::string leader;
    std::string protocol;
    std::vector<Member> members;  ///< by id
    std::vector<Answer> answers;
    std::optional<Write> write;
    long now = 0;

    void join(const Join& asked) {
        const bool fits =
            state == State::empty || std::ranges::any_of(asked.protocols, [&](auto& p) {
                return spoken_by(p) == members.size();
            });
        if (!fits) return refuse(asked, core::ErrorCode::inconsistent_group_protocol);
        if (asked.id.empty() && asked.instance.empty()) {
            invited_[asked.new_id] = now + asked.session;
            return refuse(asked, core::ErrorCode::member_id_required);
        }
        if (asked.id.empty()) {
            for (Member& member : members)
                if (member.instance == asked.instance) return replace(member, asked);
            add(asked, asked.new_id);
            return rebalance_or_go_on();
        }
        if (invited_.erase(asked.id) > 0) {
            add(asked, asked.id);
            return rebalance_or_go_on();
        }
        if (const auto error = check(asked.id, asked.instance); error != core::ErrorCode::none)
            return refuse(asked, error);
        Member& member = *find(asked.id);
        const bool same = member.protocols == asked.protocols;
        if (same && (state == State::completing_rebalance ||
                     (state == State::stable && leader != member.id))) {
            answers.push_back({asked.ticket, core::ErrorCode::none, generation});
            return;
        }
        update(member, asked);
        rebalance_or_go_on();
    }

    void sync(const std::string& id, const std::string& instance, std::int32_t of,
              const std::map<std::string, std::string>& parts, std::uint64_t ticket) {
        core::ErrorCode error = check(id, instance);
        if (error == core::ErrorCode::none && of != generation)
            error = core::ErrorCode::illegal_generation;
        if (error == core::ErrorCode::none && state == State::preparing_rebalance)
            error = core::ErrorCode::rebalance_in_progress;
        if (error != core::ErrorCode::none) return answers.push_back({ticket, error});
        Member& member = *find(id);
        member.has_synced = true;
        if (state == State::stable) return answers.push_back({ticket});
        answer(member.syncing, core::ErrorCode::rebalance_in_progress);
        member.syncing = ticket;
        if (id != leader) return;
        write = Write{.what = core::GroupWrite::What::assignment, .generation = generation};
        for (const Member& other : members)
            if (parts.contains(other.id)) write->parts[other.id] = parts.at(other.id);
    }

    core::ErrorCode heartbeat(const std::string& id, const std::string& instance, std::int32_t of) {
        if (const auto error = check(id, instance); error != core::ErrorCode::none) return error;
        if (of != generation) return core::ErrorCode::illegal_generation;
        find(id)->end = now + find(id)->session;
        return state == State::preparing_rebalance ? core::ErrorCode::rebalance_in_progress
                                                   : core::ErrorCode::none;
    }

    core::ErrorCode leave(std::string id, const std::string& instance) {
        // A static member may be named by its instance alone.
        const auto owner = std::ranges::find(members, instance, &Member::instance);
        if (id.empty() && !instance.empty() && owner != members.end()) id = owner->id;
        if (invited_.erase(id) == 0) {
            if (const auto error = check(id, instance); error != core::ErrorCode::none)
                return error;
            remove(id);
        }
        if (state != State::empty) rebalance_or_go_on();
        return core::ErrorCode::none;
    }

    void on_written(const Write& written, core::ErrorCode error) {
        if (written.what == core::GroupWrite::What::replacement) {
            Member* member = find(written.id);
            if (member == nullptr || state != State::stable) return;
            answer(member->joining, error, error == core::ErrorCode::none ? generation : -1);
            if (error == core::ErrorCode::none) return;
            member->protocols = written.before.protocols;
            member->session = written.before.session;
            member->rebalance = written.before.rebalance;
            rename(*member, written.before.id);
        }
        if (written.what != core::GroupWrite::What::assignment ||
            state != State::completing_rebalance || written.generation != generation)
            return;
        if (error != core::ErrorCode::none) {
            end_syncs(error);
            return prepare();
        }
        state = State::stable;
        for (Member& member : members) {
            member.part = written.parts.contains(member.id) ? written.parts.at(member.id) : "";
            if (member.syncing != 0) member.end = now + member.session;
            answer(member.syncing, core::ErrorCode::none);
        }
    }

    /// Called at every second.
    void tick() {
        if (is_join_due()) end_join();
        if (sync_due_ == now && state != State::preparing_rebalance) {
            std::vector<std::string> stuck;
            for (const Member& member : members)
                if (!member.has_synced) stuck.push_back(member.id);
            for (const std::string& id : stuck) remove(id);
            if (!stuck.empty()) prepare();
        }
        end_sessions();
        // Nobody is left whose time-out would count.
        if (is_join_due()) end_join();
    }

private:
    bool is_join_due() const { return join_due_ >= 0 && join_due_ <= now; }
    void end_join() {
        if (!is_first_ || !came_more_ || left_ == 0) return complete();
        came_more_ = false;
        const long next = std::min(first_delay_, left_);
        left_ = std::max(left_ - delay_, 0L);
        delay_ = next;
        join_due_ = now + next;
    }
    void end_sessions() {
        std::vector<std::string> ended;
        for (Member& member : members) {
            if (member.end != now) continue;
            if (member.is_new || (member.joining == 0 && member.syncing == 0))
                ended.push_back(member.id);
        }
        for (const std::string& id : ended) remove(id);
        const auto uninvited = std::erase_if(invited_, [&](auto& i) { return i.second == now; });
        if (ended.empty() && uninvited == 0) return;
        if (state == State::preparing_rebalance) {
            if (all_joined()) complete();
        } else if (!ended.empty()) {
            prepare();
        }
    }

    std::size_t spoken_by(const std::string& name) const {
        return static_cast<std::size_t>(std::ranges::count_if(members, [&](const Member& member) {
            return std::ranges::find(member.protocols, name) != member.protocols.end();
        }));
    }
    Member* find(const std::string& id) {
        const auto found = std::ranges::find(members, id, &Member::id);
        return found == members.end() ? nullptr : &*found;
    }
    core::ErrorCode check(const std::string& id, const std::string& instance) {
        if (!instance.empty()) {
            const auto owner = std::ranges::find(members, instance, &Member::instance);
            if (owner == members.end()) return core::ErrorCode::unknown_member_id;
            if (owner->id != id) return core::ErrorCode::fenced_instance_id;
        }
        return find(id) == nullptr ? core::ErrorCode::unknown_member_id : core::ErrorCode::none;
    }
    void refuse(const Join& asked, core::ErrorCode error) {
        answers.push_back({asked.ticket, error});
    }
    void answer(std::uint64_t& ticket, core::ErrorCode error, std::int32_t of = -1) {
        if (ticket != 0) answers.push_back({ticket, error, of});
        ticket = 0;
    }
    void sort() { std::ranges::sort(members, {}, &Member::id); }
    void add(const Join& asked, const std::string& id) {
        if (state == State::preparing_rebalance && is_first_) came_more_ = true;
        members.push_back({.id = id,
                           .instance = asked.instance,
                           .protocols = asked.protocols,
                           .session = asked.session,
                           .rebalance = asked.rebalance,
                           .joining = asked.ticket,
                           .is_new = true,
                           .end = now + 300});
        if (leader.empty()) leader = id;
        sort();
    }
    void update(Member& member, const Join& asked) {
        member.protocols = asked.protocols;
        member.session = asked.session;
        member.rebalance = asked.rebalance;
        answer(member.joining, core::ErrorCode::rebalance_in_progress);
        member.joining = asked.ticket;
    }
    void remove(const std::string& id) {
        Member gone = *find(id);
        answer(gone.joining, core::ErrorCode::unknown_member_id);
        answer(gone.syncing, core::ErrorCode::unknown_member_id);
        std::erase_if(members, [&](const Member& member) { return member.id == id; });
        if (leader == id) leader = members.empty() ? "" : members.front().id;
    }
    void rename(Member& member, const std::string& id) {
        answer(member.joining, core::ErrorCode::fenced_instance_id);
        answer(member.syncing, core::ErrorCode::fenced_instance_id);
        if (leader == member.id) leader = id;
        member.id = id;
        sort();
    }
    void replace(Member& old, const Join& asked) {
        const Member before = old;
        rename(old, asked.new_id);
        Member& member = *find(asked.new_id);
        update(member, asked);
        member.end = now + member.session;
        if (state != State::stable || best_protocol() != protocol) return rebalance_or_go_on();
        write = Write{.what = core::GroupWrite::What::replacement,
                      .generation = generation,
                      .id = asked.new_id,
                      .before = before};
    }

    bool all_joined() const {
        return invited_.empty() && std::ranges::all_of(members, [](const Member& member) {
                   return member.joining != 0;
               });
    }
    long longest_rebalance() const {
        long longest = 0;
        for (const Member& member : members) longest = std::max(longest, member.rebalance);
        return longest;
    }
    void rebalance_or_go_on() {
        if (state != State::preparing_rebalance) return prepare();
        if (!is_first_ && all_joined()) complete();
    }
    void end_syncs(core::ErrorCode error) {
        for (Member& member : members) {
            if (member.syncing != 0) member.end = now + member.session;
            answer(member.syncing, error);
            member.part.clear();
        }
    }
    void prepare() {
        if (state == State::completing_rebalance) end_syncs(core::ErrorCode::rebalance_in_progress);
        is_first_ = state == State::empty;
        state = State::preparing_rebalance;
        sync_due_ = -1;
        if (is_first_) {
            came_more_ = false;
            delay_ = first_delay_;
            left_ = std::max(longest_rebalance() - delay_, 0L);
            join_due_ = now + delay_;
        } else if (all_joined()) {
            complete();
        } else {
            join_due_ = now + longest_rebalance();
        }
    }
    void complete() {
        join_due_ = -1;
        left_ = 0;
        std::vector<std::string> late;
        for (const Member& member : members)
            if (member.joining == 0 && member.instance.empty()) late.push_back(member.id);
        for (const std::string& id : late) remove(id);
        const auto joined = std::ranges::find_if(members, [](auto& m) { return m.joining != 0; });
        if (!members.empty() && joined == members.end()) {
            join_due_ = now + longest_rebalance();
            return;
        }
        ++generation;
        protocol.clear();
        if (members.empty()) {
            state = State::empty;
            write = Write{.what = core::GroupWrite::What::state, .generation = generation};
            return;
        }
        if (find(leader)->joining == 0) leader = joined->id;
        protocol = best_protocol();
        state = State::completing_rebalance;
        sync_due_ = now + longest_rebalance();
        for (Member& member : members) {
            answer(member.joining, core::ErrorCode::none, generation);
            member.end = now + member.session;
            member.is_new = false;
            member.has_synced = false;
        }
    }
    std::string best_protocol() const {
        std::map<std::string, int> votes;
        for (const Member& member : members)
            for (const std::string& name : member.protocols)
                if (spoken_by(name) == members.size()) {
                    ++votes[name];
                    break;
                }
        std::string best;
        for (const auto& [name, count] : votes)
            if (best.empty() || count > votes[best]) best = name;
        return best;
    }

    long first_delay_;
    std::map<std::string, long> invited_;
    bool is_first_ = false;
    bool came_more_ = false;
    long delay_ = 0;
    long left_ = 0;
    long join_due_ = -1;
    long sync_due_ = -1;
};

}  // namespace brokerscope::tests
