#pragma once
// Records set aside because an earlier one of their key failed (`on.error: park-key`): the others
// go on, and no key loses its order.
//
//   fails ──▶ head of its key's line ◀── whatever comes of this key
//               │ tried again from time to time; once it succeeds, the next of the line, and so on

#include "core/base/assert.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace brokerscope::sim {

template <class Job>
class Parking {
public:
    bool empty() const { return lines_.empty(); }
    bool holds(std::uint64_t key) const { return lines_.contains(key); }

    /// Behind those of its key that wait already.
    void park(std::uint64_t key, Job job) { lines_[key].waiting.push_back(std::move(job)); }

    /// The first of every line that is not being tried; each is tried from now on.
    std::vector<Job> take_heads() {
        std::vector<Job> heads;
        for (auto& [key, line] : lines_) {
            if (line.trying) continue;
            line.trying = true;
            heads.push_back(line.waiting.front());
        }
        return heads;
    }
    void on_failed(std::uint64_t key) {
        Line& line = lines_.at(key);
        line.trying = false;
        if (!std::exchange(line.is_given_up, false)) return;
        line.waiting.pop_front();
        if (line.waiting.empty()) lines_.erase(key);
    }
    /// The head succeeded and leaves. Returns what is to be tried next of this key: at most one.
    std::vector<Job> on_succeeded(std::uint64_t key) {
        Line& line = lines_.at(key);
        ASSERT(line.trying && !line.waiting.empty());
        line.is_given_up = false;
        line.waiting.pop_front();
        if (!line.waiting.empty()) return {line.waiting.front()};
        lines_.erase(key);
        return {};
    }

    /// These are somebody else's from now on. One that is being tried leaves when that ends.
    template <class Predicate>
    void drop_if(Predicate goes) {
        for (auto line = lines_.begin(); line != lines_.end();) {
            std::deque<Job>& waiting = line->second.waiting;
            const auto begin = waiting.begin() + (line->second.trying ? 1 : 0);
            if (line->second.trying && goes(waiting.front())) line->second.is_given_up = true;
            waiting.erase(std::remove_if(begin, waiting.end(), goes), waiting.end());
            line = waiting.empty() ? lines_.erase(line) : std::next(line);
        }
    }

private:
    struct Line {
        std::deque<Job> waiting;
        bool trying = false;
        bool is_given_up = false;  ///< the head, which is being tried
    };
    std::map<std::uint64_t, Line> lines_;
};

}  // namespace brokerscope::sim
