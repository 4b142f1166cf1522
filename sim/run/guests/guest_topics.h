#pragma once
// What programs from outside have made of the cluster's topics: no file says it, and the checks
// have to know it. A topic counts with all partitions that it ever had, and with the least that its
// settings ever promised.

#include "core/metadata/metadata_image.h"
#include "core/trace/events.h"
#include "sim/scenario/scenario.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim {

class GuestTopics {
public:
    /// Both outlive it.
    GuestTopics(const scenario::Scenario& scenario, const core::trace::NameTable& names)
        : scenario_(scenario), names_(names) {}

    void on_event(const core::trace::Event& event);
    /// Takes note of the settings that the controller has now (null: it is down). True: something
    /// is new since the last look.
    bool look(const core::MetadataImage* image);
    /// For the topics that an earlier server has created.
    void adopt(const core::MetadataImage& image);
    void add_to(scenario::Scenario& scenario) const;
    /// It was there, and is not now.
    bool is_deleted(std::string_view topic) const { return deleted_.contains(topic); }

private:
    void note_settings(const core::MetadataImage& image, scenario::Topic& topic);

    const scenario::Scenario& scenario_;
    const core::trace::NameTable& names_;
    /// `config` has only what a promise depends on.
    std::map<std::string, scenario::Topic, std::less<>> topics_;
    std::set<std::string, std::less<>> deleted_;
    bool has_news_ = false;
};

/// Lets `scenario` know a topic as it was `seen` in a run. How the run begins stays as it is.
void add_seen_topic(scenario::Scenario& scenario, scenario::Topic seen);

}  // namespace brokerscope::sim
