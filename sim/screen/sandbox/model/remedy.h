#pragma once
// The setting that is meant to prevent a harm, and the same script with that setting, and the run
// that shows whether it helps.

#include "sim/judge/view/records/harm.h"
#include "sim/screen/sandbox/model/playthrough.h"
#include "sim/screen/sandbox/model/script.h"

#include <cstdint>
#include <optional>
#include <span>

namespace brokerscope::sim::sandbox {

enum class Remedy : std::uint8_t { acks_all, idempotence, commit_after };

/// Nothing if the script has used that setting all along.
std::optional<Remedy> remedy_for(const Harm& harm, const Script& script);
/// Among the harm that lasts; null: none has one.
const Harm* first_with_remedy(std::span<const Harm> harms, const Script& script);
/// The same actions at the same times, with the remedy from the start.
Script with_remedy(Script script, Remedy remedy);

/// Reruns a script with a remedy, a part at a time, until shortly after a harm.
class RemedyTest {
public:
    RemedyTest(const Script& script, const Harm& harm, Remedy remedy);

    bool is_about(const Harm& harm, Remedy remedy) const;
    /// Runs about so many more events, unless it is done.
    void advance(std::uint64_t events);
    bool is_done() const { return run_ == nullptr; }
    /// The remedy, once the rerun has had no such harm around that time.
    std::optional<Remedy> passed() const {
        return has_passed_ ? std::optional(remedy_) : std::nullopt;
    }

private:
    Harm harm_;
    Remedy remedy_;
    std::unique_ptr<Playthrough> run_;
    bool has_passed_ = false;
};

}  // namespace brokerscope::sim::sandbox
