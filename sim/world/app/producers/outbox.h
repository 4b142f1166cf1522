#pragma once
// What an application knows of its own records across its process lives: its database, so to say.
//
// A business record keeps its number and content however often it is sent. Which entry of the
// scenario made it, and which place it has there, is all that is needed to make it again.

#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace brokerscope::sim {

/// Where a business record comes from: the entry of `send` and its n there, from 1.
struct RecordOrigin {
    std::uint32_t entry = 0;
    std::int64_t n = 0;
};

class Outbox {
public:
    /// The next record of an entry gets the client's next number, or the one that it had before
    /// everything was sent once more.
    std::int64_t make(std::uint32_t entry);
    /// The number that `make` will give.
    std::int64_t next(std::uint32_t entry) const;
    /// How many records of an entry were made.
    std::int64_t made(std::uint32_t entry) const { return entry < made_.size() ? made_[entry] : 0; }
    std::int64_t made() const { return made_in_all_; }
    RecordOrigin origin(std::int64_t number) const;

    void sent(std::int64_t first, std::int64_t count);
    /// The records have their answer, whatever it was.
    void answered(std::int64_t first, std::int64_t count);
    /// Numbers of records that were sent and have no answer, ascending, as [from, to).
    const std::map<std::int64_t, std::int64_t>& unanswered() const { return open_; }

    /// Records that were made, but that send() has not accepted yet.
    struct Waiting {
        std::int64_t first = 0, count = 0;
    };
    Waiting& waiting(std::uint32_t entry) { return waiting_[entry]; }

    /// Everything is sent once more.
    void forget();

private:
    /// Records [first, first + count) come from one entry in a row.
    struct Stretch {
        std::int64_t first = 0;
        std::int64_t n = 0;
        std::uint32_t entry = 0;
    };
    std::vector<std::int64_t> made_;  ///< by entry
    std::vector<Stretch> stretches_;
    /// By entry: what it had made when everything was forgotten, by n.
    std::vector<std::vector<Stretch>> before_;
    std::vector<std::int64_t> made_before_;
    std::int64_t made_in_all_ = 0;
    std::map<std::uint32_t, Waiting> waiting_;  ///< by entry

    std::map<std::int64_t, std::int64_t> open_;
};

}  // namespace brokerscope::sim
